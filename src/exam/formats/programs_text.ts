import type { RenderOptions } from "../../report/text_parts/block.ts";
import { columnLines, paragraphs, UNPAINTED } from "../../report/text_parts/labelled.ts";
import type { Answer } from "../answer/answer.ts";
import { totalsLine } from "../answer/case_summary.ts";
import { chooseAnswers } from "../answer/choose_answer.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import { labelledExams, type Programs, sharedCases } from "../answer/programs_exam.ts";
import { formatName, LISTED_CASES } from "../case_facts.ts";
import { shownDivergence } from "../divergence/shown_divergence.ts";
import type { Case, ProgramsExam } from "../exam.ts";
import { hasBadCase, renderAnswers, renderRemarks } from "../text/answer_text.ts";
import { CaseLabels, withInputColumn } from "../text/case_labels.ts";
import { describeOutcome } from "../text/case_lines.ts";
import { passesWithKnownFailures, regressionsFirst } from "../text/case_order.ts";
import {
  caveatLines,
  failureLines,
  LISTED_ROWS,
  machineLines,
  otherCaseLines,
} from "../text/exam_text.ts";
import { rowOf } from "./scoreboard.ts";

/** Renders several programs for a CI log: their answers, a table, and finally their totals. */
export function renderProgramsText(value: ProgramsExam, renderOptions: RenderOptions = {}): string {
  const { paint = UNPAINTED, isDetailed } = renderOptions;
  const answers = chooseAnswers(value);
  const { failures, totals } = mergeAnswers(answers);
  const width = Math.max(...answers.map(({ name }) => name.length)) + 2;
  const rows = programsTable(answers);
  const isCut = sharedCases(answers.map(({ rows }) => rows)).length > LISTED_CASES && !isDetailed;
  const listed = isCut ? rows.slice(0, 1 + LISTED_ROWS) : rows;
  const more = listed.length < rows.length ? [`and ${rows.length - listed.length} more`] : [];
  // A terminal repeats only the first failing program's answer.
  const first = answers.findIndex(hasBadCase);
  const ofProgram = (lines: readonly string[], i: number) =>
    i === first ? lines : lines.map((line) => paint("aside", line));
  const otherCases = (answer: Answer, i: number) =>
    otherCaseLines(answer, renderOptions).map((lines) => ofProgram(lines, i));
  const onlyCounts = passesWithKnownFailures(answers.map(({ exam }) => exam)) && !isDetailed;
  return paragraphs([
    ...(onlyCounts ? [] : renderAnswers(answers, renderOptions).map(ofProgram)),
    onlyCounts ? [] : [...columnLines(listed), ...more],
    ...(isDetailed ? answers.flatMap(otherCases) : []),
    labelledExams(answers).flatMap((exam, i) =>
      exam.folder === undefined ? [] : caveatLines(exam, paint, answers[i]?.name),
    ),
    failureLines(failures, paint, isDetailed),
    machineLines(
      answers.map(({ exam }) => exam),
      paint,
    ),
    renderRemarks(answers, renderOptions),
    [
      ...answers.map(({ name, exam }) => `${name.padEnd(width)}${totalsLine(exam)}`),
      paint("totals", totals),
    ],
  ]);
}

/**
 * Builds a table with a column per program and a row per case. If there are many cases, it omits
 * those that every program passed. With `hasLabels`, labels replace the cases' names.
 */
export function programsTable(programs: Programs, { hasLabels = false } = {}): string[][] {
  const cases = regressionsFirst(
    sharedCases(programs.map(({ exam }) => exam.cases)),
    ({ results }) => results.flatMap((testCase) => testCase?.outcome ?? []),
  );
  const listed =
    cases.length > LISTED_CASES
      ? cases.filter(({ results }) => results.some((testCase) => testCase?.outcome !== "passed"))
      : cases;
  if (listed.length === 0) return [];
  const labels = new CaseLabels(cases.map(rowOf));
  const table = [
    ["case", ...programs.map(({ name }) => name)],
    ...listed.map(({ name, results }) => [
      hasLabels ? labels.labelOf(...results) : formatName(name),
      ...results.map(cell),
    ]),
  ];
  const inputs = hasLabels ? [] : listed.map(({ results }) => labels.inputOf(...results));
  return withInputColumn(table, inputs);
}

function cell(testCase: Case | null): string {
  if (testCase === null) return "not run";
  const offset = shownDivergence(testCase.report)?.offset;
  return `${describeOutcome(testCase)}${offset === undefined ? "" : `, byte ${offset}`}`;
}
