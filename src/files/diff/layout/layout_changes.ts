import { areEqual } from "../../../base/bytes.ts";
import type { Edit } from "../../../dumps/align/edits.ts";
import { type Change, ChangeList } from "../../../trees/edit_script.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import type { LayoutDifferences } from "./layout_differences.ts";

/** Byte offsets; `until` is exclusive. */
type Range = readonly [from: number, until: number];

/**
 * The byte range of some rows. A bit field may share its first byte with the previous field; with
 * `isUnmatched` (only one dump has the rows), that byte is excluded.
 */
export function byteRangeOf(
  fields: ParsedDump,
  [from, until]: FieldRange,
  isUnmatched = false,
): Range {
  const start = fields.start(from) + (from === until || isUnmatched ? 7 : 0);
  return [start >>> 3, (fields.start(until) + 7) >>> 3];
}

/**
 * The byte changes that turn the expected dump into the actual one; null if the differences don't
 * reproduce it, or are too many. If many ignored fields differ, those of unchanged size are left
 * out.
 */
export function byteChanges(differences: LayoutDifferences): Change[] | null {
  const { expected, actual, stored, total, moved, shifts, shiftsTotal, ignoredSpans } = differences;
  if (total > stored.length || shiftsTotal > shifts.length || moved.length > 0) return null;
  const areAllStored = differences.ignoredTotal === ignoredSpans.length;
  const spans = [...stored, ...(areAllStored ? ignoredSpans : shifts)].sort(
    (a, b) => a.expected[0] - b.expected[0] || a.actual[0] - b.actual[0],
  );
  const changes: Change[] = [];
  const between = new EqualRangeChecker(expected, actual, areAllStored ? changes : null);
  for (const span of spans) {
    const isUnmatched = span.expected[0] === span.expected[1] || span.actual[0] === span.actual[1];
    const [from, until] = byteRangeOf(expected, span.expected, isUnmatched);
    const [otherFrom, otherUntil] = byteRangeOf(actual, span.actual, isUnmatched);
    // Bit fields share bytes, so an earlier change may have covered some of these, in either dump.
    const isShared = from < between.at || otherFrom < between.other;
    const [start, other] = isShared ? [between.at, between.other] : [from, otherFrom];
    if (!between.skipTo(start, other)) return null;
    const [end, otherEnd] = [Math.max(until, start), Math.max(otherUntil, other)];
    const parts = [
      expected.dump.subarray(start, end),
      actual.dump.subarray(other, otherEnd),
    ] as const;
    for (const change of changesBetween(...parts, start, other)) changes.push(change);
    [between.at, between.other] = [end, otherEnd];
  }
  return between.skipTo(expected.dump.length, actual.dump.length) ? changes : null;
}

/**
 * Steps through two dumps from change to change, checking that the compared fields between are
 * equal.
 */
class EqualRangeChecker {
  at = 0;
  other = 0;
  private readonly expected: ParsedDump;
  private readonly actual: ParsedDump;
  private readonly changes: Change[] | null;
  private field = 0;

  /**
   * `changes` collects the bytes that differ between two changes, for example where only one dump
   * has a bit field.
   */
  constructor(expected: ParsedDump, actual: ParsedDump, changes: Change[] | null) {
    this.changes = changes;
    this.expected = expected;
    this.actual = actual;
  }

  skipTo(start: number, otherStart: number): boolean {
    const { at, other, expected, actual } = this;
    [this.at, this.other] = [start, otherStart];
    const [expectedBytes, actualBytes] = [
      expected.dump.subarray(at, start),
      actual.dump.subarray(other, otherStart),
    ];
    if (areEqual(expectedBytes, actualBytes)) return true;
    if (expectedBytes.length !== actualBytes.length || !this.isIgnored(at, start, other))
      return false;
    if (this.changes === null) return true;
    for (const change of changesBetween(expectedBytes, actualBytes, at, other))
      this.changes.push(change);
    return true;
  }

  /** Whether only ignored fields differ in a part of the expected dump. */
  private isIgnored(from: number, until: number, other: number): boolean {
    const { expected, actual } = this;
    while (this.field < expected.size && expected.start(this.field) >>> 3 < from) this.field++;
    for (; this.field < expected.size; this.field++) {
      const { ignored, leaf, type } = expected.kind(this.field);
      const [start, end] = [expected.start(this.field) >>> 3, expected.start(this.field + 1) >>> 3];
      if (start >= until) break;
      // Skip bit fields: the differ has compared them, and they may share bytes with ignored ones.
      const isCompared =
        ignored === null && leaf !== null && "kind" in type && type.kind !== "bits";
      for (let i = start; isCompared && i < end; i++) {
        if (expected.dump[i] !== actual.dump[other + i - from]) return false;
      }
    }
    return true;
  }
}

/** The number of changed bytes in the edits, on each side. */
export function countChangedBytes(edits: readonly Edit[]): { expected: number; actual: number } {
  let [expected, actual] = [0, 0];
  for (const edit of edits) {
    for (const change of changesBetween(edit.expected, edit.actual)) {
      expected += change.expected_size;
      actual += change.actual_size;
    }
  }
  return { expected, actual };
}

/** The bytes that differ between two parts, which begin at `from` and `otherFrom`. */
function changesBetween(
  expectedBytes: Uint8Array,
  actualBytes: Uint8Array,
  from = 0,
  otherFrom = 0,
): Change[] {
  const changes = new ChangeList(from, otherFrom);
  if (expectedBytes.length === actualBytes.length)
    changes.compareByOffset(expectedBytes, actualBytes);
  else changes.replace(expectedBytes, actualBytes);
  return changes.list;
}
