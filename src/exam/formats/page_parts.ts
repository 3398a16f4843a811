import { NO_SPECIFICATION } from "../../labs/version.ts";
import type { CaseRow } from "../answer/answer.ts";
import { formatName } from "../case_facts.ts";
import { crossTable } from "../cross/cross_messages.ts";
import { describeOffset } from "../divergence/shown_divergence.ts";
import type { Exam } from "../exam.ts";
import { CaseLabels } from "../text/case_labels.ts";

/** The parts that the Markdown and HTML formats share. */

export function headOfCases({ files }: Exam): string[] {
  return [files ? "file" : "case", "outcome", "offset", "field", "expected", "actual"];
}

/** The table of a cross exam. Cases with inputs get their titles, and failing ones their inputs. */
export function titledCrossTable(cases: readonly CaseRow[]): string[][] {
  const [head, ...rows] = crossTable(cases);
  if (head === undefined || cases[0]?.place === undefined) return head ? [head, ...rows] : [];
  const labels = new CaseLabels(cases);
  const inputs = cases.map(({ input, beginnings }) => input ?? beginnings?.input);
  const hasInput = inputs.some((input) => input !== undefined);
  const titled = rows.map(([, ...cells], i) => [
    // The input has its own column here.
    labels.labelOf({ ...(cases[i] as CaseRow), input: undefined, beginnings: undefined }),
    ...(hasInput ? [formatName(inputs[i]?.trimEnd() ?? "")] : []),
    ...cells,
  ]);
  return [hasInput ? head.toSpliced(1, 0, "input") : head, ...titled];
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
    ...(versions.specification === NO_SPECIFICATION
      ? []
      : [`specification ${quote(versions.specification)}`]),
  ].join(", ");
}
