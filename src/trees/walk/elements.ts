import { binarySearch } from "../../base/search.ts";
import type { SelectionScope } from "../selection.ts";
import type { Tree } from "../tree.ts";
import type { EqualBytes } from "./equal_bytes.ts";
import type { NodeHashes } from "./node_hashes.ts";

/** The elements of a list that may differ: `size` of them, from index `from` on. */
export interface ListSlice {
  readonly tree: Tree;
  readonly hashes: NodeHashes;
  readonly list: number;
  readonly parts: ArrayLike<number>;
  /** If `parts` has only some of them, their indexes in the list. */
  readonly indexes?: ArrayLike<number>;
  readonly from: number;
  readonly size: number;
  /** How many of the `size` elements are known to be equal, and are only included as a margin. */
  readonly spare: number;
}

export type TwoLists = readonly [expected: ListSlice, actual: ListSlice];

export function elementAt({ parts, from }: ListSlice, i: number): number {
  return parts[from + i] as number;
}

export function scopeAt(list: ListSlice, i: number, around: SelectionScope): SelectionScope {
  const index = list.indexes?.[list.from + i] ?? list.from + i;
  return around.element(list.tree, list.list, index, elementAt(list, i));
}

/**
 * The number of equal records retained on each side of the differing ones. They help to decide
 * whether a member is a key.
 */
const MARGIN = 32;

/**
 * Trims the leading and trailing elements whose bytes are equal, without parsing them. With
 * `isByIndex`, the tail is trimmed only if the lists have the same length.
 */
export function withoutEqualEnds(lists: TwoLists, bytes: EqualBytes, isByIndex: boolean): TwoLists {
  const [expected, actual] = lists;
  const shorter = Math.min(expected.size, actual.size);
  if (shorter === 0) return lists;
  const startOf = (list: ListSlice, i: number) => list.tree.start(elementAt(list, i));
  const endOf = (list: ListSlice, i: number) => list.tree.end(elementAt(list, i));
  const [start, otherStart] = [startOf(expected, 0), startOf(actual, 0)];
  const [end, otherEnd] = [endOf(expected, expected.size - 1), endOf(actual, actual.size - 1)];
  if (![start, otherStart, end, otherEnd].every(Number.isInteger)) return lists;
  const max = Math.min(end - start, otherEnd - otherStart);
  const prefix = bytes.after(start, otherStart, max);
  let first = binarySearch(shorter, (i) => {
    const size = endOf(expected, i) - start;
    return size > prefix || size !== endOf(actual, i) - otherStart;
  });
  const suffix = bytes.before(end, otherEnd, max);
  let last = binarySearch(isByIndex && expected.size !== actual.size ? 0 : shorter - first, (i) => {
    const size = end - startOf(expected, expected.size - 1 - i);
    return size > suffix || size !== otherEnd - startOf(actual, actual.size - 1 - i);
  });
  if (expected.tree.isReadAlike !== undefined) {
    const isAlike = (i: number, j: number) =>
      expected.tree.isReadAlike?.(elementAt(expected, i), actual.tree, elementAt(actual, j));
    for (let i = 0; i < first; i++) if (!isAlike(i, i)) first = i;
    for (let i = 0; i < last; i++)
      if (!isAlike(expected.size - 1 - i, actual.size - 1 - i)) last = i;
  }
  // Keep at least one equal element, because gaps are compared along with their neighbours.
  const min = expected.tree.hasFreeGaps ? 0 : 1;
  const margin = expected.tree.shape(elementAt(expected, 0)) === "record" ? MARGIN : min;
  const spare = Math.min(first, margin) + Math.min(last, margin);
  first = Math.max(0, first - margin);
  last = Math.max(0, last - margin);
  const cut = (list: ListSlice) => ({
    ...list,
    from: first,
    size: list.size - first - last,
    spare,
  });
  return [cut(expected), cut(actual)];
}
