import { LIMITS } from "../../../base/limits.ts";

/** An inclusive range in which both files have the same bytes in a different order. */
export interface MovedBytes {
  readonly of: "bytes";
  readonly from: number;
  readonly until: number;
}

/** The shortest run of bytes that counts as moved. */
const MIN_SEGMENT_BYTES = 4;
/** The maximum number of source offsets tried for a segment. */
const MAX_TRIED = 64;
/**
 * Matched segments must cover this percentage of the bytes. Otherwise the cause is more likely byte
 * order.
 */
const MIN_MATCHED_PERCENT = 75;
const HASH_BUCKETS = 1 << 16;

/**
 * Checks whether two files of equal size have the same segments in a different order, between their
 * common prefix and suffix.
 */
export function findMovedBytes(
  expected: Uint8Array,
  actual: Uint8Array,
  { prefix, suffix }: { readonly prefix: number; readonly suffix: number },
): MovedBytes | null {
  const end = expected.length - suffix;
  if (expected.length !== actual.length || end - prefix > LIMITS.ordered_bytes) return null;
  const [expectedBytes, actualBytes] = [expected, actual].map((file) =>
    file.subarray(prefix, end),
  ) as [Uint8Array, Uint8Array];
  if (!haveSameHistogram(expectedBytes, actualBytes)) return null;
  const { bytes, isMoved } = matchSegments(expectedBytes, actualBytes);
  const isExplained = 100 * bytes >= MIN_MATCHED_PERCENT * expectedBytes.length;
  return isMoved && isExplained ? { of: "bytes", from: prefix, until: end - 1 } : null;
}

function haveSameHistogram(expected: Uint8Array, actual: Uint8Array): boolean {
  const counts = new Int32Array(256);
  for (let i = 0; i < expected.length; i++) {
    (counts[expected[i] as number] as number)++;
    (counts[actual[i] as number] as number)--;
  }
  return counts.every((count) => count === 0);
}

/**
 * Matches segments of `actual` in `expected`. Returns how many bytes they cover, and whether any
 * are out of order.
 */
function matchSegments(
  expected: Uint8Array,
  actual: Uint8Array,
): { bytes: number; isMoved: boolean } {
  const hashAt = (bytes: Uint8Array, at: number): number => {
    let hash = 0;
    for (let i = at; i < at + MIN_SEGMENT_BYTES; i++)
      hash = Math.imul(hash ^ (bytes[i] ?? 0), 0x9e3779b1);
    return hash >>> 16;
  };
  /**
   * Hash chains: the last offset of each hash, and for each offset the previous one with the same
   * hash.
   */
  const last = new Int32Array(HASH_BUCKETS).fill(-1);
  const before = new Int32Array(expected.length);
  for (let at = 0; at + MIN_SEGMENT_BYTES <= expected.length; at++) {
    const hash = hashAt(expected, at);
    before[at] = last[hash] as number;
    last[hash] = at;
  }
  let [bytes, reached, isMoved] = [0, 0, false];
  for (let at = 0; at < actual.length;) {
    let [size, place] = [0, 0];
    let candidate = last[hashAt(actual, at)] as number;
    for (let tried = 0; candidate >= 0 && tried < MAX_TRIED; tried++) {
      let length = 0;
      while (at + length < actual.length && expected[candidate + length] === actual[at + length]) {
        length++;
      }
      if (length > size) [size, place] = [length, candidate];
      candidate = before[candidate] as number;
    }
    if (size < MIN_SEGMENT_BYTES) at++;
    else {
      if (place < reached) isMoved = true;
      reached = place;
      bytes += size;
      at += size;
    }
  }
  return { bytes, isMoved };
}
