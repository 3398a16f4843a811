import { MOST_TOLD, toldOf } from "../files/alignment_words.ts";
import { lostBitsInWords, stepsApart } from "../files/numbers_apart.ts";
import { pairInWords } from "../files/shown_pair.ts";
import type { Report } from "../schema.ts";
import { plural } from "../words/plural.ts";
import { shownValue } from "../words/shown_value.ts";
import { visible } from "../words/visible.ts";

/** Steps between floats (units in the last place) that may come from rounding. */
const FEW_STEPS = 1000n;

/** What the first line of a report says: all of it is known before a diagnosis begins. */
type Located = Pick<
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
  Partial<Pick<Report, "files" | "alignment">>;

/** The lab's word for a step: `tick`, `operation`, or `step` in a user's own lab. */
export function stepNameOf(report: Pick<Report, "step_name"> | null): string {
  return report?.step_name ?? "step";
}

/** The first line: the verdict, and what is wrong where. Scripts look for its words up to the field's name. */
export function renderVerdict(report: Located): string {
  if (report.files !== undefined) return `${visible(filesVerdict(report))}\n`;
  const { verdict, lab, scenario, after, provenance, first_divergence: first } = report;
  const unpublished = provenance === "given" ? "(two given dumps)" : "(unpublished scenario)";
  const subject = `${lab} ${scenario === null ? unpublished : `scenario ${scenario}`}`;
  const place =
    first === null
      ? ""
      : `first divergence at ${first.offset_hex} (byte ${first.offset}), ${first.field}`;
  const state = after === null ? "" : `, after ${stepNameOf(report)} ${after}`;
  return `${verdict.toUpperCase()}  ${subject}: ${place}${wrongInWords(report)}${state}\n`;
}

/** The first line without the verdict itself, of dumps of the user's own program. */
export function filesSentence(report: Located): string {
  const sentence = visible(filesVerdict(report)).replace(/^\S+\s+/, "");
  const { field = "", type = null } = report.first_divergence ?? {};
  // The command line keeps the name that scripts look for.
  const isUnnamed = field.startsWith("@") && type === "hex";
  return isUnnamed
    ? sentence
        .replace(`: ${field} is `, ` (${field.slice(1)}) is 0x`)
        .replace(", expected ", ", expected 0x")
    : sentence;
}

/** The same for the user's own program. After inserted or lost bytes, values mean nothing. */
function filesVerdict(report: Located): string {
  const { verdict, lab, scenario, after, files, first_divergence: first } = report;
  const step = after === null ? "" : `, after step ${after}`;
  const subject = scenario === null ? files?.actual : `${lab} ${scenario}${step}`;
  const start = `${verdict.toUpperCase()}  ${subject}`;
  if (first === null && files?.finding !== undefined) return `${start}: ${files.finding}`;
  if (first === null) {
    return files?.ignored.length === 0
      ? `${start}: ${wrongInWords(report)}`
      : `${start}: all bytes agree, except in ignored fields`;
  }
  return `${start}, byte ${first.offset}: ${wrongInFiles(report, first)}`;
}

/** What is wrong at the first difference of dumps of the user's own program. */
export function wrongInFiles(
  report: Located,
  first: NonNullable<Located["first_divergence"]>,
): string {
  const { verdict, files, alignment } = report;
  if (files?.finding !== undefined && verdict === "mismatch") return files.finding;
  if (files?.order && verdict === "mismatch") return files.order.description;
  const read = `${first.field}${wrongInWords(report)}`;
  if (files?.is_misfit === true) {
    return `the layout doesn't fit ${files.expected}; read by it, ${read}`;
  }
  const { elements } = files ?? {};
  const element = elements?.differences.find(({ path }) => path === elements.first);
  const isWhole = element?.expected === null && element.actual === null;
  if (element !== undefined && (isWhole || verdict === "mismatch")) {
    return element.expected === null || element.actual === null
      ? element.description
      : `${element.path}${wrongInWords(report)}${apartInWords(first)}`;
  }
  if (verdict === "trailing-bytes") return wrongInWords(report).replace(/^: /, "");
  const [edit] = alignment?.edits ?? [];
  const isMove = edit?.kind === "inserted" || edit?.kind === "removed";
  const isShifted =
    verdict === "mismatch" && isMove && alignment != null && toldOf(alignment).length <= MOST_TOLD;
  if (isShifted) return edit.description;
  const presence = verdict === "mismatch" ? presenceOf(first) : null;
  return presence === null ? `${read}${apartInWords(first)}` : `${first.field} ${presence}`;
}

/** What to say of a field that only one of the dumps has; null if both do. */
function presenceOf(first: NonNullable<Report["first_divergence"]>): string | null {
  if (first.actual_value === null && first.actual_bytes === "") return "is missing";
  const isAdded = first.expected_value === null && first.expected_bytes === "";
  return isAdded ? "is there, but not expected" : null;
}

/** How far apart two numbers are, where that says more than the numbers: floats that were rounded, and overflows. */
function apartInWords(first: NonNullable<Report["first_divergence"]>): string {
  const { type, expected_bytes, actual_bytes } = first;
  const steps = stepsApart(type, expected_bytes, actual_bytes);
  if (steps === null) return lostBitsInWords(type, expected_bytes, actual_bytes);
  return steps > FEW_STEPS ? "" : ` (${steps} ulp)`;
}

/** What follows the place of the first difference: ` is 0, expected 1`. Without a place it stands alone. */
export function wrongInWords(report: Located): string {
  const { verdict, first_divergence: first, differences, expected, actual } = report;
  if (first === null) {
    if (verdict !== "match") return "the hash is wrong";
    const isHash = actual.size_bytes === null;
    if (isHash) return "the hash is right";
    const { size_bytes: size } = expected;
    return size === 0 ? "both dumps are empty" : `all ${plural(size, "byte")} agree`;
  }
  const { missing_bytes: missing = 0, extra_bytes: extra = 0 } = differences ?? {};
  if (verdict === "truncated") {
    const all = plural(expected.size_bytes, "byte");
    return first.offset === 0
      ? ": the dump is empty"
      : `: the dump ends here, ${missing} of ${all} are missing`;
  }
  if (verdict === "trailing-bytes") {
    const text = shownValue(null, first.actual_value, first.actual_bytes);
    const more = extra > first.actual_bytes.length / 2 ? "..." : "";
    return `: ${plural(extra, "byte")} too many (${text}${more})`;
  }
  return ` ${wrongValue(first)}`;
}

/** `is 0, expected 1` */
function wrongValue(first: NonNullable<Report["first_divergence"]>): string {
  const { type, actual_value, actual_bytes, expected_value, expected_bytes } = first;
  const actual = shownValue(type, actual_value, actual_bytes);
  return pairInWords(actual, shownValue(type, expected_value, expected_bytes));
}
