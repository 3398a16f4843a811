import type { CaseRow } from "../answer/answer.ts";
import { describeOffset } from "../divergence/shown_divergence.ts";
import type { Exam } from "../exam.ts";

/** The parts that the Markdown and HTML formats share. */

export function headOfCases({ files }: Exam): string[] {
  return [files ? "file" : "case", "outcome", "offset", "field", "expected", "actual"];
}

/** A row's `offset`, `field`, `expected` and `actual` cells. */
export function divergenceCells(row: CaseRow): string[] {
  const { divergence, isFile, isFailing, cross, reason } = row;
  // A row for several files is titled with all of them, so one pair's values would be ambiguous.
  if (divergence === null || (isFile && cross))
    return ["", "", "", isFile && isFailing ? reason : ""];
  const { offset, field, expected, actual } = divergence;
  return [describeOffset(offset), field, expected, actual];
}

/** Says what was examined, and by which version. Files have no lab or suite. */
export function describeExamined(exam: Exam, quote = (name: string) => name): string {
  const { program, lab, suite, versions, files } = exam;
  const engine = `engine ${quote(versions.engine)}`;
  if (files) return engine;
  return [
    ...(program === "" ? [] : [`program ${quote(program)}`]),
    `lab ${quote(lab)}`,
    `suite ${quote(suite)}`,
    engine,
    `specification ${quote(versions.specification)}`,
  ].join(", ");
}
