/**
 * Compares two dumps with a Kaitai layout.
 *
 * read_and_compare.ts parses both and diffs their fields. explain_files.ts then looks for one
 * encoding mistake that explains all differences. If the layout fits both dumps, inserted and
 * missing bytes follow from the field differences; if not, the fields are misread, so the bytes are
 * aligned instead. If the dumps differ only where the layout can't read them, or seem to match
 * although a constant is wrong, the comparison is repeated with nothing ignored.
 */

import { areEqual, countDifferences } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import { isText } from "../../../base/pasted/contents.ts";
import type { Work } from "../../../base/work.ts";
import type { Alignment, NoAlignment } from "../../../dumps/align/align.ts";
import type { Comparison } from "../../../dumps/compare/comparator.ts";
import type { AlignmentLimits } from "../../../trees/edit_script.ts";
import { FieldKinds } from "../../formats/kaitai/layout/field_kinds.ts";
import type { LayoutFile } from "../../formats/kaitai/layout/read_layout.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { haveSameUnread } from "../../formats/kaitai/walk/same_fields.ts";
import type { CompareSettings, FilesFindings, TwoFiles } from "../files_findings.ts";
import { LimitReached, selectionOf } from "../format_diff.ts";
import type { FilesCause } from "./causes/files_cause.ts";
import {
  describeWrongConstant,
  findUncomparedNames,
  throwIfNothingCompared,
} from "./chosen_fields.ts";
import { groupDifferences } from "./differing_values.ts";
import { BLOCK_BYTES } from "./equal_ranges.ts";
import { type DifferentWidths, explainFiles } from "./explain_files.ts";
import type { FirstDifference } from "./first_wrong_field.ts";
import { alignByLayout, alignMisread } from "./layout_alignment.ts";
import { byteChanges, byteRangeOf } from "./layout_changes.ts";
import { compareFields } from "./layout_diff.ts";
import type { IgnoredField, LayoutDifferences } from "./layout_differences.ts";
import type { LayoutFindings, LayoutParseResult } from "./layout_findings.ts";
import { areMisread, isDisplaced, isShifted } from "./misread_fields.ts";
import { readAndCompare } from "./read_and_compare.ts";
import { reportedFields } from "./reported_fields.ts";
import { findResizedField } from "./resized_field.ts";
import { describeWrongField } from "./wrong_field.ts";
import { findWrongInstance } from "./wrong_instance.ts";

type LayoutComparison = Omit<FilesFindings, "expected" | "actual"> & {
  readonly layout: LayoutFindings;
};

/**
 * Compares two dumps field by field. `originalActual` is the actual dump before ignored ranges were
 * masked. Equal blocks of `blockBytes` are skipped if that changes no finding.
 */
export function* compareByLayout(
  [expected, actual]: TwoFiles,
  originalActual: Uint8Array,
  layout: LayoutFile,
  settings: CompareSettings,
  limits: AlignmentLimits,
  blockBytes = BLOCK_BYTES,
): Work<LayoutComparison> {
  const selection = selectionOf(settings);
  const kinds = new FieldKinds(layout, selection);
  const read = yield* readAndCompare(kinds, [expected, actual], blockBytes);
  const { difference, differences, isFit } = read;
  const { expected: expectedFields, actual: actualFields } = differences;
  const mayDiffer =
    kinds.hasIgnored || !selection.isEmpty || kinds.all.some(({ field }) => field?.tolerance);
  if (mayDiffer) throwIfLimitReached(differences, difference);
  const misfit = describeWrongConstant([expectedFields, actualFields], selection, settings);
  const mayHideDifference = () =>
    (kinds.hasIgnored && !haveSameUnread(expectedFields, actualFields)) ||
    // With --only, a wrong constant is an error instead.
    (misfit !== null && selection.only.length === 0 && !layout.isExact);
  if (difference === null && mayHideDifference()) {
    for (const parsedDump of [expectedFields, actualFields]) parsedDump.release();
    const [whole, nothing] = [
      { ...layout, hasIgnored: false, isExact: true as const },
      { ignoredPaths: [], spans: [] },
    ];
    const fullComparison = yield* compareByLayout(
      [expected, actual],
      originalActual,
      whole,
      nothing,
      limits,
    );
    return { ...fullComparison, layout: { ...fullComparison.layout, ignores_nothing: true } };
  }
  const uncompared = yield* findUncomparedNames([expectedFields, actualFields], selection);
  if (difference === null) throwIfNothingCompared(selection, uncompared, misfit);
  const first = difference && includeIgnoredTail(difference, differences);
  const leftovers = differingLeftovers([expectedFields, expected], [actualFields, actual]);
  const shown = { expected: expectedFields.in(expected), actual: actualFields.in(originalActual) };
  const described = first && describeWrongField(shown, first);
  // Bytes that no field of `seq` has may still belong to an instance.
  const placed =
    described?.first.leaf === kinds.leaves[0] && first?.verdict === "mismatch"
      ? yield* findWrongInstance(layout, [expected, originalActual], described.first)
      : null;
  const { first: divergence = null, wrong = null } = placed ?? described ?? {};
  const { moved, ...explained } = yield* explainFiles(differences, isFit);
  const alignment: Alignment | NoAlignment =
    explained.widths !== null
      ? { skipped: "by-offset-is-as-good" }
      : isFit
        ? yield* alignByLayout(differences)
        : yield* alignMisread(differences, limits);
  const isGuessed = explained.cause !== null || explained.widths !== null;
  const resized =
    !isFit && !isGuessed && "skipped" in alignment ? findResizedField(differences) : null;
  const isReported = isFit && !isGuessed && first !== null;
  const isMisread = !isFit && areMisread(expectedFields, actualFields);
  // Too much differs to tell whether the first wrong field has only moved.
  const mayHaveMoved =
    isMisread &&
    !isGuessed &&
    resized === null &&
    "skipped" in alignment &&
    expected.length !== actual.length &&
    first?.verdict === "mismatch" &&
    divergence?.last_agreeing_field != null &&
    divergence.offset === divergence.field_offset;
  const counted =
    (explained.widths ?? resized)?.differences ??
    (isFit ? differences : yield* recompareAtExpectedOffsets(differences, explained.cause));
  const comparison: LayoutComparison = {
    read_as: "layout",
    base: 0,
    left_out: 0,
    comparison: {
      ...comparisonOf(counted, first, explained.widths, actual.length),
      first: divergence,
    },
    alignment,
    changes: !isFit || "changes" in alignment ? null : byteChanges(differences),
    moved,
    text: null,
    layout: {
      // Drop the field's hint if the field was shifted or lost rather than wrong.
      wrong: wrong && {
        ...wrong,
        ...(isDisplaced(alignment) && { culprit: null }),
        ...(mayHaveMoved && { culprit: null, runbookRow: null }),
      },
      isMisread,
      isShifted:
        first?.verdict === "mismatch" &&
        divergence !== null &&
        isShifted(divergence, explained, isFit ? null : alignment),
      ...explained,
      extra: first?.verdict === "trailing-bytes" && isFit ? extraFields(differences) : null,
      has_ignored: kinds.hasIgnored,
      uncompared,
      reported: isReported
        ? reportedFields(differences, settings.listed ?? LIMITS.listed_elements)
        : null,
      resized,
      // Report float distances only if the floats were read correctly.
      ...(isFit && !isGuessed && { distances: differences.distances }),
      by_index: [...differences.byIndex],
      parseResults: [parseResultOf(expectedFields), parseResultOf(actualFields)],
    },
    ignored: [...differences.ignored, ...leftovers].slice(0, LIMITS.listed_ignored),
    isAllIgnored:
      first === null &&
      [expectedFields, actualFields].every((fields) => fields.firstCompared(0) === fields.size),
    ignored_total: differences.ignoredTotal + leftovers.length,
  };
  for (const parsedDump of [expectedFields, actualFields, explained.widths?.corrected]) {
    parsedDump?.release();
  }
  return comparison;
}

/**
 * Throws if the dumps differ only beyond a parse limit, where the bytes might belong to ignored
 * fields.
 */
function throwIfLimitReached(
  { expected, actual }: LayoutDifferences,
  first: FirstDifference | null,
): void {
  const isBeyondLimit = (fields: ParsedDump, offset = Infinity) =>
    fields.isCutShort && offset >= fields.start(fields.unread) >>> 3;
  const offsets = [first?.expected_offset, first?.actual_offset];
  const cut = [expected, actual].find((fields, i) => isBeyondLimit(fields, offsets[i]));
  if (cut === undefined || (first === null && haveSameUnread(expected, actual))) return;
  for (const fields of [expected, actual]) fields.release();
  throw new LimitReached(cut.parseError as string);
}

/**
 * Moves the start of an extra or missing tail back over its leading ignored fields, so that their
 * bytes count too.
 */
function includeIgnoredTail(
  first: FirstDifference,
  { expected, actual, stored: [end] }: LayoutDifferences,
): FirstDifference {
  const isLonger = first.verdict === "trailing-bytes" && end?.what === "added";
  const isShorter = first.verdict === "truncated" && end?.what === "missing";
  if (!(isLonger || isShorter) || !expected.kinds.hasIgnored || expected.parseError !== null)
    return first;
  const [fields, range] = isLonger ? [actual, end.actual] : [expected, end.expected];
  if (fields.kind(range[0]).ignored !== null) return first;
  const side = isLonger ? "actual_offset" : "expected_offset";
  return { ...first, [side]: Math.min(byteRangeOf(fields, range, true)[0], first[side]) };
}

/** The fields or elements that only the actual dump has at its end. */
function extraFields({ actual, stored: [end] }: LayoutDifferences): LayoutFindings["extra"] {
  if (end?.what !== "added") return null;
  const { field } = actual.kind(end.actual[0]);
  const bytes = actual.bytes(...end.actual);
  // A list with `repeat: eos` also parses a stray printed line as elements, so don't name those.
  const isPrinted = field?.repeat?.kind === "to-end" && bytes.at(-1) === 0x0a && isText(bytes);
  if (field === null || isPrinted) return null;
  return { path: actual.path(end.actual[0]), count: actual.neighbourCount(end.actual) };
}

/**
 * Compares again, reading the actual dump at the expected offsets, if the cause moves no field. A
 * wrong count or length then only made the layout misread correct fields.
 */
function* recompareAtExpectedOffsets(
  differences: LayoutDifferences,
  cause: FilesCause | null,
): Work<LayoutDifferences> {
  const { expected, actual } = differences;
  const isInPlace = cause?.kind === "byte-order" || cause?.kind === "length";
  if (!isInPlace || expected.dump.length !== actual.dump.length) return differences;
  return yield* compareFields(expected, expected.in(actual.written));
}

/**
 * Summarises the differences. With `widths`, `differences` refer to the corrected dump, while
 * `first` and `actualSize` refer to the original.
 */
function comparisonOf(
  differences: LayoutDifferences,
  first: FirstDifference | null,
  widths: DifferentWidths | null,
  actualSize: number,
): Omit<Comparison, "first"> {
  const { expected, actual, kinds, fields, bytes } = differences;
  const [size, otherSize] = [expected.dump.length, actual.dump.length];
  const verdict = first?.verdict ?? "match";
  const isCut = verdict === "truncated" || verdict === "trailing-bytes";
  return {
    verdict,
    actual_size_bytes: otherSize,
    // If one dump is a prefix of the other, no field counts as differing.
    differing_fields: isCut ? 0 : fields,
    differing_bytes: isCut
      ? 0
      : Math.min(
          bytes,
          size === otherSize
            ? countDifferences(expected.dump, actual.dump)
            : Math.max(size, otherSize),
        ),
    missing_bytes:
      verdict === "truncated"
        ? size - (first?.expected_offset ?? 0)
        : Math.max(0, size - otherSize),
    extra_bytes:
      verdict === "trailing-bytes"
        ? actualSize - (first?.actual_offset ?? 0)
        : Math.max(0, otherSize - size),
    groups: isCut
      ? []
      : groupDifferences(differences, widths?.actual.startsWith("f8") ? widths.fields : []),
    groups_count: isCut ? 0 : kinds.size,
  };
}

function parseResultOf(fields: ParsedDump): LayoutParseResult {
  const { shortness, parseError, unread, violations } = fields;
  return {
    shortness,
    warnings: fields.kinds.layout.warnings,
    parseError,
    unread: unread < 0 ? null : fields.path(unread),
    violations: violations.map(({ path, offset, rule }) => `${path} at byte ${offset} ${rule}`),
  };
}

type FieldsAndDump = readonly [fields: ParsedDump, dump: Uint8Array];

/** Lists the first fields whose ignored bytes after the terminator differ. */
function differingLeftovers(
  expectedSide: FieldsAndDump,
  actualSide: FieldsAndDump,
): IgnoredField[] {
  const [expected, actual] = [leftoversOf(expectedSide), leftoversOf(actualSide)];
  const reasons = new Map<string, string>();
  for (const [all, others, fields] of [
    [expected, actual, expectedSide[0]],
    [actual, expected, actualSide[0]],
  ] as const) {
    for (const [i, { at, bytes }] of all.entries()) {
      if (reasons.size === LIMITS.listed_ignored) break;
      const same = others[i]?.bytes;
      if (same !== undefined && areEqual(bytes, same)) continue;
      const reason = fields.kind(at).field?.ignoredLeftover;
      reasons.set(fields.path(at), `only after its terminator: ${reason}`);
    }
  }
  return [...reasons].map(([path, reason]) => ({ path, reason }));
}

function leftoversOf([fields, dump]: FieldsAndDump) {
  return fields.leftovers.map(({ at, start, end }) => ({ at, bytes: dump.subarray(start, end) }));
}
