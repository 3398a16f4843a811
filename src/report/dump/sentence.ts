import { hexOffset } from "../../base/hex.ts";
import { plural } from "../../base/text/plural.ts";
import { entrySuffix } from "../diagnosis/entry_messages.ts";
import { describeShift, wrongWidthIn } from "../diagnosis/shift_messages.ts";
import { wrongStringSuffix } from "../diagnosis/string_messages.ts";
import type { Report } from "../schema.ts";
import { formatExpectedValue, formatFieldValue } from "../text_parts/format_value.ts";
import { visible } from "../text_parts/visible.ts";
import { withRebuiltDump } from "./rebuilt_dump.ts";

/** `actual` names the dump ("Your dump"), and `right` completes "… is" on a match ("correct"). */
export interface DumpNames {
  readonly actual: string;
  readonly right: string;
}

/** Appended to a match if Assay inferred the scenario. */
export const RECOGNISED_SCENARIO = "Assay inferred the scenario; check that it's the one you ran.";

/** Appended to any other verdict if Assay inferred the scenario. */
export const GUESSED_SCENARIO = "The scenario is a guess.";

export function describeEqualBytes(count: number): string {
  return count === 1 ? "the only byte agrees" : `all ${plural(count, "byte")} agree`;
}

/** Summarizes a report in a plain sentence, for use as its headline. */
export function sentenceOf(submitted: Report, { actual: name, right }: DumpNames): string {
  const report = withRebuiltDump(submitted);
  const { verdict, first_divergence: first, expected, actual, differences } = report;
  if (verdict === "match") {
    // An unfinished program may write one scenario's expected dump in another.
    const inferred = report.guess && `the expected dump of scenario ${report.scenario}`;
    const agrees =
      actual.size_bytes === null || expected.size_bytes === null
        ? `This is the hash of ${inferred ?? "the expected dump"}.`
        : `${name} is ${inferred ?? right}: ${describeEqualBytes(expected.size_bytes)}.`;
    return report.guess ? `${agrees} ${RECOGNISED_SCENARIO}` : agrees;
  }
  if (expected.size_bytes === null) return "This hash is wrong.";
  const size = plural(expected.size_bytes, "byte");
  if (first === null)
    return "This hash is wrong. The dump itself would show the first wrong field.";
  const place = `byte ${first.offset} (${hexOffset(first.offset)})`;
  if (verdict === "truncated") {
    const missing = differences?.missing_bytes ?? 0;
    if (first.offset > 0 && report.files === undefined) {
      const where = report.scenario === null ? "" : ` in scenario ${report.scenario}`;
      return `${name} is truncated: it matches the first ${first.offset} of the ${size} expected${where}${entrySuffix(report)}.`;
    }
    const begin = first.offset === 0 ? `${name} is empty` : `${name} ends before ${place}`;
    return `${begin}: ${missing} of ${size} ${missing === 1 ? "is" : "are"} missing, starting at ${describeField(first)}.`;
  }
  if (verdict === "trailing-bytes") {
    const extra = differences?.extra_bytes ?? 0;
    return `${name} has all ${size}, plus ${plural(extra, "extra byte")} starting at ${place}${entrySuffix(report)}.`;
  }
  return `${name} first differs at ${place}: ${wrongFieldIn(report)?.text}.`;
}

interface WrongField {
  readonly field: string;
  readonly node: number | null;
  /** The offset of the first differing byte. */
  readonly offset: number;
  /** For example, `node 0, last_zxid.counter is 4, expected 5`. */
  readonly text: string;
}

/**
 * Describes the first wrong field: its value, its width, or the shift that moved it. Returns null
 * unless the verdict is `mismatch` and the field is known.
 */
export function wrongFieldIn(report: Report): WrongField | null {
  const { verdict, first_divergence: first } = report;
  if (verdict !== "mismatch" || first === null) return null;
  const width = wrongWidthIn(report);
  const { field, node } = width ?? first;
  const expected = formatExpectedValue(first.type, first.expected_value, first.expected_bytes);
  const actual = formatFieldValue(first.type, first.actual_value, first.actual_bytes);
  const is =
    width === null
      ? `${actual}, expected ${expected}${wrongStringSuffix(report)}`
      : `${width.actual}, expected ${width.expected}`;
  const text =
    describeShift(report) ?? `${describeField({ field, node })} is ${is}${entrySuffix(report)}`;
  return { field, node, offset: first.offset, text };
}

/** Names a field in prose: `node 0, last_zxid.counter`. */
function describeField({ field, node }: Pick<WrongField, "field" | "node">): string {
  return node === null ? field : `node ${node}, ${field.replace(/^[^.]*\]\./, "")}`;
}

type ViolationSource = Pick<Report, "violations" | "beyond_course" | "guess">;

/**
 * Whether the course's rules could account for a broken invariant. They can't if the course fixes
 * the expected dump, unless the scenario is a guess: the dump may then be from any other run.
 */
function mayCourseDiffer({ beyond_course, guess }: ViolationSource): boolean {
  return beyond_course === true || guess !== undefined;
}

/** Formats one escaped line per violated invariant, with its location and statement. */
export function describeViolations(report: ViolationSource): string[] {
  return report.violations.map(({ invariant, statement, details, total, course_may_break }) => {
    const more = total > 1 ? ` (and ${total - 1} more)` : "";
    const whose =
      course_may_break && mayCourseDiffer(report)
        ? " A program based on the course may violate it."
        : "";
    return visible(`${details[0] ?? ""}${more}. Invariant ${invariant}: ${statement}${whose}`);
  });
}

export function describeImpossibleState(report: ViolationSource): string {
  const { violations } = report;
  const invariants = plural(violations.length, "invariant");
  return mayCourseDiffer(report) && violations.every((violation) => violation.course_may_break)
    ? `This state violates ${invariants} of Assay's specification`
    : `No correct run reaches this state: it violates ${invariants}`;
}
