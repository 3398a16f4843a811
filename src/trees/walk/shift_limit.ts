/**
 * Limits how far two paired elements may be apart in lists with elements that are ignored by index.
 * Without a limit, ignoring the first and last elements would hide a shift of all the others.
 *
 * Such elements may shift the others only as far as the lengths differ, and in that direction. A
 * key rule allows a further shift by the elements that it ignores in just one of the lists.
 */

import type { Work, YieldCounter } from "../../base/work.ts";

/** Why an element may be absent from the other list. Both reasons may apply. */
export const [BY_INDEX, BY_KEY] = [1, 2];

/** Whether expected element `i` may be paired with actual element `j`. */
export type ShiftLimit = (i: number, j: number) => boolean;

/** Running totals for a list: entry `i` counts the elements before index `i`. */
interface IgnoredCounts {
  readonly size: number;
  readonly byIndex: Int32Array;
  readonly byKey: Int32Array;
  /** An element that is ignored by index too may stand for any element, so it isn't counted. */
  readonly onlyByKey: Int32Array;
}

/** Takes the reasons for each element of both lists. Returns null if no limit applies. */
export function* buildShiftLimit(
  expectedReasons: Uint8Array,
  actualReasons: Uint8Array,
  counter: YieldCounter,
): Work<ShiftLimit | null> {
  const hasIndex = (reasons: Uint8Array) =>
    reasons.includes(BY_INDEX) || reasons.includes(BY_INDEX | BY_KEY);
  if (!hasIndex(expectedReasons) && !hasIndex(actualReasons)) return null;
  const expected = yield* countIgnored(expectedReasons, counter);
  const actual = yield* countIgnored(actualReasons, counter);
  return (i, j) =>
    i === j || (i > j ? mayBeLater(expected, i, actual, j) : mayBeLater(actual, j, expected, i));
}

/** Whether element `i` of `list` may be paired with element `j` of `other`, where `j < i`. */
function mayBeLater(list: IgnoredCounts, i: number, other: IgnoredCounts, j: number): boolean {
  const shift = i - j;
  const keysAfter =
    countIn(other.byKey, j + 1, other.size) - countIn(list.onlyByKey, i + 1, list.size);
  if (shift <= list.size - other.size + Math.max(0, keysAfter)) return true;
  const keysBefore = countIn(list.byKey, 0, i) - countIn(other.onlyByKey, 0, j);
  // Skip the ignored indexes between the two, so that lists always match if they are equal without
  // their ignored elements.
  return shift - countIn(list.byIndex, j + 1, i) <= keysBefore;
}

function countIn(totals: Int32Array, from: number, until: number): number {
  return (totals[until] as number) - (totals[from] as number);
}

function* countIgnored(reasons: Uint8Array, counter: YieldCounter): Work<IgnoredCounts> {
  function* totalsOf(isCounted: (reason: number) => boolean): Work<Int32Array> {
    const totals = new Int32Array(reasons.length + 1);
    for (let i = 0; i < reasons.length; i++) {
      if (counter.shouldYieldAfter(1)) yield;
      totals[i + 1] = (totals[i] as number) + Number(isCounted(reasons[i] as number));
    }
    return totals;
  }
  return {
    size: reasons.length,
    byIndex: yield* totalsOf((reason) => (reason & BY_INDEX) !== 0),
    byKey: yield* totalsOf((reason) => (reason & BY_KEY) !== 0),
    onlyByKey: yield* totalsOf((reason) => reason === BY_KEY),
  };
}
