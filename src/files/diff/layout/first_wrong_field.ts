import { areEqual, firstDifference } from "../../../base/bytes.ts";
import type { Verdict } from "../../../dumps/compare/comparator.ts";
import { isComparedLeaf } from "../../formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { collectUnmatchedRows, type LayoutDifferences } from "./layout_differences.ts";

interface FieldPair {
  readonly expected: number;
  readonly actual: number;
}

type BothDumps = Pick<LayoutDifferences, "expected" | "actual">;

/** The first place where two dumps differ, in the order of their layout. */
export interface FirstDifference {
  /** The field's row in each dump; null if the dump lacks it, or the layout can't name it. */
  readonly expected: number | null;
  readonly actual: number | null;
  /** "truncated" or "trailing-bytes" if one dump ends here and everything before is equal. */
  readonly verdict: Exclude<Verdict, "match">;
  /** The first byte that differs, in each dump. */
  readonly expected_offset: number;
  readonly actual_offset: number;
}

/**
 * Finds the first difference of two dumps that were compared by index; null if they match. A dump
 * that parses to its end always differs from one that doesn't.
 */
export function findFirstDifference(differences: LayoutDifferences): FirstDifference | null {
  const { first, excused } = differences;
  const hidden = collectUnmatchedRows(excused);
  const [expected, actual] = [
    differences.expected.without(hidden[0]),
    differences.actual.without(hidden[1]),
  ];
  const both = { expected, actual };
  if (first === null) {
    const isAlike = (expected.parseError === null) === (actual.parseError === null);
    return isAlike
      ? null
      : locateDifference(both, { expected: expected.size, actual: actual.size });
  }
  const [[i], [j]] = [first.expected, first.actual];
  if (first.what === "different") return locateDifference(both, { expected: i, actual: j });
  // A field is missing or added, so compare from the next compared field of each dump.
  return locateDifference(both, {
    expected: nextCompared(expected, i),
    actual: nextCompared(actual, j),
  });
}

/**
 * The first compared field at or after `from`, or its outermost enclosing structure that starts at
 * or after `from`.
 */
function nextCompared(fields: ParsedDump, from: number): number {
  const leaf = fields.firstCompared(from);
  let at = from;
  while (at < leaf && fields.next(at) <= leaf) at = fields.next(at);
  return at;
}

function locateDifference(values: BothDumps, pair: FieldPair): FirstDifference {
  const { expected, actual } = values;
  const isUnread = (fields: ParsedDump, at: number) =>
    fields.isUnread(at < fields.size ? firstLeaf(fields, at) : at);
  const i = isUnread(expected, pair.expected) ? expected.unread : pair.expected;
  const j = isUnread(actual, pair.actual) ? actual.unread : pair.actual;
  const order = compareLayoutOrder(expected, i, actual, j);
  const [isExpectedUnread, isActualUnread] = [isUnread(expected, i), isUnread(actual, j)];
  // A field that precedes the parse error still counts as missing or added.
  const isBefore =
    order < 0 ? !isExpectedUnread && i < expected.size : order > 0 && !isActualUnread;
  const isOnlyInOne = isBefore && isLayoutField(expected, i) && isLayoutField(actual, j);
  if ((isExpectedUnread || isActualUnread) && !isOnlyInOne) return unreadDifference(values, pair);
  const expectedLeaf = order <= 0 ? firstLeaf(expected, i) : null;
  // Use the actual dump's field only if it comes first or corresponds to the expected one.
  // Different types have no fields in common.
  const isField =
    order > 0 ||
    (order === 0 &&
      expectedLeaf === i &&
      actual.kind(j).leaf !== null &&
      expected.kind(i).pathId === actual.kind(j).pathId);
  const actualLeaf = isField ? firstLeaf(actual, j) : null;
  const equal =
    expectedLeaf === null || actualLeaf === null
      ? 0
      : equalBytes(expected, expectedLeaf, actual, actualLeaf);
  const first = {
    expected: expectedLeaf,
    actual: actualLeaf,
    expected_offset:
      (expected.start(expectedLeaf ?? insertionRow(expected, i, actual, actualLeaf ?? j)) >>> 3) +
      equal,
    actual_offset:
      (actual.start(actualLeaf ?? insertionRow(actual, j, expected, expectedLeaf ?? i)) >>> 3) +
      equal,
  };
  // With an ignored length, the last field may have a different size. That is a mismatch, not
  // truncation.
  const isResized =
    expected.kinds.hasIgnored &&
    expectedLeaf !== null &&
    actualLeaf !== null &&
    hasSize(expected, expectedLeaf);
  return { ...first, verdict: isResized ? "mismatch" : verdictOf(expected, actual, first) };
}

function hasSize(fields: ParsedDump, at: number): boolean {
  const { type } = fields.kind(at);
  return "extent" in type && type.extent.size !== null;
}

/**
 * Row `lacking` of `others` has no counterpart in `fields`. Returns the row of `fields` where it
 * belongs: `next` (the next compared field), or an earlier row if ignored fields precede `next`.
 */
function insertionRow(
  fields: ParsedDump,
  next: number,
  others: ParsedDump,
  lacking: number,
): number {
  if (!isLayoutField(others, lacking)) return next;
  let at = 1;
  for (const otherRow of [...others.structuresAround(lacking), lacking].slice(1)) {
    const order = () => compareSiblingOrder(fields, at, others, otherRow);
    const end = Math.min(next, fields.next(at - 1));
    while (at < end && order() < 0) at = fields.next(at);
    if (at >= end || order() > 0 || otherRow === lacking || fields.kind(at).leaf !== null) break;
    at++;
  }
  // Never go back over a field that is compared and equal.
  let place = next;
  while (place > at && !isComparedLeaf(fields.kind(place - 1))) place--;
  return place;
}

/** Whether a row is a field of the layout, rather than unnamed bytes or the end of the dump. */
function isLayoutField(fields: ParsedDump, at: number): boolean {
  return at < fields.size && fields.kind(at).field !== null;
}

function verdictOf(
  expected: ParsedDump,
  actual: ParsedDump,
  { expected_offset, actual_offset }: Omit<FirstDifference, "verdict">,
): FirstDifference["verdict"] {
  const [size, otherSize] = [expected.dump.length, actual.dump.length];
  const isEnd = expected_offset === size;
  if (isEnd === (actual_offset === otherSize)) return "mismatch";
  // Check the sizes too, because ignored fields may make the dump that ended the longer one.
  if (isEnd ? otherSize <= size : size <= otherSize) return "mismatch";
  return isEnd ? "trailing-bytes" : "truncated";
}

/** Finds the first differing byte, starting at the field where a dump stops parsing. */
function unreadDifference({ expected, actual }: BothDumps, at: FieldPair): FirstDifference {
  const isExpectedUnread = expected.isUnread(at.expected);
  const i = isExpectedUnread ? expected.unread : expected.correspondingRow(actual, actual.unread);
  const j = isExpectedUnread ? actual.correspondingRow(expected, expected.unread) : actual.unread;
  // If the other dump lacks that field, use its next field instead.
  const start = expected.start(i < 0 ? at.expected : i) >>> 3;
  const other = actual.start(j < 0 ? at.actual : j) >>> 3;
  const equal =
    i < 0 || j < 0
      ? 0
      : firstDifference(expected.dump.subarray(start), actual.dump.subarray(other));
  const pair = {
    expected: i < 0 ? null : leafAt(expected, i, start + equal),
    actual: j < 0 ? null : leafAt(actual, j, other + equal),
    expected_offset: start + equal,
    actual_offset: other + equal,
  };
  const verdict = verdictOf(expected, actual, pair);
  // Bytes after a field that doesn't parse are a mismatch, not trailing bytes.
  const isField = verdict === "trailing-bytes" && !isExpectedUnread && i >= 0;
  return { ...pair, verdict: isField ? "mismatch" : verdict };
}

/**
 * The leaf inside field `from` that holds byte `offset`, or else its last leaf; null if no case of
 * its switch matches.
 */
function leafAt(fields: ParsedDump, from: number, offset: number): number | null {
  let at = from;
  while (fields.kind(at).leaf === null) at++;
  while (at + 1 < fields.next(from) && fields.start(at + 1) >>> 3 <= offset) at++;
  return fields.kind(at).leaf?.label === "nothing" ? null : at;
}

/**
 * Which field comes first in the layout: negative if the expected one does, 0 if both are at the
 * same place.
 */
function compareLayoutOrder(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): number {
  if (i === expected.size) return 1;
  if (j === actual.size) return -1;
  const [ancestors, other] = [
    [...expected.structuresAround(i), i],
    [...actual.structuresAround(j), j],
  ];
  for (let depth = 1; ; depth++) {
    const [expectedRow, actualRow] = [ancestors[depth], other[depth]];
    if (expectedRow === undefined || actualRow === undefined) return 0;
    const order = compareSiblingOrder(expected, expectedRow, actual, actualRow);
    if (order !== 0) return order;
  }
}

/** Like {@link compareLayoutOrder}, for direct children of two corresponding structures. */
function compareSiblingOrder(
  expected: ParsedDump,
  i: number,
  actual: ParsedDump,
  j: number,
): number {
  const places = expected.kind(i).place - actual.kind(j).place;
  return places === 0 ? expected.index(i) - actual.index(j) : places;
}

/** The first field in a structure that is compared, or the field itself. */
function firstLeaf(fields: ParsedDump, from: number): number {
  return fields.kind(from).leaf === null ? fields.firstCompared(from) : from;
}

/** How many bytes at the beginning of two fields are equal. */
function equalBytes(expected: ParsedDump, i: number, actual: ParsedDump, j: number): number {
  const [start, other] = [expected.start(i), actual.start(j)];
  const [end, otherEnd] = [expected.start(i + 1), actual.start(j + 1)];
  if (((start | other | end | otherEnd) & 7) === 0) {
    const [expectedBytes, actualBytes] = [expected.bytes(i), actual.bytes(j)];
    // If the bytes are equal, the byte orders differ, so the field is wrong from its first byte.
    return areEqual(expectedBytes, actualBytes) ? 0 : firstDifference(expectedBytes, actualBytes);
  }
  const size = Math.min(end - start, otherEnd - other);
  let bit = 0;
  while (bit < size && expected.bit(i, start + bit) === actual.bit(j, other + bit)) bit++;
  return ((start + bit) >>> 3) - (start >>> 3);
}
