import type { BugVariant } from "./bug.ts";

/**
 * The contents of data/<lab>/changes.json: the results of `node scripts/mutants/main.ts classify` for all mutations of a lab's simulation
 * (src/labs/mutations). Each mutation has a short key, see {@link mutationKey}; keys are joined without a separator. A missing mutation is
 * newer than the file. Mutations with the same dumps and digests in all listed scenarios form a class.
 */
export interface MutationData {
  /** The ids of the suites' scenarios that were run. `random` more were drawn with `seed`. */
  readonly scenarios: string;
  readonly random: number;
  readonly seed: number;
  /** Mutations that had no effect on dumps and digests. */
  readonly unseen: string;
  /** Mutations that had no effect except that a run failed or exceeded its work limit. */
  readonly broken: string;
  /** The keys of each class, with a space between classes. */
  readonly classes: string;
  /**
   * For each class, a letter for each listed scenario. `.` means no effect, `l` only the digests differ, `e` the work limit was
   * exceeded, `c` the run failed. Any other letter means a wrong final dump and is derived from its hash, see {@link letterOf}. So
   * only the few classes with a submission's letter must be run.
   */
  readonly outcomes: string;
  /** By the index of a class, the known bugs with the same dumps and digests, as `bug:variant`. */
  readonly bugs: Readonly<Record<string, string>>;
}

/** The parsed {@link MutationData}. */
export interface MutationTable {
  readonly scenarios: readonly string[];
  readonly random: number;
  readonly seed: number;
  readonly unseen: readonly string[];
  readonly broken: readonly string[];
  readonly classes: readonly MutationClassRow[];
}

export interface MutationClassRow {
  /** The keys of its mutations, at least one. Only the first is run. */
  readonly members: readonly string[];
  /** A letter for each of the listed scenarios. */
  readonly outcomes: string;
  readonly bugs: readonly BugVariant[];
}

export function parseMutationTable({
  scenarios,
  unseen,
  broken,
  ...data
}: MutationData): MutationTable {
  const ids = scenarios.split(" ");
  const { random, seed, outcomes, bugs } = data;
  return {
    scenarios: ids,
    random,
    seed,
    unseen: keysIn(unseen),
    broken: keysIn(broken),
    classes: data.classes.split(" ").map((members, i) => ({
      members: keysIn(members),
      outcomes: outcomes.slice(i * ids.length, (i + 1) * ids.length),
      bugs: parseVariants(bugs[i] ?? ""),
    })),
  };
}

function keysIn(text: string): string[] {
  return Array.from({ length: text.length / KEY_LENGTH }, (_, i) =>
    text.slice(i * KEY_LENGTH, (i + 1) * KEY_LENGTH),
  );
}

function parseVariants(text: string): BugVariant[] {
  return [...text.matchAll(/(\S+):(\d+)/g)].map(([, bug, variant]) => ({
    bug: bug as string,
    variant: Number(variant),
  }));
}

/** The letters for wrong dumps: without `l`, `e` and `c`. */
const WRONG_DUMP_LETTERS = "0123456789abdfghijkmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_+=*";

/** The letter for a wrong final dump: six bits of its SHA-256. */
export function letterOf(sha256: string): string {
  return WRONG_DUMP_LETTERS[Number.parseInt(sha256.slice(0, 2), 16) & 63] as string;
}

/** Whether a letter of {@link MutationData.outcomes} means a wrong final dump. */
export function isWrongDumpLetter(letter: string): boolean {
  return WRONG_DUMP_LETTERS.includes(letter);
}

const KEY_LENGTH = 5;
const DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_";

/** The short key of a mutation: a hash of its id. `classify` checks that a lab's keys are unique. */
export function mutationKey(id: string): string {
  const hash = textHash(id);
  let key = "";
  for (let i = 0; i < KEY_LENGTH; i++) key += DIGITS[(hash >>> (6 * i)) & 63];
  return key;
}

/** The 32-bit FNV-1a hash of a text's UTF-16 units. Ids and keys are made of it, so it must stay as it is. */
export function textHash(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
