/**
 * Aligns two sequences of numbers, in which equal items have equal numbers.
 *
 * After trimming the equal ends, it checks whether items were only added, or only removed. If not,
 * it pairs equal items wherever they are. If more items moved than changed, the result is a
 * reordering. Otherwise it looks for insertions and removals with Myers's algorithm. If there are
 * too many, it splits the sequences at anchors (items that occur exactly once in each, as in
 * patience diff) and searches between those. The edits are kept only if they at least halve the
 * number of differences; otherwise items are paired by position.
 */

import { releaseLarge } from "../../base/memory.ts";
import { binarySearch } from "../../base/search.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { type Gap, searchEdits, trimEqualEnds } from "./edit_search.ts";

export interface Pairing {
  /** For each expected item, its partner's index or -1. Unequal partners mean a changed item. */
  readonly partners: Int32Array;
  readonly isMoved: boolean;
  /**
   * Whether too much differs to find all inserted and missing items. The rest is then paired by
   * position.
   */
  readonly isGivenUp: boolean;
}

/** Whether expected item `i` and actual item `j` match; null if the budget for trials is spent. */
export type Trial = (i: number, j: number) => Work<boolean | null>;

/**
 * Use insertions and removals only if they halve the differences. Otherwise one wrong number among
 * equal ones would look like two shifts.
 */
const MIN_SAVING_FACTOR = 2;
/** The maximum edit distance searched: in a whole sequence, and between two anchors. */
const MAX_EDITS = 600;
const MAX_EDITS_BETWEEN_ANCHORS = 60;
const UNITS_PER_TRIAL = 16;

/**
 * Pairs the items of two sequences, which are numbers below `distinct`. Unless `mayDiffer` is set,
 * a reordering is only detected if no item has changed. Takes roughly linear time.
 */
export function* pairItems(
  expected: Int32Array,
  actual: Int32Array,
  distinct: number,
  mayDiffer: boolean,
  counter = new YieldCounter(),
): Work<Pairing> {
  const whole = trimEqualEnds(expected, actual, {
    from: 0,
    until: expected.length,
    start: 0,
    end: actual.length,
  });
  const [size, otherSize] = [whole.until - whole.from, whole.end - whole.start];
  if (size === 0 || otherSize === 0) return pairByPosition(expected, actual, whole);
  // The work units of each pass below, which visits every item once or twice.
  const units = (size + otherSize) >>> 4;
  if (counter.shouldYieldAfter(units)) yield;
  const contained = yield* pairSubsequence(expected, actual, whole, counter);
  if (contained !== null) return contained;
  const same = pairEqualItems(expected, actual, whole, distinct);
  const common = same.reduce((sum, partner) => sum + (partner < 0 ? 0 : 1), 0);
  const changes = Math.max(size, otherSize) - common;
  if (counter.shouldYieldAfter(units)) yield;
  if (changes === 0 || mayDiffer) {
    const moved = isIncreasing(same) ? 0 : common - longestIncreasingSubsequence(same).length;
    if (moved > changes) return pairMovedItems(expected, actual, whole, same);
  }
  releaseLarge(same);
  if (counter.shouldYieldAfter(units)) yield;
  const edits = searchEdits(expected, actual, whole, MAX_EDITS);
  if (counter.shouldYieldAfter(units)) yield;
  const builder = new PairingBuilder(expected, actual);
  if (edits === null)
    yield* searchBetweenAnchors(expected, actual, whole, distinct, builder, counter);
  else for (const gap of edits) builder.add(gap);
  const partners = builder.finish();
  if (MIN_SAVING_FACTOR * builder.cost <= costByPosition(expected, actual, whole)) {
    return { partners, isMoved: false, isGivenUp: edits === null };
  }
  releaseLarge(partners);
  return pairByPosition(expected, actual, whole);
}

/**
 * Pairs every item of the shorter sequence with an equal one, in order; null if it can't. Items
 * for which `needsTrial` is true must also pass `agree`.
 */
export function* pairSubsequence(
  expected: Int32Array,
  actual: Int32Array,
  gap: Gap,
  counter: YieldCounter,
  trial?: { needsTrial(item: number): boolean; agree: Trial },
): Work<Pairing | null> {
  if (actual.length === expected.length) return null;
  const isAdded = actual.length > expected.length;
  let skipsLeft = isAdded ? actual.length - expected.length : expected.length - actual.length;
  const pairing = pairByPosition(expected, actual, gap);
  pairing.partners.fill(-1, gap.from, gap.until);
  for (let [i, j] = [gap.from, gap.start]; i < gap.until && j < gap.end;) {
    if (trial && counter.shouldYieldAfter(UNITS_PER_TRIAL)) yield;
    const item = expected[i] as number;
    const isEqual = item === actual[j] && (!trial?.needsTrial(item) || (yield* trial.agree(i, j)));
    if (isEqual) pairing.partners[i++] = j++;
    else if (skipsLeft-- === 0) {
      releaseLarge(pairing.partners);
      return null;
    } else if (isAdded) j++;
    else i++;
  }
  return pairing;
}

function* searchBetweenAnchors(
  expected: Int32Array,
  actual: Int32Array,
  whole: Gap,
  distinct: number,
  builder: PairingBuilder,
  counter: YieldCounter,
): Work<void> {
  let { from, start } = whole;
  const anchors = anchorsIn(expected, actual, whole, distinct);
  for (let at = 0; at <= anchors.length; at += 2) {
    const [until, end] =
      at < anchors.length
        ? [anchors[at] as number, anchors[at + 1] as number]
        : [whole.until, whole.end];
    const gap = trimEqualEnds(expected, actual, { from, until, start, end });
    // Skip the search for the usual gap, which is empty or one changed item.
    const isSmall = gap.until - gap.from <= 1 && gap.end - gap.start <= 1;
    const edits = isSmall ? null : searchEdits(expected, actual, gap, MAX_EDITS_BETWEEN_ANCHORS);
    if (edits === null) builder.add(gap);
    else for (const edit of edits) builder.add(edit);
    [from, start] = [until + 1, end + 1];
    if (counter.shouldYieldAfter(1)) yield;
  }
  releaseLarge(anchors);
}

/**
 * Finds the items that each sequence has exactly once, in the same order. Returns their indexes
 * interleaved: expected, actual, ….
 */
function anchorsIn(
  expected: Int32Array,
  actual: Int32Array,
  gap: Gap,
  distinct: number,
): Int32Array {
  const [count, otherCount] = [new Uint8Array(distinct), new Uint8Array(distinct)];
  const place = new Int32Array(distinct);
  for (let i = gap.from; i < gap.until; i++) {
    const item = expected[i] as number;
    count[item] = Math.min(2, (count[item] as number) + 1);
  }
  for (let j = gap.start; j < gap.end; j++) {
    const item = actual[j] as number;
    otherCount[item] = Math.min(2, (otherCount[item] as number) + 1);
    place[item] = j;
  }
  const partners = new Int32Array(gap.until - gap.from).fill(-1);
  for (let i = gap.from; i < gap.until; i++) {
    const item = expected[i] as number;
    if (count[item] === 1 && otherCount[item] === 1) partners[i - gap.from] = place[item] as number;
  }
  const rise = longestIncreasingSubsequence(partners);
  const anchors = new Int32Array(2 * rise.length);
  rise.forEach((i, at) => {
    anchors[2 * at] = gap.from + i;
    anchors[2 * at + 1] = partners[i] as number;
  });
  releaseLarge(count, otherCount, place, partners, rise);
  return anchors;
}

/**
 * For each expected item in `gap`, the index of an equal actual item, or -1. Duplicates are paired
 * in order.
 */
export function pairEqualItems(
  expected: Int32Array,
  actual: Int32Array,
  gap: Gap,
  distinct: number,
): Int32Array {
  const first = new Int32Array(distinct).fill(-1);
  const next = new Int32Array(gap.end - gap.start);
  for (let j = gap.end - 1; j >= gap.start; j--) {
    const item = actual[j] as number;
    next[j - gap.start] = first[item] as number;
    first[item] = j;
  }
  const same = expected.subarray(gap.from, gap.until).map((item) => {
    const partner = first[item] as number;
    if (partner >= 0) first[item] = next[partner - gap.start] as number;
    return partner;
  });
  releaseLarge(first, next);
  return same;
}

/** The indexes of a longest increasing subsequence. Skips negative numbers. */
function longestIncreasingSubsequence(numbers: Int32Array): Int32Array {
  /**
   * `ends[n]` is the index of the lowest number that ends a subsequence of length n + 1. `before`
   * links each index to its predecessor.
   */
  const ends = new Int32Array(numbers.length);
  const before = new Int32Array(numbers.length);
  let length = 0;
  for (let i = 0; i < numbers.length; i++) {
    const number = numbers[i] as number;
    if (number < 0) continue;
    const isAbove = (at: number) => (numbers[ends[at] as number] as number) >= number;
    // Most numbers extend the longest subsequence, which saves the binary search.
    const low = length > 0 && isAbove(length - 1) ? binarySearch(length, isAbove) : length++;
    before[i] = low === 0 ? -1 : (ends[low - 1] as number);
    ends[low] = i;
  }
  for (let at = length - 1; at > 0; at--) ends[at - 1] = before[ends[at] as number] as number;
  releaseLarge(before);
  return ends.subarray(0, length);
}

/** Pairs equal items wherever they are, then the remaining items in order. */
function pairMovedItems(
  expected: Int32Array,
  actual: Int32Array,
  whole: Gap,
  same: Int32Array,
): Pairing {
  const { partners } = pairByPosition(expected, actual, whole);
  partners.set(same, whole.from);
  const taken = new Uint8Array(actual.length);
  for (const partner of partners) if (partner >= 0) taken[partner] = 1;
  let free = whole.start;
  for (let i = whole.from; i < whole.until; i++) {
    if (partners[i] !== -1) continue;
    while (free < whole.end && taken[free] === 1) free++;
    if (free < whole.end) partners[i] = free++;
  }
  return { partners, isMoved: true, isGivenUp: false };
}

/** The sorted indexes of the fewest actual items whose removal leaves the pairing in order. */
export function movedItems(partners: Int32Array): Int32Array {
  const moved = partners.slice();
  for (const i of longestIncreasingSubsequence(partners)) moved[i] = -1;
  moved.sort();
  return moved.subarray(moved.lastIndexOf(-1) + 1);
}

/** Whether the pairing preserves the order. Unmatched items don't count. */
export function isIncreasing(partners: Int32Array): boolean {
  let last = -1;
  for (const partner of partners) {
    if (partner < 0) continue;
    if (partner < last) return false;
    last = partner;
  }
  return true;
}

/**
 * Builds a pairing from gaps, by pairing items in order both between and within them. Gaps aren't
 * stored, as there may be millions.
 */
class PairingBuilder {
  /** The sum of each gap's longer side, in items. */
  cost = 0;
  private readonly partners: Int32Array;
  private readonly otherSize: number;
  private until = 0;
  private end = 0;

  constructor(expected: Int32Array, actual: Int32Array) {
    this.partners = new Int32Array(expected.length).fill(-1);
    this.otherSize = actual.length;
  }

  /** Gaps must be added in ascending order. */
  add({ from, until, start, end }: Gap): void {
    this.pair(this.until, this.end, from - this.until);
    this.pair(from, start, Math.min(until - from, end - start));
    this.cost += Math.max(until - from, end - start);
    this.until = until;
    this.end = end;
  }

  finish(): Int32Array {
    const { partners, until, end } = this;
    this.pair(until, end, Math.min(partners.length - until, this.otherSize - end));
    return partners;
  }

  private pair(i: number, j: number, count: number): void {
    for (let k = 0; k < count; k++) this.partners[i + k] = j + k;
  }
}

function pairByPosition(expected: Int32Array, actual: Int32Array, gap: Gap): Pairing {
  const around = new PairingBuilder(expected, actual);
  around.add(gap);
  return { partners: around.finish(), isMoved: false, isGivenUp: false };
}

function costByPosition(expected: Int32Array, actual: Int32Array, gap: Gap): number {
  const [size, otherSize] = [gap.until - gap.from, gap.end - gap.start];
  let cost = Math.max(size, otherSize) - Math.min(size, otherSize);
  for (let i = 0; i < Math.min(size, otherSize); i++) {
    if (expected[gap.from + i] !== actual[gap.start + i]) cost++;
  }
  return cost;
}
