/** The purpose of a function in the specification's words, because readers don't know its name. */
export interface RulePlace {
  /** Whether this is a helper that all rules call. If a call to it is missing, the caller's rule is broken. */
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

/** The rule that a mutation breaks, as the build determines it. */
export interface BrokenRule {
  /** What goes wrong: a key of {@link Places} or {@link BrokenRules}. */
  readonly breaks: string;
  /** The changed code: a key of {@link Places}; null if the specification has it under its own name. */
  readonly place: string | null;
  /** Whether every name in the mutation's sentence is in the specification. Otherwise readers can't understand the sentence. */
  readonly is_spoken: boolean;
  /** The wrong and the correct initial value of a constant or a field; null for other mutations. */
  readonly values: readonly [own: string, right: string] | null;
}

/** Returns a function that creates a {@link RulePlace} in this section of the specification. */
export function placesIn(section: string) {
  return (word: string, about: string, wrong: string): RulePlace => ({
    about,
    wrong,
    section,
    word,
  });
}
