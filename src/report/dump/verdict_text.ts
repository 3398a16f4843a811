import { bytesOfHex } from "../../base/hex.ts";
import { plural } from "../../base/text/plural.ts";
import { entrySuffix } from "../diagnosis/entry_messages.ts";
import { describeShift, hasMoved, wrongWidthIn } from "../diagnosis/shift_messages.ts";
import { wrongStringSuffix } from "../diagnosis/string_messages.ts";
import { hasCustomLayout, inPrintedOrder } from "../files/custom_lab.ts";
import { leadingDifference, reportedOffset } from "../files/files_summary.ts";
import { explainFieldDifference } from "../files/number_hints.ts";
import type { Report } from "../schema.ts";
import { describePair, formatExpectedValue, formatFieldValue } from "../text_parts/format_value.ts";
import { UNPAINTED, verdictLine } from "../text_parts/labelled.ts";
import { NOT_EXPECTED } from "../text_parts/phrases.ts";
import { visible } from "../text_parts/visible.ts";
import {
  alignmentSentences,
  isPrintedText,
  MAX_REPORTED,
  printedText,
} from "./alignment_messages.ts";
import { withRebuiltDump } from "./rebuilt_dump.ts";
import {
  type DumpNames,
  describeEqualBytes,
  GUESSED_SCENARIO,
  RECOGNISED_SCENARIO,
  sentenceOf,
} from "./sentence.ts";

/** The fields of a report's first line. For a dump, all are known before the diagnosis. */
type VerdictSource = Pick<
  Report,
  | "verdict"
  | "lab"
  | "scenario"
  | "after"
  | "step_name"
  | "provenance"
  | "expected"
  | "actual"
  | "first_divergence"
  | "differences"
> &
  Partial<Pick<Report, "files" | "guess" | "alignment" | "rebuilt">>;

type FirstDivergence = NonNullable<Report["first_divergence"]>;

/** The lab's word for a step: `tick`, `operation`, or `step` in a custom lab. */
export function stepNameOf(report: Pick<Report, "step_name"> | null): string {
  return report?.step_name ?? "step";
}

/**
 * Renders the first line: the verdict and the first difference. Scripts depend on its wording up to
 * the field's name.
 */
export function renderVerdict(submitted: VerdictSource, paint = UNPAINTED): string {
  const { verdict } = submitted;
  const report = withRebuiltDump(submitted);
  const { lab, scenario, after, provenance, files, first_divergence: first } = report;
  const line = (sentence: string) => `${verdictLine(verdict, visible(sentence), paint)}\n`;
  const caveat = verdict === "match" ? RECOGNISED_SCENARIO : GUESSED_SCENARIO;
  const recognised = report.guess ? `. ${caveat}` : "";
  if (files !== undefined) return line(filesVerdict(report) + recognised);
  const unpublished = provenance === "given" ? "(two given dumps)" : "(unpublished scenario)";
  const subject = `${lab} ${scenario === null ? unpublished : `scenario ${scenario}`}`;
  const place =
    first === null
      ? ""
      : `first divergence at ${first.offset_hex} (byte ${first.offset}), ${first.field}`;
  const state = after === null ? "" : `, after ${stepNameOf(report)} ${after}`;
  return line(`${subject}: ${place}${describeMismatch(report)}${state}${recognised}`);
}

/** The result in one sentence. `names` serve a built-in lab's report, which has no file names. */
export function describeResult(report: Report, names: DumpNames): string {
  return report.files === undefined ? sentenceOf(report, names) : filesSentence(report);
}

/** The first line of a file comparison, without the verdict word. */
export function filesSentence(report: VerdictSource): string {
  const { verdict, first_divergence: first } = report;
  // Reword an unnamed field such as `@0x10`. {@link renderVerdict} keeps that name, because scripts
  // depend on it.
  const isUnnamed = verdict === "mismatch" && first?.type === "hex" && first.field.startsWith("@");
  if (!isUnnamed || chooseFilesFinding(report, first) !== null)
    return visible(filesVerdict(report));
  const place = `byte ${first.offset} (${first.field.slice(1)})`;
  const { actual_bytes: actual, expected_bytes: expected } = first;
  if (Math.max(actual.length, expected.length) <= 2) {
    return visible(`${subjectOfFiles(report)}, ${place} ${wrongValue(first, "0x")}`);
  }
  // Separate the bytes with spaces, or they would look like one number.
  const spaced = (bytes: string) => bytes.replace(/..(?!$)/g, "$& ");
  const pair = describePair(spaced(actual), spaced(expected), "are");
  return visible(
    `${subjectOfFiles(report)}, from ${place} on: the bytes ${pair}${describeLastBytes(report, first)}`,
  );
}

function subjectOfFiles({ lab, scenario, after, files }: VerdictSource): string {
  const step = after === null ? "" : `, after step ${after}`;
  return scenario === null ? `${files?.actual}` : `${lab} ${scenario}${step}`;
}

/** Builds the text after the verdict word for a file comparison or a custom lab. */
function filesVerdict(report: VerdictSource): string {
  const { first_divergence: first } = report;
  const subject = subjectOfFiles(report);
  if (first === null) return `${subject}: ${describeWithoutPlace(report)}`;
  return `${subject}, byte ${offsetInFiles(report, first)}: ${describeFilesDivergence(report, first)}`;
}

/** Describes a match, or a mismatch whose first wrong byte is unknown. */
export function describeWithoutPlace(report: VerdictSource): string {
  const { files, verdict, expected, actual } = report;
  if (files?.finding !== undefined) return files.finding;
  if (files?.ignored.length) return "all bytes agree, except in ignored fields";
  const isPartly = verdict === "match" && expected.sha256 !== actual.sha256;
  return isPartly ? "everything that is compared agrees" : describeMismatch(report);
}

export function offsetInFiles(report: VerdictSource, first: FirstDivergence): number {
  if (hasCustomLayout(report)) return first.offset;
  const { files } = report;
  // Report the offset of the wrong value, even if whitespace or a line ending differs earlier.
  const line = files?.read_as === "text" ? files.differences?.[0]?.actual_offset : 0;
  const offset = Math.max(first.offset, first.type === "json" ? first.field_offset : (line ?? 0));
  return leadingDifference(files)?.actual_offset ?? reportedOffset(files, first.offset) ?? offset;
}

export function describeFilesDivergence(report: VerdictSource, first: FirstDivergence): string {
  return (
    chooseFilesFinding(report, first)?.sentence ??
    `${first.field}${describeMismatch(report)}${explainDifference(first)}${describeLastBytes(report, first)}`
  );
}

/** What the first line of a file comparison reports, with the same facts as data for tables. */
interface FilesFinding {
  readonly sentence: string;
  /** The field that the sentence is about, if it names one. */
  readonly field?: string | undefined;
  /** That field's values; null on a side that lacks it. Absent if no two values are compared. */
  readonly values?: FieldValues | undefined;
}

export type FieldValues = readonly [expected: string | null, actual: string | null];

/**
 * Chooses a better description than "is X, expected Y", such as inserted bytes or a missing field;
 * null if there is none.
 */
export function chooseFilesFinding(
  report: VerdictSource,
  first: FirstDivergence,
): FilesFinding | null {
  const { verdict, alignment } = report;
  const files = inPrintedOrder(report);
  if (files?.finding !== undefined) return { sentence: files.finding, ...subjectOfFinding(files) };
  const shift = describeShift(report);
  if (shift !== null) return { sentence: shift, field: first.field };
  if (files?.order && verdict === "mismatch")
    return { sentence: files.order.description, field: files.order.of };
  if (files?.is_misfit === true) {
    const sentence = `the layout doesn't fit ${files.expected}; with that layout, ${first.field}${describeMismatch(report)}`;
    return { sentence, field: first.field };
  }
  const { elements } = files ?? {};
  const element = elements?.differences.find(({ path }) => path === elements.first);
  const isWhole = element?.expected === null && element.actual === null;
  if (element !== undefined && (isWhole || verdict === "mismatch")) {
    const { path: field, expected, actual, description } = element;
    if (expected === null || actual === null) return { sentence: description, field };
    const sentence = `${field}${describeMismatch(report)}${explainDifference(first)}`;
    return { sentence, field, values: valuesOf(first) };
  }
  if (verdict === "trailing-bytes") return { sentence: describeExtra(report, first) };
  const width = verdict === "mismatch" ? wrongWidthIn(report) : null;
  if (width !== null) {
    const { field, expected, actual } = width;
    const sentence = `${field} is ${actual}, expected ${expected}`;
    return { sentence, field, values: [expected, actual] };
  }
  const [edit] = alignment?.edits ?? [];
  const isMove = edit?.kind === "inserted" || edit?.kind === "removed";
  const isShifted =
    verdict === "mismatch" &&
    isMove &&
    alignment != null &&
    (hasMoved(report) || alignmentSentences(alignment).length <= MAX_REPORTED);
  if (isShifted) return { sentence: edit.description };
  if (hasMoved(report)) return { sentence: `${first.field} has moved`, field: first.field };
  const presence = verdict === "mismatch" ? presenceOf(first) : null;
  return presence === null ? null : { sentence: `${first.field} ${presence}`, field: first.field };
}

/** The difference that `files.finding` describes, unless that is a parse error. */
function subjectOfFinding({
  differences: [difference] = [],
  faults = [],
}: NonNullable<Report["files"]>): Omit<FilesFinding, "sentence"> {
  if (difference === undefined || faults.some(({ is_limit }) => !is_limit)) return {};
  const { what, path, expected, actual } = difference;
  return { field: path, values: what === "moved" ? undefined : [expected, actual] };
}

/**
 * Adds the file's size if it ends within the unnamed bytes shown, and quotes those bytes if they
 * are text. Otherwise returns "".
 */
function describeLastBytes(
  { verdict, expected, actual }: VerdictSource,
  first: FirstDivergence,
): string {
  if (verdict !== "mismatch" || first.type !== "hex" || first.actual_value !== null) return "";
  const bytes = bytesOfHex(first.actual_bytes);
  const text = isPrintedText(bytes) ? `, and ends with the text ${printedText(bytes)}` : "";
  return `; the file has ${plural(actual.size_bytes ?? 0, "byte")} instead of ${expected.size_bytes}${text}`;
}

/** Describes a field that only one dump has; null if both have it. */
function presenceOf(first: FirstDivergence): string | null {
  if (first.actual_value === null && first.actual_bytes === "") return "is missing";
  const isAdded = first.expected_value === null && first.expected_bytes === "";
  return isAdded ? `is ${NOT_EXPECTED}` : null;
}

/** Describes the distance between two numbers if it suggests rounding or an overflow. */
function explainDifference(first: FirstDivergence): string {
  const { type, expected_bytes, actual_bytes } = first;
  return explainFieldDifference(type, expected_bytes, actual_bytes);
}

/**
 * The text after the first difference's location: ` is 0, expected 1`. Without a location, returns
 * a complete clause.
 */
export function describeMismatch(report: VerdictSource): string {
  const { verdict, first_divergence: first, differences, expected, actual } = report;
  if (first === null) {
    if (verdict !== "match") return "the hash is wrong";
    const { size_bytes: size } = expected;
    if (size === null || actual.size_bytes === null) return "the hash is correct";
    return size === 0 ? "both dumps are empty" : describeEqualBytes(size);
  }
  const missing = differences?.missing_bytes ?? 0;
  if (verdict === "truncated") {
    const all = plural(expected.size_bytes ?? 0, "byte");
    return first.offset === 0
      ? ": the dump is empty"
      : `: the dump ends here, ${missing} of ${all} are missing${entrySuffix(report)}`;
  }
  if (verdict === "trailing-bytes")
    return `: ${describeExtra(report, first)}${entrySuffix(report)}`;
  const shift = describeShift(report, { namedField: first.field });
  if (shift !== null) return `: ${shift}`;
  const width = report.files === undefined ? wrongWidthIn(report) : null;
  if (width === null)
    return ` ${wrongValue(first)}${wrongStringSuffix(report)}${entrySuffix(report)}`;
  // The first wrong byte may lie after the resized field.
  const named = width.field === first.field ? "" : `: ${width.field}`;
  return `${named} is ${width.actual}, expected ${width.expected}`;
}

function describeExtra({ differences }: VerdictSource, first: FirstDivergence): string {
  const extra = differences?.extra_bytes ?? 0;
  const text = formatFieldValue(null, first.actual_value, first.actual_bytes);
  const more = extra > first.actual_bytes.length / 2 ? "..." : "";
  return `${plural(extra, "byte")} too many (${text}${more})`;
}

function wrongValue(first: FirstDivergence, prefix = ""): string {
  const [expected, actual] = valuesOf(first);
  return describePair(prefix + actual, prefix + expected);
}

export function valuesOf(first: FirstDivergence): [expected: string, actual: string] {
  const { type, actual_value, actual_bytes, expected_value, expected_bytes } = first;
  return [
    formatExpectedValue(type, expected_value, expected_bytes),
    formatFieldValue(type, actual_value, actual_bytes),
  ];
}
