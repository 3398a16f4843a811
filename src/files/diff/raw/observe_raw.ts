import type { Work, YieldCounter } from "../../../base/work.ts";
import { equalEnds } from "../../../trees/edit_script.ts";
import type { TwoFiles } from "../files_findings.ts";
import { GapCounter } from "./gaps.ts";
import { findLengthPrefixes } from "./length_prefixes.ts";
import type { ByteOrder, RawObservation, ZeroGaps } from "./observation.ts";

const WIDTHS = [2, 4, 8, 16, 32];
const CHUNK_BYTES = 4096;

/** Looks for a pattern that explains all differing bytes. The files must differ. */
export function* observeRaw(files: TwoFiles, counter: YieldCounter): Work<RawObservation | null> {
  if (files.some(({ length }) => length === 0)) return null;
  const ends = equalEnds(...files);
  // Byte order must be tested first: reversing a small number also looks like moved zeros.
  return (
    (yield* findByteOrder(files, ends, counter)) ??
    (yield* findLengthPrefixes(files, ends.prefix, counter)) ??
    (yield* findZeros(files, ends.prefix, counter))
  );
}

type Ends = ReturnType<typeof equalEnds>;

function* findByteOrder(
  files: TwoFiles,
  ends: Ends,
  counter: YieldCounter,
): Work<ByteOrder | null> {
  if (files[0].length !== files[1].length) return null;
  for (const width of [...WIDTHS, null]) {
    const widths = width === null ? WIDTHS : [width];
    if (yield* fitsReversedGroups(files, ends, widths, counter))
      return { kind: "byte-order", width };
  }
  return null;
}

/**
 * Whether the files split into equal bytes and reversed groups. A group may begin anywhere, because
 * many formats don't align.
 */
function* fitsReversedGroups(
  [expected, actual]: TwoFiles,
  { prefix, suffix }: Ends,
  widths: readonly number[],
  counter: YieldCounter,
): Work<boolean> {
  const isReversed = (start: number, width: number): boolean => {
    if (start + width > expected.length) return false;
    for (let i = 0; i < width; i++) {
      if (expected[start + i] !== actual[start + width - 1 - i]) return false;
    }
    return true;
  };
  const end = expected.length - suffix;
  let nextWrong = prefix;
  // A sliding bit set: bit n is set if the bytes before `at + n` split into equal bytes and
  // reversed groups.
  let splits = 1;
  for (let at = Math.max(0, prefix - Math.max(...widths)); at < end && splits !== 0; at++) {
    if (at % CHUNK_BYTES === 0 && counter.shouldYieldAfter(CHUNK_BYTES >>> 2)) yield;
    const isStart = (splits & 1) === 1;
    splits >>>= 1;
    if (!isStart) continue;
    while (nextWrong < at || expected[nextWrong] === actual[nextWrong]) nextWrong++;
    if (at < nextWrong) splits |= 1;
    for (const width of widths) {
      if (at + width > nextWrong && isReversed(at, width)) splits |= 1 << (width - 1);
    }
  }
  return splits !== 0;
}

/** Checks whether the files are equal without their zero bytes. */
function* findZeros(
  [expected, actual]: TwoFiles,
  from: number,
  counter: YieldCounter,
): Work<ZeroGaps | null> {
  const gaps = new GapCounter();
  let [i, j] = [from, from];
  for (let step = 1; i < expected.length || j < actual.length; step++) {
    if (step % CHUNK_BYTES === 0 && counter.shouldYieldAfter(CHUNK_BYTES >>> 4)) yield;
    if (expected[i] === actual[j]) {
      i++;
      j++;
      continue;
    }
    const [lost, added] = [countZeros(expected, i), countZeros(actual, j)];
    if (lost + added === 0) return null;
    gaps.add(i, j, added - lost);
    i += lost;
    j += added;
  }
  return { kind: "zeros", added: gaps.added, lost: gaps.lost, changes: gaps.changes };
}

function countZeros(bytes: Uint8Array, start: number): number {
  let end = start;
  while (bytes[end] === 0) end++;
  return end - start;
}
