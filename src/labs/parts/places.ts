/** The purpose of a function in the specification's words, because readers don't know its name. */
export interface RulePlace {
  /** Whether everything calls it. If such a call is missing, the caller's rule is broken. */
  readonly isCalledByAll?: true;
  /** Ends the sentence "Your program differs in …". */
  readonly about: string;
  /** What goes wrong in a program that breaks the rule: a sentence without its full stop. */
  readonly wrong: string;
  /** The section of the rule, and its name there. */
  readonly section: string;
  readonly word: string;
}

/** Descriptions by the name of a function, constant or rule of the simulation, or by a file such as `links.ts`. */
export type Places = Readonly<Record<string, RulePlace>>;

/**
 * Says what goes wrong in a program that breaks a rule. The key is the rule's name in the specification: a procedure, a message, or a
 * field with a wrong initial value.
 */
export type BrokenRules = Readonly<Record<string, string>>;

/** Groups of keys of {@link Places} and {@link BrokenRules} that are one cause in a report. The first key is its id. */
export type SameRules = readonly (readonly string[])[];

/** What the generator of mutations knows about the rule that a change breaks. */
export interface BrokenRule {
  /** What goes wrong: a key of {@link Places} or {@link BrokenRules}. */
  readonly breaks: string;
  /** The changed code: a key of {@link Places}; null if the specification has it under its own name. */
  readonly place: string | null;
  /** Whether every name in the change's sentence is in the specification. Otherwise readers can't understand the sentence. */
  readonly is_spoken: boolean;
  /** The wrong and the right first value of a constant or a field; null for other changes. */
  readonly values: readonly [own: string, right: string] | null;
}

/** Makes places in one section. */
export function placesIn(section: string) {
  return (word: string, about: string, wrong: string): RulePlace => ({
    about,
    wrong,
    section,
    word,
  });
}
