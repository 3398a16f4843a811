import { areEqual } from "../../../base/bytes.ts";
import { LayoutDifferences } from "./layout_differences.ts";

/** A field whose size differs from the layout's. All later fields are correct, but shifted. */
export interface ResizedField {
  readonly path: string;
  readonly sizes: readonly [expected: number, actual: number];
  /** The next compared field, its offset in the expected dump, and whether it is the last. */
  readonly next: { readonly path: string; readonly offset: number; readonly isLast: boolean };
  /** The differences without the fields that only moved. */
  readonly differences: LayoutDifferences;
}

/** A shorter common suffix, or one of only zeros, may match by chance. */
const MIN_SUFFIX_BYTES = 4;

/**
 * Explains a dump that the layout doesn't fit by the size of its first wrong field; null unless all
 * later bytes match.
 */
export function findResizedField({
  expected,
  actual,
  first,
}: LayoutDifferences): ResizedField | null {
  const shift = actual.dump.length - expected.dump.length;
  if (first?.what !== "different" || shift === 0 || expected.parseError !== null) return null;
  const [at] = first.expected;
  const next = expected.firstCompared(at + 1);
  const [start, end] = [expected.start(at) / 8, expected.start(at + 1) / 8];
  const isPlain =
    Number.isInteger(start) && Number.isInteger(end) && expected.kind(at).field !== null;
  const isInPlace = actual.start(first.actual[0]) / 8 === start && end + shift >= start;
  if (!isPlain || !isInPlace || next === expected.size) return null;
  const rest = expected.dump.subarray(end);
  if (rest.length < MIN_SUFFIX_BYTES || rest.every((byte) => byte === 0)) return null;
  if (!areEqual(rest, actual.written.subarray(end + shift))) return null;
  const differences = new LayoutDifferences(expected, actual);
  differences.add(first);
  const isLast = expected.firstCompared(next + 1) === expected.size;
  return {
    path: expected.path(at),
    sizes: [end - start, end - start + shift],
    next: { path: expected.path(next), offset: expected.start(next) >>> 3, isLast },
    differences,
  };
}
