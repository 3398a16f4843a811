import { areEqual } from "../../../base/bytes.ts";
import type { Span } from "../../../trees/tree.ts";
import type { TwoFiles } from "../files_findings.ts";

/** Files are compared in blocks of this size. Skipping shorter equal ranges saves too little. */
export const BLOCK_BYTES = 1 << 14;

/**
 * The long ranges that two files share, as spans of each: equal blocks at the same offsets, and the
 * common suffix. Equal bytes between an insertion and the next difference aren't found.
 */
export function findEqualRanges([expected, actual]: TwoFiles, block: number): [Span[], Span[]] {
  const shorter = Math.min(expected.length, actual.length);
  const shift = actual.length - expected.length;
  const isEqual = (at: number, by: number) =>
    areEqual(expected.subarray(at, at + block), actual.subarray(at + by, at + by + block));
  let head = 0;
  while (head + block <= shorter && isEqual(head, 0)) head += block;
  let tail = 0;
  while (head + tail + block <= shorter && isEqual(expected.length - tail - block, shift)) {
    tail += block;
  }
  const inPlace: Span[] = [];
  for (let [start, end] = [0, head]; start < shorter - tail; start = end += block) {
    while (end + block <= shorter - tail && isEqual(end, 0)) end += block;
    if (end > start) inPlace.push({ start, end });
  }
  const withTail = ({ length }: Uint8Array) => [...inPlace, { start: length - tail, end: length }];
  return [withTail(expected), withTail(actual)];
}
