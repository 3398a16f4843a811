import { partsThatDiffer } from "../../report/text_parts/format_value.ts";
import { IN_ANOTHER_ORDER } from "../../report/text_parts/phrases.ts";
import type { Diff, Difference } from "../../trees/difference.ts";
import { isSameStep, pathText, wildcardPath } from "../../trees/path.ts";
import {
  describeDiff,
  describeLocation,
  describeLookAlike,
  describeOthers,
  describePlace,
  explainDifference,
  isAllLines,
  partOfLine,
  respelledPart,
  textsOf,
} from "./difference_messages.ts";
import { disambiguate } from "./disambiguate.ts";

/** A difference as a row of a table. A value is null if the file lacks it. */
interface DifferenceRow {
  readonly path: string;
  readonly expected: string | null;
  readonly actual: string | null;
  /** Extra information, such as how often the difference occurs. */
  readonly remark: string;
}

export interface DifferenceRows {
  readonly rows: readonly DifferenceRow[];
  readonly more: number;
  /** How many of the report's sentences the rows replace. */
  readonly sentences: number;
}

export function differenceRows(diff: Diff): DifferenceRows {
  const rows = diff.differences.map((difference) => rowOf(difference, diff.differences));
  return { rows, more: diff.total - rows.length, sentences: describeDiff(diff).length };
}

/**
 * For each difference, the --ignore name that hides it; null if that would hide other differences
 * too.
 */
export function ignorableNames({ differences, total }: Diff): (string | null)[] {
  return differences.map((difference) => {
    if (difference.form !== null) return difference.form;
    const kind = wildcardPath(difference.path);
    const member = kind.slice(0, kind.findLastIndex((step) => "name" in step) + 1);
    // --ignore can't name a list's order, or just the elements that one file lacks.
    const isElement = member.length < kind.length;
    if (
      kind.length === 0 ||
      difference.what === "moved" ||
      (isElement && difference.what !== "changed")
    )
      return null;
    // In a list, the name covers every element, so it might also hide unlisted differences.
    if (kind.some((step) => "any" in step) && total > differences.length) return null;
    const isHidden = ({ path }: Difference) =>
      path.length >= member.length &&
      wildcardPath(path).every((step, i) => isSameStep(step, member[i] ?? step));
    return differences.some((other) => other !== difference && isHidden(other))
      ? null
      : pathText(kind);
  });
}

const CELL_CHARACTERS = 200;

/** Builds a difference's row. A reordering shows the first two elements that don't match. */
function rowOf(difference: Difference, all: readonly Difference[]): DifferenceRow {
  const { what, path, count, order } = difference;
  const [expected = "", actual = ""] =
    order?.divergence.map(({ text }) => text) ?? textsOf(difference);
  const [right, wrong] = disambiguate(partsThatDiffer(expected, actual, CELL_CHARACTERS));
  const first = order === null ? "" : " comes first";
  const remarks = [
    order === null ? "" : `${order.of} ${IN_ANOTHER_ORDER}`,
    what === "respelled" ? describeForm(difference) : "",
    ...(describeOthers(difference) ?? [count === 1 ? "" : describeCount(difference)]),
    describeLookAlike(difference, all) ?? "",
  ];
  const remark = remarks.filter((text) => text !== "").join(", ");
  return {
    path: isAllLines(path) ? "the lines" : describePlace(path),
    expected: difference.expected && right + first,
    actual: difference.actual && wrong + first,
    remark: `${what === "changed" ? explainDifference(difference) : ""} ${remark}`.trim(),
  };
}

function describeCount(difference: Difference): string {
  const { what, count, isUniform } = difference;
  const [member, among] = describeLocation(difference);
  // Extra elements aren't among those that both files have.
  if (what === "added" && member === "") return `and ${count - 1} more`;
  return what === "changed" && !isUniform ? `differs in ${among}` : `in ${among}`;
}

function describeForm(difference: Difference): string {
  if (partOfLine(difference) !== null) return difference.form ?? "";
  return `same ${respelledPart(difference)}, different spelling`;
}
