import { hexOffset } from "../dump/value.ts";
import type { Report } from "./schema.ts";
import { plural } from "./words/plural.ts";
import { shownValue } from "./words/shown_value.ts";
import { visible } from "./words/visible.ts";

/** Names for the dump in the sentence. */
export interface Naming {
  readonly actual: string;
  readonly right: string;
}

/** The report in one plain sentence: the first thing that a person reads. */
export function sentenceOf(report: Report, { actual: name, right }: Naming): string {
  const { verdict, first_divergence: first, expected, actual, differences } = report;
  const size = plural(expected.size_bytes, "byte");
  if (verdict === "match") {
    return actual.size_bytes === null
      ? "This is the hash of the right dump."
      : `${name} is ${right}: all ${size} agree.`;
  }
  if (first === null) {
    return "This hash is wrong. Submit the dump itself to see where it differs.";
  }
  const place = `byte ${first.offset} (${hexOffset(first.offset)})`;
  if (verdict === "truncated") {
    const missing = differences?.missing_bytes ?? 0;
    if (first.offset > 0 && report.files === undefined) {
      const whose = report.scenario === null ? "the" : `scenario ${report.scenario}'s`;
      return `${name} is the first ${first.offset} of ${size} of ${whose} right dump: it was cut off.`;
    }
    const begin = first.offset === 0 ? `${name} is empty` : `${name} ends before ${place}`;
    return `${begin}: ${missing} of ${size} are missing, from ${fieldInWords(report)} on.`;
  }
  if (verdict === "trailing-bytes") {
    const extra = differences?.extra_bytes ?? 0;
    return `${name} has all ${size}, and ${plural(extra, "byte")} more after them, from ${place} on.`;
  }
  const shift = shiftInWords(report);
  if (shift !== null) return `${name} ${shift}`;
  return `${name} first differs at ${place}: ${wrongValue(report, first)}.`;
}

/** The first wrong field with both values; null if the sentence says something else, such as how many bytes are missing. */
export function wrongFieldIn(report: Report): string | null {
  const { verdict, first_divergence: first } = report;
  const isValue = verdict === "mismatch" && first !== null && shiftInWords(report) === null;
  return isValue ? wrongValue(report, first) : null;
}

/** What to do once the cause is known. It names the first of the other scenarios that fail with it. */
export function nextOfCause([other]: readonly string[]): string {
  if (other === undefined) return "Fix it, and check the new dump.";
  return `Fix it, then run scenario ${other} too: this bug fails there as well.`;
}

/** `node 0, last_zxid.counter is 4, expected 5` */
function wrongValue(report: Report, first: NonNullable<Report["first_divergence"]>): string {
  const expected = shownValue(first.type, first.expected_value, first.expected_bytes);
  const actual = shownValue(first.type, first.actual_value, first.actual_bytes);
  return `${fieldInWords(report)} is ${actual}, expected ${expected}`;
}

/** Inserted or lost bytes, if they are the first difference. Fields after them are read from the wrong bytes. */
function shiftInWords({ alignment }: Report): string | null {
  const [first] = alignment?.edits ?? [];
  if (alignment == null || first === undefined) return null;
  if (alignment.reordered.length + alignment.swapped.length > 0) return null;
  const { kind, actual_offset: at, size_expected: lost, size_actual: added } = first;
  const place = `byte ${at} (${hexOffset(at)})`;
  if (kind === "inserted") return `has ${plural(added, "byte")} too many at ${place}.`;
  if (kind === "removed") return `lacks ${plural(lost, "byte")} before ${place}.`;
  return null;
}

/** `node 0, last_zxid.counter`: the field as a person would say it. */
function fieldInWords({ first_divergence: first }: Report): string {
  if (first === null) return "";
  const { field, node } = first;
  return node === null ? field : `node ${node}, ${field.replace(/^[^.]*\]\./, "")}`;
}

/** Each rule that the dump breaks in one visible line: where, and what the rule says. */
export function violationsInWords({ violations }: Pick<Report, "violations">): string[] {
  return violations.map(({ statement, details, total }) => {
    const more = total > 1 ? `, and ${total - 1} more` : "";
    return visible(`${details[0] ?? ""}${more}. Rule: ${statement}`);
  });
}

/** The headline above the broken rules. */
export function impossibleInWords(rules: number): string {
  return `This state is impossible in a correct run: ${rules === 1 ? "1 rule is" : `${rules} rules are`} broken`;
}
