import type { BugVariant } from "./bug.ts";

/**
 * The contents of data/<lab>/changes.json, which `node scripts/mutants/main.ts classify` writes
 * after running all of a lab's mutations. Mutations are stored as concatenated
 * {@link mutationKey}s; one that is absent is newer than the file. Mutations with the same dumps
 * and digests in all listed scenarios form a class.
 */
export interface MutationData {
  /** The ids of the suite scenarios that were run, besides `random` ones generated from `seed`. */
  readonly scenarios: string;
  readonly random: number;
  readonly seed: number;
  /** Mutations that had no effect on dumps and digests. */
  readonly unseen: string;
  /** Mutations whose only effect was to make a run crash or exceed its work limit. */
  readonly broken: string;
  /** The keys of each class, with a space between classes. */
  readonly classes: string;
  /**
   * One letter per class and listed scenario: `.` no effect, `l` only the digests differ, `e` work
   * limit exceeded, `c` crash. Any other letter is the {@link letterOf} a wrong final dump, so
   * diagnosis need only run the few classes whose letter matches a submission's.
   */
  readonly outcomes: string;
  /** By class index: the known bugs with the same dumps and digests, as `bug:variant`. */
  readonly bugs: Readonly<Record<string, string>>;
}

export interface MutationTable {
  readonly scenarios: readonly string[];
  readonly random: number;
  readonly seed: number;
  readonly unseen: readonly string[];
  readonly broken: readonly string[];
  readonly classes: readonly MutationClassRow[];
}

export interface MutationClassRow {
  /** The keys of the class's mutations, at least one. Only the first is run. */
  readonly members: readonly string[];
  /** One letter per listed scenario; see {@link MutationData.outcomes}. */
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

/** 64 letters for wrong dumps. `l`, `e` and `c` are reserved for other outcomes. */
const WRONG_DUMP_LETTERS = "0123456789abdfghijkmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_+=*";

/** Encodes six bits of a wrong final dump's SHA-256 as a letter. */
export function letterOf(sha256: string): string {
  return WRONG_DUMP_LETTERS[Number.parseInt(sha256.slice(0, 2), 16) & 63] as string;
}

/** Whether a letter of {@link MutationData.outcomes} means a wrong final dump. */
export function isWrongDumpLetter(letter: string): boolean {
  return WRONG_DUMP_LETTERS.includes(letter);
}

const KEY_LENGTH = 5;
const DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_";

/** Hashes a mutation's id to a short key. `classify` checks that a lab's keys are unique. */
export function mutationKey(id: string): string {
  const hash = textHash(id);
  let key = "";
  for (let i = 0; i < KEY_LENGTH; i++) key += DIGITS[(hash >>> (6 * i)) & 63];
  return key;
}

/** Computes 32-bit FNV-1a over UTF-16 units. */
export function textHash(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
