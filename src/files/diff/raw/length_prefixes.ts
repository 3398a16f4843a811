import { equalAfter, viewOf } from "../../../base/bytes.ts";
import type { Work, YieldCounter } from "../../../base/work.ts";
import type { TwoFiles } from "../files_findings.ts";
import { GapCounter } from "./gaps.ts";
import type { LengthPrefixes, Prefix } from "./observation.ts";

/** Reads a length prefix. The length is NaN if the prefix runs past the end. */
type Reader = (bytes: Uint8Array, offset: number) => Prefix;

const MAX_PREFIX_BYTES = 8;
/** At least one length must reach this, because smaller numbers fit by chance. */
const MIN_LENGTH = 3;

function fixedWidth(size: number, isLittleEndian: boolean): Reader {
  return (bytes, offset) => {
    let length = 0;
    for (let i = 0; i < size; i++) {
      length = 256 * length + (bytes[offset + (isLittleEndian ? size - 1 - i : i)] ?? Number.NaN);
    }
    return { offset, size, length };
  };
}

function readVarint(bytes: Uint8Array, offset: number): Prefix {
  let length = 0;
  for (let size = 1; size <= MAX_PREFIX_BYTES; size++) {
    const byte = bytes[offset + size - 1] ?? Number.NaN;
    length += (byte % 128) * 128 ** (size - 1);
    if (byte < 128) return { offset, size, length };
  }
  return { offset, size: MAX_PREFIX_BYTES, length: Number.NaN };
}

/** Widest first, because a wide length's zero bytes would also parse as narrow lengths of 0. */
const READERS: readonly (readonly [type: string, read: Reader])[] = [
  ...[8, 4, 2].flatMap((size) => [
    [`u${8 * size}le`, fixedWidth(size, true)] as const,
    [`u${8 * size}be`, fixedWidth(size, false)] as const,
  ]),
  ["byte", fixedWidth(1, true)],
  ["varint", readVarint],
];

/**
 * Checks whether the longer file is the shorter one with length prefixes of one type. Both are
 * equal before byte `from`.
 */
export function* findLengthPrefixes(
  files: TwoFiles,
  from: number,
  counter: YieldCounter,
): Work<LengthPrefixes | null> {
  if (files[0].length === files[1].length) return null;
  for (const [type, read] of READERS) {
    const match = yield* matchPrefixes(files, from, read, counter);
    if (match !== null) return { kind: "length-prefix", type, ...match };
  }
  return null;
}

/**
 * Matches the files, assuming that the longer one has extra prefixes that `read` parses. Any small
 * number could pass for a length, so the bytes that it counts must be a whole string, or end at the
 * next prefix or the end of the file.
 */
function* matchPrefixes(
  [expected, actual]: TwoFiles,
  from: number,
  read: Reader,
  counter: YieldCounter,
) {
  const isAdded = actual.length > expected.length;
  const [long, short] = isAdded ? [actual, expected] : [expected, actual];
  const [longView, shortView] = [viewOf(long), viewOf(short)];
  const gaps = new GapCounter();
  let first: Prefix | null = null;
  let maxLength = 0;
  // Offsets are those of the longer file. The shorter one has the same byte `shift` bytes earlier.
  let [partEnd, shift, wrong] = [0, 0, from];
  const countEqual = (at: number, shortAt: number, max: number) =>
    equalAfter(
      longView,
      at,
      shortView,
      shortAt,
      Math.min(max, long.length - at, short.length - shortAt),
    );
  const nextPrefix = (): Prefix | null => {
    // Search backwards from the first wrong byte, because a prefix may start with the same bytes as
    // its data.
    for (let at = wrong; at >= Math.max(partEnd, wrong - MAX_PREFIX_BYTES); at--) {
      const prefix = read(long, at);
      const { size, length } = prefix;
      const fits = at + size + length <= long.length;
      if (fits && countEqual(at + size, at - shift, length) === length) return prefix;
    }
    return null;
  };
  while (wrong < long.length) {
    const prefix = nextPrefix();
    // Reject a first length of 0, which is more likely padding.
    if (prefix === null || (first === null && prefix.length === 0)) return null;
    const { offset, size, length } = prefix;
    if (isAdded) gaps.add(offset - shift, offset, size);
    else gaps.add(offset, offset - shift, -size);
    first ??= prefix;
    maxLength = Math.max(maxLength, length);
    shift += size;
    partEnd = offset + size + length;
    const isText = isWholeText(long, offset + size, partEnd);
    wrong = partEnd + (isText ? countEqual(partEnd, partEnd - shift, long.length) : 0);
    if (counter.shouldYieldAfter(4 + ((wrong - offset) >>> 4))) yield;
  }
  const isWhole = shift === long.length - short.length;
  if (first === null || !isWhole || maxLength < MIN_LENGTH) return null;
  return { isAdded, first, count: gaps.count, changes: gaps.changes };
}

/** Whether these bytes are printable ASCII, and the next one isn't. */
function isWholeText(bytes: Uint8Array, start: number, end: number): boolean {
  const isPrintable = (byte = 0) => byte >= 0x20 && byte < 0x7f;
  if (end - start < MIN_LENGTH || isPrintable(bytes[end])) return false;
  return bytes.subarray(start, end).every(isPrintable);
}
