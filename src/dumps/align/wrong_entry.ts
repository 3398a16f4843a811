import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import type { Divergence } from "../compare/comparator.ts";
import { type EntryList, type ListEntry, readEntries, readLists } from "../layout/entry_lists.ts";
import { walkByLengths } from "../layout/wrong_length.ts";
import { compareEntries, type EntryChange, firstDifferentEntry } from "./entry_change.ts";
import { type ComparedDumps, findShift, maxSearchedBytes, type Shift } from "./shift.ts";

/**
 * A wrong list entry in the node with the first difference. The fields are documented in the
 * report's schema.
 */
export interface WrongEntry extends EntryChange {
  readonly list: string;
  readonly noun: string;
  readonly is_first: boolean;
}

/** Both are set if entries were dropped or added without changing the list's count. */
export interface EntryAndShift {
  readonly entry: WrongEntry | null;
  readonly shift: Shift | null;
}

/**
 * Finds the wrong entry, or the extra or missing field, behind the first difference. Needs no
 * alignment.
 */
export function* findEntryAndShift(dumps: ComparedDumps, work?: number): Work<EntryAndShift> {
  const match = yield* findEntry(dumps, work);
  const shift = match.shift === null ? yield* findShift(dumps, work) : null;
  return shift === null ? match : { entry: null, shift };
}

/** Like {@link findEntryAndShift}, for a dump that is known to have the right fields. */
export function* findEntry(dumps: ComparedDumps, work?: number): Work<EntryAndShift> {
  const { expected, actual, comparison } = dumps;
  const maxBytes = Math.max(LIMITS.weighed_dump_bytes, maxSearchedBytes(work));
  const isSearched =
    comparison.first !== null && Math.max(expected.length, actual.length) <= maxBytes;
  const match = isSearched ? yield* new EntrySearch(dumps, comparison.first, work).run() : null;
  return match ?? { entry: null, shift: null };
}

class EntrySearch {
  private readonly dumps: ComparedDumps;
  private readonly first: Divergence;
  /** Longer lists are skipped, because decoded entries cost far more time and memory than bytes. */
  private readonly maxListBytes: number;
  private readonly counter = new YieldCounter();

  constructor(dumps: ComparedDumps, first: Divergence, work?: number) {
    this.maxListBytes = Math.min(LIMITS.diagnosed_dump_bytes, maxSearchedBytes(work));
    this.dumps = dumps;
    this.first = first;
  }

  *run(): Work<EntryAndShift | null> {
    const { dumps, first, counter } = this;
    const { walk } = dumps.map;
    const lists = (yield* readLists(walk, dumps.expected, counter)) ?? [];
    const byLengths = walkByLengths(walk);
    const actualLists =
      (yield* readLists(walk, dumps.actual, counter)) ??
      (byLengths && (yield* readLists(byLengths, dumps.actual, counter)));
    if (actualLists !== null) return yield* this.compareLists(lists, actualLists);
    // Check the previous list too: an extra entry at its end makes the next list's count the first
    // wrong field.
    for (const list of lists.filter(({ countOffset }) => countOffset <= first.offset).slice(-2)) {
      const match = yield* this.compareUncounted(list, lists[lists.indexOf(list) + 1]);
      if (match !== null) return match;
    }
    return null;
  }

  private *compareLists(
    lists: readonly EntryList[],
    actualLists: readonly EntryList[],
  ): Work<EntryAndShift | null> {
    const { dumps, first, counter } = this;
    for (const [i, list] of lists.entries()) {
      const other = actualLists[i];
      if (list.node !== first.node || other?.path !== list.path) continue;
      const bytes = dumps.expected.subarray(list.start, list.end);
      if (areEqual(bytes, dumps.actual.subarray(other.start, other.end))) continue;
      if (Math.max(bytes.length, other.end - other.start) > this.maxListBytes) return null;
      const expected = yield* readEntries(list, dumps.expected, counter);
      const actual = yield* readEntries(other, dumps.actual, counter);
      return { entry: this.wrongEntry(list, expected, actual), shift: null };
    }
    return null;
  }

  /**
   * Compares a list without trusting its count. Finds its end by looking for the bytes that should
   * follow it.
   */
  private *compareUncounted(list: EntryList, next?: EntryList): Work<EntryAndShift | null> {
    const { dumps, first, counter } = this;
    const limit = list.start + this.maxListBytes;
    if (list.end > limit) return null;
    /**
     * Whether the actual bytes at `end` equal the expected bytes after the list, up to `until` if
     * given.
     */
    const isFollowed = (end: number, until?: number) =>
      areEqual(
        dumps.expected.subarray(list.end, until),
        dumps.actual.subarray(end, until && end + until - list.end),
      );
    const isEnd = (end: number) => isFollowed(end, next?.start);
    const read = yield* readEntries({ ...list, end: limit }, dumps.actual, counter);
    const actual = read.slice(0, read.findLastIndex(({ end }) => isEnd(end)) + 1);
    const end = actual.at(-1)?.end ?? list.start;
    if (end === list.end || end > dumps.actual.length || !isEnd(end)) return null;
    const expected = yield* readEntries(list, dumps.expected, counter);
    if (!differByWholeEntries(expected, actual)) return null;
    const entry = this.wrongEntry(list, expected, actual);
    // Require the next list to be intact, because an extra field may parse as an entry by chance.
    if (entry?.kind === "extra" && !isFollowed(end, next?.end)) return null;
    if (dumps.comparison.verdict !== "mismatch" || first.offset < list.start) {
      return { entry, shift: null };
    }
    const field = `${list.path}[${firstDifferentEntry(expected, actual)}]`;
    const shift: Shift = {
      kind: end > list.end ? "inserted" : "removed",
      size_bytes: Math.max(end - list.end, list.end - end),
      places: [{ relation: "at", field, each: null, lost: [] }],
      widened: null,
      has_wrong_values: false,
    };
    return { entry, shift };
  }

  private wrongEntry(
    { type, path, countOffset }: EntryList,
    expected: readonly ListEntry[],
    actual: readonly ListEntry[],
  ): WrongEntry | null {
    const change = compareEntries(type, expected, actual);
    if (change === null) return null;
    const id =
      change.id.length > MAX_ID_LENGTH ? `${change.id.slice(0, MAX_ID_LENGTH)}...` : change.id;
    return {
      ...change,
      id,
      list: path,
      noun: change.noun ?? type.noun,
      is_first: countOffset <= this.first.offset,
    };
  }
}

/** Longer ids are truncated, because a submitted key may be as long as the dump. */
const MAX_ID_LENGTH = 40;

/**
 * Whether the longer list has every entry of the shorter one, and no all-zero entries were added.
 * This rules out padding or a wrong length that happens to parse as entries.
 */
function differByWholeEntries(
  expected: readonly ListEntry[],
  actual: readonly ListEntry[],
): boolean {
  const [shorter, longer] =
    actual.length < expected.length ? [actual, expected] : [expected, actual];
  const contents = new Set(longer.map(({ fields }) => fields.join()));
  const isPadding = ({ fields }: ListEntry) => /^0*$/.test(fields.join(""));
  return (
    shorter.length < longer.length &&
    shorter.every(({ fields }) => contents.has(fields.join())) &&
    actual.filter(isPadding).length <= expected.filter(isPadding).length
  );
}
