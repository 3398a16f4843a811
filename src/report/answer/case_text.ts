import { plural } from "../../base/text/plural.ts";
import { describeHints } from "../diagnosis/field_hint.ts";
import { describeGroups } from "../exam/cross_words.ts";
import type { Case } from "../exam/exam.ts";
import { nameInProgram } from "../exam/programs_exam.ts";
import { caseLines, type SummarizedCase, shownName } from "../exam/summary.ts";
import { hasLabForm, renderText } from "../text.ts";
import type { RenderOptions } from "../words/block.ts";
import { UNPAINTED } from "../words/labelled.ts";
import type { Answer, CaseRow } from "./answer.ts";

/** A case's `lines`, with its outcome above them, and below them the number of cases that fail the same way. */
export function titledCaseLines(
  one: SummarizedCase,
  { name, exam, hasOwnCause }: Answer,
  look: RenderOptions,
  lines = caseLines(one, { hidesCause: !hasOwnCause, ...look }),
): string[] {
  const { paint = UNPAINTED } = look;
  const alike = exam.cases.filter((other) => isRepeatOf(other, one)).length - 1;
  const title = shownName(nameInProgram(name, one));
  return [
    `${paint("bad", one.outcome.toUpperCase())}  ${title}`,
    ...lines,
    ...(alike > 0 ? [`  the same in ${plural(alike, "more case")}`] : []),
  ];
}

/** A case's report without the details. In a cross exam, only the answer names a cause. */
export function rowLines(row: CaseRow): string[] {
  return submissionLines(row, false) ?? caseLines(row, { hidesCause: row.cross !== undefined });
}

function submissionLines({ isSubmission, report }: CaseRow, isDetailed: boolean): string[] | null {
  if (!isSubmission || report === null || !hasLabForm(report)) return null;
  return renderText(report, UNPAINTED, isDetailed).trimEnd().split("\n");
}

/** The hint for a case's first wrong field. Beside a cause or a lead, the runbook's rows are only named. */
export function rowHints({ report, cause, isBesideLead }: CaseRow): string[] {
  return report === null ? [] : describeHints(report, cause !== "" || isBesideLead);
}

export function detailedRowLines(row: CaseRow): string[] {
  const detailed = { ...row, summary: row.detailedSummary };
  return submissionLines(row, true) ?? caseLines(detailed, { isDetailed: true });
}

/** Whether two cases fail the same way: with the same message and stderr, or with the same cause in a file comparison. */
export function isRepeatOf(a: Case, b: Case): boolean {
  if (a === b) return true;
  if (a.outcome !== b.outcome) return false;
  if (a.cross && b.cross && describeGroups(a.cross) !== describeGroups(b.cross)) return false;
  const damage = a.report?.files?.damage;
  if (damage) return damage.bug === b.report?.files?.damage?.bug;
  const [cause, other] = [a.report?.files?.cause, b.report?.files?.cause];
  if (cause) return cause.kind === other?.kind && `${cause.fields}` === `${other.fields}`;
  if (a.trouble === null || b.trouble === null) return false;
  return a.trouble.message === b.trouble.message && a.trouble.stderr === b.trouble.stderr;
}
