/** A rule on which the course's pages can lead a program away from its published hashes. */
export interface Erratum {
  /** Completes the sentence "In the course, …". */
  readonly course: string;
  /** What to do instead, as an imperative without a full stop. */
  readonly instead: string;
}

/** A lab's errata. A test compares them with the table in docs/course.md, "Errata". */
export interface Errata {
  readonly items: readonly Erratum[];
  /** Says which of the rules the published hashes don't need on their own. */
  readonly caveat: string;
}

export const MULTIPLIER_ERRATUM: Erratum = {
  course: "a unit test needs ...E5B9",
  instead: "Use 0xBF58476D1CE4E7B5 as splitmix64's first multiplier",
};
