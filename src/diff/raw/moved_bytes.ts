import { LIMITS } from "../../base/limits.ts";

/** A range of bytes that are the same in another order, including the last one. */
export interface MovedBytes {
  readonly of: "bytes";
  readonly from: number;
  readonly until: number;
}

/** The shortest piece that is moved, in bytes. */
const PIECE = 4;
/** The most places to try for a piece. */
const MAX_TRIED = 64;
/** This percentage of the bytes must be in pieces. Otherwise the numbers probably have another byte order. */
const MAX_IN_PIECES = 75;
const HASHES = 1 << 16;

/** Checks whether the part between the equal ends of two files of the same size consists of the same pieces in another order. */
export function movedBytes(
  expected: Uint8Array,
  actual: Uint8Array,
  { prefix, suffix }: { readonly prefix: number; readonly suffix: number },
): MovedBytes | null {
  const end = expected.length - suffix;
  if (expected.length !== actual.length || end - prefix > LIMITS.ordered_bytes) return null;
  const [expectedBytes, actualBytes] = [expected, actual].map((file) =>
    file.subarray(prefix, end),
  ) as [Uint8Array, Uint8Array];
  if (!haveSameBytes(expectedBytes, actualBytes)) return null;
  const { bytes, isMoved } = piecesOf(expectedBytes, actualBytes);
  const isExplained = 100 * bytes >= MAX_IN_PIECES * expectedBytes.length;
  return isMoved && isExplained ? { of: "bytes", from: prefix, until: end - 1 } : null;
}

/** Whether every byte value is equally frequent in both. */
function haveSameBytes(expected: Uint8Array, actual: Uint8Array): boolean {
  const counts = new Int32Array(256);
  for (let i = 0; i < expected.length; i++) {
    (counts[expected[i] as number] as number)++;
    (counts[actual[i] as number] as number)--;
  }
  return counts.every((count) => count === 0);
}

/** How many of the actual bytes are in pieces of the expected file, and whether the pieces are in another order. */
function piecesOf(expected: Uint8Array, actual: Uint8Array): { bytes: number; isMoved: boolean } {
  const hashAt = (bytes: Uint8Array, at: number): number => {
    let hash = 0;
    for (let i = at; i < at + PIECE; i++) hash = Math.imul(hash ^ (bytes[i] ?? 0), 0x9e3779b1);
    return hash >>> 16;
  };
  /** For each hash its last place, and for each place the previous one with the same hash. */
  const last = new Int32Array(HASHES).fill(-1);
  const before = new Int32Array(expected.length);
  for (let at = 0; at + PIECE <= expected.length; at++) {
    const hash = hashAt(expected, at);
    before[at] = last[hash] as number;
    last[hash] = at;
  }
  let [bytes, reached, isMoved] = [0, 0, false];
  for (let at = 0; at < actual.length; ) {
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
    if (size < PIECE) at++;
    else {
      if (place < reached) isMoved = true;
      reached = place;
      bytes += size;
      at += size;
    }
  }
  return { bytes, isMoved };
}
