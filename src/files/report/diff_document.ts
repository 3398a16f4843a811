import type { Report } from "../../report/schema.ts";
import type { Diff, Difference, FloatSummary } from "../../trees/difference.ts";
import { pathText } from "../../trees/path.ts";
import { describeDiff, describePlace, isAllLines, textsOf } from "./difference_messages.ts";

type Files = NonNullable<Report["files"]>;

/**
 * Builds the report fields for a diff. `before` is the number of bytes before the compared range.
 * `more` counts the `reported` sentences that aren't about the diff.
 */
export function diffDocument(
  diff: Diff,
  before = 0,
  reported = describeDiff(diff),
  more = 0,
): Pick<Files, "finding" | "besides" | "besides_total" | "differences" | "unlisted" | "floats"> {
  const [finding, ...besides] = reported;
  const besides_total = Math.max(0, diff.wrong + diff.orderOrFormCount + more - 1);
  return {
    ...(finding !== undefined && { finding, besides, besides_total }),
    differences: diff.differences.map((difference) => differenceDocument(difference, before)),
    unlisted: diff.total - diff.differences.length,
    ...(diff.floats !== null && { floats: floatsDocument(diff.floats) }),
  };
}

export function differenceDocument(difference: Difference, before: number) {
  const { what, path, offsets, form, count, order } = difference;
  const [expected, actual] = order?.divergence.map(({ text }) => text) ?? textsOf(difference);
  return {
    what,
    path: pathText(path),
    expected: difference.expected && (expected ?? null),
    actual: difference.actual && (actual ?? null),
    expected_offset: before + offsets[0],
    actual_offset: before + offsets[1],
    ...(difference.innerOffsets && {
      expected_inner_offset: difference.innerOffsets[0],
      actual_inner_offset: difference.innerOffsets[1],
    }),
    form,
    count,
    others: difference.others.map(pathText),
  };
}

export function floatsDocument({ count, max, path }: FloatSummary) {
  return { count, ...max, path: pathText(path) };
}

/** Describes the first difference if it is a reordering; otherwise null. */
export function orderOfDiff(diff: Diff): NonNullable<Files["order"]> | null {
  const [first] = diff.differences;
  if (first?.order == null) return null;
  const of = isAllLines(first.path) ? "lines" : describePlace(first.path);
  return { of, count: first.order.count, description: describeDiff(diff)[0] ?? "" };
}
