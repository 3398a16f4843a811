import { plural } from "../../base/text/plural.ts";
import { describeLayoutHint } from "../../report/diagnosis/runbook_line.ts";
import { listAdviceNotes } from "../../report/dump/advice_text.ts";
import type { DumpAdvice } from "../../report/dump/dump_advice.ts";
import { isPreviousRecording } from "../../report/files/custom_lab.ts";
import {
  renderText,
  reportBlocks,
  submissionBlocks,
  summarizeWithNextStep,
} from "../../report/text.ts";
import {
  type Block,
  block,
  type RenderOptions,
  renderBlocks,
} from "../../report/text_parts/block.ts";
import { indented, UNPAINTED } from "../../report/text_parts/labelled.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { formatCaseCommand, type SummarizedCase } from "../answer/case_summary.ts";
import { nameInProgram } from "../answer/programs_exam.ts";
import { formatName } from "../case_facts.ts";
import { describeGroups } from "../cross/cross_messages.ts";
import type { Case } from "../exam.ts";
import { sharedFaultOf } from "../verdict/shared_fault.ts";
import { caseLines } from "./case_lines.ts";
import { sideBlocks, withoutDescribedSides } from "./side_blocks.ts";

/** Renders a case's report, with a command if the programs share a fault. */
export function renderCase(
  testCase: SummarizedCase,
  renderOptions: RenderOptions,
  advice?: DumpAdvice,
): string[] {
  const rerun = block("rerun", sharedFaultOf(testCase.cross) ? formatCaseCommand(testCase) : null);
  return [
    ...indented(renderBlocks(sideBlocks(testCase), renderOptions)),
    ...caseLines(testCase, renderOptions, advice),
    ...indented(renderBlocks([rerun], renderOptions)),
  ];
}

/** Adds a heading to a case's `lines`, and a count of the other cases that fail the same way. */
export function renderTitledCase(
  testCase: SummarizedCase,
  { name, exam, hasCaseCause }: Answer,
  renderOptions: RenderOptions,
  lines = renderCase(testCase, { hidesCause: !hasCaseCause, ...renderOptions }),
): string[] {
  const { paint = UNPAINTED } = renderOptions;
  const repeatCount = exam.cases.filter((other) => isRepeatOf(other, testCase)).length - 1;
  const title = formatName(nameInProgram(name, testCase));
  const shrunk = testCase.shrunk_from === undefined ? "" : " (shrunk)";
  return [
    paint("heading", `${paint("bad", testCase.outcome.toUpperCase())}  ${title}${shrunk}`),
    ...lines,
    ...(repeatCount > 0 ? [`  the same in ${plural(repeatCount, "more case")}`] : []),
  ];
}

/**
 * Renders a case's short report. A cross exam's rows omit the cause, which is left to the answer.
 */
export function rowLines(row: CaseRow): string[] {
  const options = { hidesCause: row.cross !== undefined, hidesDetailsHints: row.isFromCurlJob };
  return submissionLines(row, false) ?? renderCase(row, options, row.advice);
}

function submissionLines({ isSubmission, report }: CaseRow, isDetailed: boolean): string[] | null {
  if (!isSubmission || report === null) return null;
  return renderText(report, UNPAINTED, isDetailed).trimEnd().split("\n");
}

/** The labelled blocks that the text has below a failing row's verdict. */
export function rowBlocks(row: CaseRow): Block[] {
  const { report, isSubmission, summary, advice } = row;
  if (report === null) return [];
  if (isSubmission) return submissionBlocks(report, summarizeWithNextStep(report)).flat();
  return withoutDescribedSides(row, reportBlocks(report, summary, false, {}, advice).flat());
}

export function rowAdviceNotes({ report, advice }: CaseRow): string[] {
  return report && advice ? listAdviceNotes(report, advice) : [];
}

/** Returns the advice on a case's first wrong field, and its layout's hint if there is no cause. */
export function rowHints(row: CaseRow): string[] {
  const hint = row.report && row.cause === "" ? describeLayoutHint(row.report) : null;
  return hint === null ? rowAdviceNotes(row) : [hint];
}

export function detailedRowLines(row: CaseRow): string[] {
  const detailed = { ...row, summary: row.detailedSummary };
  return submissionLines(row, true) ?? renderCase(detailed, { isDetailed: true });
}

/**
 * Whether two cases fail the same way: with the same message and stderr, or with the same cause in
 * a file comparison.
 */
export function isRepeatOf(a: Case, b: Case): boolean {
  if (a === b) return true;
  if (a.outcome !== b.outcome) return false;
  if (a.cross && b.cross && describeGroups(a.cross) !== describeGroups(b.cross)) return false;
  if (a.report && isPreviousRecording(a.report)) return !!b.report && isPreviousRecording(b.report);
  const damage = a.report?.files?.damage;
  if (damage) return damage.bug === b.report?.files?.damage?.bug;
  const [causeA, causeB] = [a.report?.files?.cause, b.report?.files?.cause];
  if (causeA) return causeA.kind === causeB?.kind && `${causeA.fields}` === `${causeB.fields}`;
  if (a.trouble === null || b.trouble === null) return false;
  return a.trouble.message === b.trouble.message && a.trouble.stderr === b.trouble.stderr;
}
