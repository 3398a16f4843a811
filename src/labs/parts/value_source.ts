/**
 * Where the values in a wrong dump come from in the correct run. These are facts about the user's
 * dump, so they hold whatever the bug is.
 */
export interface ValueSource {
  /** The dump's entries by the lab's kinds of source, and the expected entries that it lacks. */
  readonly counts: Readonly<Record<string, number>>;
  /** States the counts. */
  readonly sentence: string;
  /** Describes one wrong entry of the commonest kind. */
  readonly example: string;
  /** What to check, one line per element. Empty unless nearly all wrong entries are of one kind. */
  readonly check: readonly string[];
}
