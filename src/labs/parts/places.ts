/**
 * Describes a simulation function in the specification's terms, since users don't know its name.
 * `about` must be true of every mutation that is reported under it. The title, `wrong`, need only
 * fit nearly all of them: widening it for a rare mutation would mislead about the common ones.
 */
export interface RulePlace {
  /** Set for a helper that all rules call. A missing call is then blamed on the caller's rule. */
  readonly isCalledByAll?: true;
  /** A noun phrase that fits after "The cause is in …". */
  readonly about: string;
  /** The symptom of breaking the rule, as a sentence without a full stop. */
  readonly wrong: string;
  /** The specification section that has the rule, and a key term for the rule in that section. */
  readonly section: string;
  readonly word: string;
}

/** Keyed by the name of a simulation function, constant, rule or file (such as `links.ts`). */
export type Places = Readonly<Record<string, RulePlace>>;

/**
 * The symptom of breaking each rule, keyed by its name in the specification: a procedure, a
 * message, or a field (for a wrong initial value).
 */
export type BrokenRules = Readonly<Record<string, string>>;

/**
 * Keys of {@link Places} and {@link BrokenRules}, grouped if reports treat them as one cause. A
 * group's first key is the cause's id.
 */
export type SameRules = readonly (readonly string[])[];

/** The rule that a mutation breaks, as the build determines it. */
export interface BrokenRule {
  /** The key of the symptom in {@link Places} or {@link BrokenRules}. */
  readonly breaks: string;
  /** The mutated code's key in {@link Places}; null if the specification uses the same name. */
  readonly place: string | null;
  /**
   * Whether the mutation's sentence uses only names from the specification, so users can read it.
   */
  readonly is_spoken: boolean;
  /** The wrong and the correct value, if the mutation changes a constant or an initial value. */
  readonly values: readonly [own: string, right: string] | null;
}

/** Returns a function that creates a {@link RulePlace} in the given section. */
export function placesIn(section: string) {
  return (word: string, about: string, wrong: string): RulePlace => ({
    about,
    wrong,
    section,
    word,
  });
}
