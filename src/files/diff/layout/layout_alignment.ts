import { concatenated, countDifferences } from "../../../base/bytes.ts";
import { type Work, YieldCounter } from "../../../base/work.ts";
import { type Alignment, alignFields, type NoAlignment } from "../../../dumps/align/align.ts";
import {
  type Edit,
  type EditSite,
  patternsOf,
  recurringPatterns,
} from "../../../dumps/align/edits.ts";
import { type AlignmentLimits, alignedRangeEnd, type Change } from "../../../trees/edit_script.ts";
import { isComparedLeaf } from "../../formats/kaitai/layout/field_kinds.ts";
import { LayoutFields } from "../../formats/kaitai/layout/layout_fields.ts";
import type { SkippedRun } from "../../formats/kaitai/walk/list_fast_path.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { haveSameBytes } from "../../formats/kaitai/walk/same_fields.ts";
import { type Ancestor, formatLayoutPath } from "./field_paths.ts";
import { byteChanges, byteRangeOf, countChangedBytes } from "./layout_changes.ts";
import type { LayoutDifference, LayoutDifferences } from "./layout_differences.ts";
import { reorderingsIn } from "./layout_orders.ts";

/**
 * Builds an alignment from a field-by-field comparison. Skips it if only values differ, or if the
 * dumps have too little in common.
 */
export function* alignByLayout(differences: LayoutDifferences): Work<Alignment | NoAlignment> {
  const { expected: expectedFields, actual: actualFields, stored, total, moved } = differences;
  if (total + moved.length === 0) return { skipped: "equal" };
  // Edits can't show that elements were both moved and changed.
  if (total > stored.length || moved.some(({ isSame }) => !isSame)) {
    return { skipped: "too-different" };
  }
  // Several bit fields may share a byte. Only the first gets an edit.
  const edits = stored
    .map((difference) => editOf(differences, difference))
    .filter(({ root }) => root.expected_size + root.actual_size > 0);
  const isInPlace = edits.every(({ root }) => root.expected_size === root.actual_size);
  if (isInPlace && moved.length === 0) return { skipped: "by-offset-is-as-good" };
  // Give up unless the changes reproduce the actual dump.
  const changes = moved.length === 0 ? byteChanges(differences) : null;
  if (changes === null && moved.length === 0) return { skipped: "too-different" };
  const counter = new YieldCounter();
  // Offer to pause between passes, because each may visit every field.
  if (counter.shouldYieldAfter(expectedFields.size >>> 2)) yield;
  const { expected, actual } = countChangedBytes(edits);
  const isSameSize = expectedFields.dump.length === actualFields.dump.length;
  if (
    changes !== null &&
    isSameSize &&
    countDifferences(expectedFields.dump, actualFields.dump) <= expected
  ) {
    return { skipped: "by-offset-is-as-good" };
  }
  if (counter.shouldYieldAfter(expectedFields.size >>> 2)) yield;
  return {
    changes,
    edits,
    patterns: recurringPatterns(patternsOf(edits)),
    reordered: reorderingsIn(differences),
    swapped: [],
    equal_bytes: expectedFields.dump.length - expected,
    unaligned_expected_bytes: expected,
    unaligned_actual_bytes: actual,
    ...countFields(differences, changes ?? []),
  };
}

/** Counts the expected fields that changed (root), and those that only shifted (knock-on). */
function countFields(
  { expected }: LayoutDifferences,
  changes: readonly Change[],
): Pick<Alignment, "root_fields" | "knock_on_fields"> {
  let [root_fields, knock_on_fields, next, shift] = [0, 0, 0, 0];
  const leavesIn = ({ counts }: SkippedRun) =>
    expected.kinds.all.reduce(
      (sum, kind) => sum + (isComparedLeaf(kind) ? (counts[kind.id] ?? 0) : 0),
      0,
    );
  const skipped = new Map(expected.skipped.map(({ row, run }) => [row, leavesIn(run)]));
  for (let at = 0; at < expected.size && changes.length > 0; at++) {
    if (!isComparedLeaf(expected.kind(at))) continue;
    const [start, end] = [expected.start(at) >>> 3, (expected.start(at + 1) + 7) >>> 3];
    for (
      let change = changes[next];
      change && alignedRangeEnd(change) <= start;
      change = changes[++next]
    ) {
      shift += change.actual_size - change.expected_size;
    }
    if ((changes[next]?.expected_offset ?? end) < end) root_fields++;
    else if (shift !== 0) knock_on_fields += skipped.get(at) ?? 1;
  }
  return { root_fields, knock_on_fields };
}

/**
 * Searches for inserted and lost bytes in a dump that the layout doesn't fit. Differing ignored
 * fields are first patched with the expected bytes, so that they don't show up as edits.
 */
export function* alignMisread(
  { expected: expectedFields, actual: actualFields, ignoredSpans }: LayoutDifferences,
  limits: AlignmentLimits,
): Work<Alignment | NoAlignment> {
  const chunks: Uint8Array[] = [];
  /** For each chunk of the patched dump, the shift back to offsets in the actual dump. */
  const shifts: { readonly until: number; readonly shift: number }[] = [];
  let [at, size] = [0, 0];
  for (const span of ignoredSpans) {
    const [from, until] = byteRangeOf(actualFields, span.actual);
    const expectedBytes = expectedFields.written.subarray(
      ...byteRangeOf(expectedFields, span.expected),
    );
    chunks.push(actualFields.written.subarray(at, from), expectedBytes);
    size += from - at + expectedBytes.length;
    shifts.push({ until: size, shift: from - (size - expectedBytes.length) });
    at = until;
  }
  const end = actualFields.written.subarray(at);
  shifts.push({ until: size + end.length + 1, shift: at - size });
  const actual = ignoredSpans.length === 0 ? actualFields.written : concatenated([...chunks, end]);
  const original = expectedFields.in(expectedFields.written);
  const alignment = yield* alignFields(new LayoutFields(original), original.dump, actual, limits);
  if ("skipped" in alignment || ignoredSpans.length === 0) return alignment;
  const shiftAt = (offset: number) => shifts.find(({ until }) => offset < until)?.shift ?? 0;
  return {
    ...alignment,
    // Drop the changes: they describe the patched dump, not the actual one.
    changes: null,
    edits: alignment.edits.map((edit) => {
      const { actual_offset } = edit.root;
      const root = { ...edit.root, actual_offset: actual_offset + shiftAt(actual_offset) };
      return { ...edit, root };
    }),
  };
}

const KINDS = { different: "replaced", missing: "removed", added: "inserted" } as const;

function editOf(differences: LayoutDifferences, difference: LayoutDifference): Edit {
  const { expected, actual } = differences;
  const isUnmatched = difference.what !== "different";
  const [start, end] = byteRangeOf(expected, difference.expected, isUnmatched);
  const [otherStart, otherEnd] = byteRangeOf(actual, difference.actual, isUnmatched);
  return {
    root: {
      kind: KINDS[difference.what],
      expected_offset: start,
      actual_offset: otherStart,
      expected_size: end - start,
      actual_size: otherEnd - otherStart,
      fields: null,
    },
    expected: expected.dump.subarray(start, end),
    actual: actual.dump.subarray(otherStart, otherEnd),
    ...describeDifference(differences, difference),
  };
}

function describeDifference(
  { expected, actual }: LayoutDifferences,
  difference: LayoutDifference,
): Pick<Edit, "site" | "detail"> {
  const { what, ancestors } = difference;
  const [from] = difference.expected;
  if (what === "added") return describeInsertion(expected, actual, difference);
  const site = siteOf(expected, ancestors, from);
  if (what === "different")
    return { site, detail: { what: "value-replaced", leaf: expected.leaf(from) } };
  const last = expected.neighbours(difference.expected).at(-1) ?? from;
  if (last === from) return { site, detail: { what: "missing" } };
  return {
    site,
    detail: { what: "elements-missing", last: formatLayoutPath(expected, ancestors, last) },
  };
}

/**
 * Locates an insertion relative to the next element of the same list, or else to its previous
 * sibling.
 */
function describeInsertion(
  expected: ParsedDump,
  actual: ParsedDump,
  { ancestors, expected: [at], actual: [from, until], before }: LayoutDifference,
): Pick<Edit, "site" | "detail"> {
  const end = expected.next(ancestors.at(-1)?.expected ?? 0);
  const isInList = at < end && expected.kind(at).field === actual.kind(from).field;
  const isBefore = isInList || before < 0;
  const isOne = actual.next(from) === until;
  const copy = isOne
    ? [before, isInList ? at : -1].find((row) => row >= 0 && isCopy(expected, row, actual, from))
    : undefined;
  return {
    site: siteOf(expected, ancestors, isBefore ? at : before),
    detail: {
      what: "inserted-beside",
      relation: isBefore ? "before" : "after",
      isAtEnd: at === expected.size,
      copied: copy === undefined ? null : formatLayoutPath(expected, ancestors, copy),
    },
  };
}

function isCopy(
  expected: ParsedDump,
  expectedRow: number,
  actual: ParsedDump,
  actualRow: number,
): boolean {
  const [kind, copied] = [expected.kind(expectedRow), actual.kind(actualRow)];
  return (
    kind.origin === copied.origin &&
    kind.field?.repeat != null &&
    haveSameBytes(expected, expectedRow, actual, actualRow)
  );
}

function siteOf(expected: ParsedDump, ancestors: readonly Ancestor[], at: number): EditSite {
  const kind = expected.kind(at);
  const path = formatLayoutPath(expected, ancestors, at);
  return {
    path,
    kind: kind.leaf?.kind ?? kind.path,
    total: expected.count(kind.origin),
    field: path,
    node: null,
  };
}
