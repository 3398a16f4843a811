import { type Cause, isEncodingOrTransport } from "../../report/cause.ts";
import { withCourseVerdict } from "../../report/course/may_follow_course.ts";
import { isDepartureOf } from "../../report/diagnosis/findings.ts";
import { withoutWeakerLeads } from "../../report/dump/dump_advice.ts";
import {
  EMPTY_SUMMARY,
  isExplained,
  PREVIOUS_RECORDING,
  type ReportSummary,
  summarizeStall,
  withoutCourseLine,
  withProgress,
} from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { isBad, isDigestsFailure, UNDIAGNOSED_NOTE } from "../case_facts.ts";
import { hasOneCause } from "../cause/conclusion.ts";
import { hasWrongPublishedHash, rankFailures } from "../cause/rank_failures.ts";
import type { Case, Exam, ProgramsExam } from "../exam.ts";
import { joinedNotes } from "../verdict/decide_case.ts";
import { isSingleReport } from "../verdict/exam_of.ts";
import { decideExamStatus, listExamFailures } from "../verdict/exam_status.ts";
import type { Answer } from "./answer.ts";
import { findBrokenDump } from "./broken_invariant.ts";
import { advisesLikeExam, withCaseChoices } from "./case_choices.ts";
import { chooseRows } from "./case_rows.ts";
import { reportSummaryOf, type SummarizedCase, summarizeCase } from "./case_summary.ts";
import { chooseCrossAnswer } from "./choose_cross.ts";
import { chooseErrata } from "./choose_errata.ts";
import { collectCourseFacts, findDecidingHarm } from "./exam_course_facts.ts";
import { collectFindings } from "./exam_findings.ts";
import { withIntendedChange } from "./intended_change.ts";
import { withLeaderStep } from "./leader_step.ts";
import { chooseLead, hasPart } from "./leads.ts";
import { suggestAfterExam } from "./next_after_exam.ts";
import { suggestPassingPeer } from "./passing_peer.ts";
import type { Programs } from "./programs_exam.ts";

/**
 * Chooses a program's answer using only the report, so a saved report gets the same answer.
 * `programs` lists all programs if several were examined.
 */
export function chooseAnswer(exam: Exam, name = "", programs: Programs = []): Answer {
  const plain = choosePlainAnswer(exam, name, programs);
  const answer = exam.cases[0]?.cross
    ? chooseCrossAnswer(plain, choosePlainAnswer)
    : withLeaderStep(plain);
  return withIntendedChange(answer, programs, (other) => choosePlainAnswer(other, ""));
}

function choosePlainAnswer(exam: Exam, name: string, programs: Programs = []): Answer {
  const [topFailure] = rankFailures(exam.cases, exam);
  const publishedFailure = topFailure && hasWrongPublishedHash(topFailure) ? topFailure : undefined;
  const publishedOrExample = topFailure?.is_example ? topFailure : publishedFailure;
  const caseCauses = topFailure ? reportSummaryOf(topFailure).causes : [];
  const findings = collectFindings(exam, topFailure);
  const { summary, doubtful, hasCaseCause } = findings;
  const brokenDump = findBrokenDump(exam, publishedOrExample);
  const courseFacts = collectCourseFacts(exam, { ...findings, broken: brokenDump });
  const causes = hasCaseCause ? caseCauses : summary.causes;
  const judgedSummary = withCourseVerdict(summary, courseFacts, causes);
  const cases = exam.cases.map((testCase) =>
    withCaseSummary(withCaseChoices(testCase, exam), exam, judgedSummary, programs),
  );
  const findFailedCase = (caseName?: string) =>
    cases.find((testCase) => testCase.name === caseName && testCase.outcome === "failed");

  const [diagnosed, detailsOnly] = addCaseCause(
    judgedSummary,
    hasCaseCause ? findFailedCase(topFailure?.name) : undefined,
  );
  const eligible = withProgress(diagnosed, topFailure?.report?.progress);
  const violation = brokenDump ?? findDecidingHarm(courseFacts, causes);
  // Leave a violation in another random case to that case's own report.
  const isElsewhere =
    topFailure?.is_example && violation?.case && violation.case !== topFailure.name;
  const broken = isElsewhere ? null : violation;
  const facts = {
    ...findings,
    summary: eligible,
    broken,
    publishedOrExample: publishedOrExample?.name,
    hasExample: publishedOrExample?.is_example,
  };
  const { kind, layout, pattern, next } = chooseLead(facts);
  const hasCauses = hasPart(layout, "causes");
  const hasDivergence = hasPart(layout, "divergence");
  const lead = {
    ...eligible,
    ...(!hasCauses && { causes: [], isAmbiguous: false }),
    ...(!hasDivergence && NO_DIVERGENCE),
    ...(kind === "dump" && { isOnlyDumpWrong: true }),
  };
  const details = {
    ...EMPTY_SUMMARY,
    causes: [...(hasCauses ? [] : eligible.causes), ...detailsOnly.causes, ...doubtful.causes],
    ...(!hasCauses && summarizeStall(exam.conclusion?.diagnosis ?? null, eligible.causes)),
    divergence: (hasDivergence ? null : judgedSummary.divergence) ?? doubtful.divergence,
    rule: judgedSummary.rule,
  };

  // Show the published failure or the example, or else the case that the lead is about.
  const leadCase = kind === "invariant" ? broken?.case : (pattern?.case ?? lead.divergence?.case);
  const failure =
    findFailedCase(publishedOrExample?.name ?? leadCase) ?? findFailedCase(topFailure?.name);
  // A rebuilt dump shows more than its shortened run, of which only the hash is known.
  const isRebuiltShown =
    failure?.report?.rebuilt &&
    failure.name === lead.divergence?.case &&
    !lead.divergence?.shorter_runs?.report &&
    hasPart(layout, "runs");
  const shorterRuns =
    publishedOrExample || isRebuiltShown ? undefined : lead.divergence?.shorter_runs;
  const badCases = cases.filter(({ outcome }) => isBad(outcome));
  const troubled = cases.filter(({ outcome }) => outcome === "trouble");
  const answer = {
    name,
    exam: { ...exam, cases },
    status: decideExamStatus(exam),
    failures: listExamFailures(exam),
    failure,
    isFailureShown: shorterRuns === undefined,
    shownCase: shorterRuns
      ? cases.find((testCase) => isRunOf(testCase, shorterRuns.wrong))?.name
      : failure?.name,
    trouble: troubled.find((testCase) => testCase.name === pattern?.case) ?? troubled[0],
    isPublished: publishedFailure !== undefined,
    publishedOrExample: publishedOrExample && failure,
    isOnlyDigests: badCases.length > 0 && badCases.every(isDigestsFailure),
    leadKind: kind,
    layout,
    pattern,
    lead,
    details,
    hasCaseCause,
    broken,
    cross: null,
    errata: chooseErrata(exam, lead, failure),
  };
  const rows = chooseRows(answer);
  const shownRow = rows.find((row) => answer.isFailureShown && row.name === failure?.name);
  // The exam's own partial causes stay: they reproduce whole runs, as one of two real bugs does.
  const strongLead = hasCaseCause ? withoutWeakerLeads(lead, shownRow?.advice) : lead;
  const hasOriginCheck = Boolean(shownRow?.advice?.valueSource?.check.length);
  const { divergence } = judgedSummary;
  const shown = { ...eligible, rule: lead.rule, divergence, hasOriginCheck };
  return {
    ...answer,
    rows,
    lead: { ...strongLead, hasOriginCheck },
    next: suggestAfterExam(exam, next, shown, failure, programs),
  };
}

const NO_DIVERGENCE = { divergence: null, rule: null };

/**
 * Adds the causes diagnosed from the dump of `failure` alone. Returns two summaries: the findings
 * that may become the lead, and those kept for --details. A mere byte pattern goes in the second if
 * the exam found a divergence, which is more useful. In a custom lab, the cause stays in the case's
 * report.
 */
function addCaseCause(
  summary: ReportSummary,
  failure: SummarizedCase | undefined,
): [ReportSummary, ReportSummary] {
  const caseSummary = failure ? reportSummaryOf(failure) : EMPTY_SUMMARY;
  if (caseSummary.causes.length === 0 || failure?.cross) return [summary, EMPTY_SUMMARY];
  if (failure?.report?.files) return [{ ...summary, searchTarget: null }, EMPTY_SUMMARY];
  const isLead =
    summary.divergence === null || isExplained(caseSummary) || isEncodingOrTransport(caseSummary);
  const { causes } = caseSummary;
  const diagnosis = failure?.report?.diagnosis ?? null;
  return isLead
    ? [
        { ...summary, ...NO_DIVERGENCE, causes, ...summarizeStall(diagnosis, causes) },
        EMPTY_SUMMARY,
      ]
    : [summary, caseSummary];
}

/** Drops the effects in another unnamed run, which would read as the effects in this one. */
function withoutUnnamedEffects(cause: Cause, report: Report): Cause {
  const isMisleading =
    cause.departure?.scenario === null && !isDepartureOf(cause.departure, report);
  return isMisleading ? { ...cause, departure: undefined, harm: undefined } : cause;
}

/** A case may give its previous recording by chance, so the whole exam decides on that cause. */
function weighByExam(cause: Cause, lead: ReportSummary): Cause[] {
  if (cause.id !== PREVIOUS_RECORDING.id) return [cause];
  return lead.causes.flatMap(({ id, isOnly }) => (id === cause.id ? { ...cause, isOnly } : []));
}

function isRunOf({ command }: Case, run: string): boolean {
  return command === run || command === `${run} --dump`;
}

export function chooseAnswers({ programs }: ProgramsExam): Answer[] {
  return programs.map(({ name, exam }) => chooseAnswer(exam, name, programs));
}

/**
 * Attaches a summary to a mismatching case, using the exam-wide cause if there is one. The summary
 * has no `course` line, because that verdict is given once for the whole exam.
 */
function withCaseSummary(
  testCase: SummarizedCase,
  exam: Exam,
  lead: ReportSummary,
  programs: Programs,
): SummarizedCase {
  const { report } = testCase;
  if (report === null || report.verdict === "match") return testCase;
  if (isSingleReport(exam))
    return { ...testCase, summary: summarizeCase(report, { isSubmission: true }) };
  const caseSummary = summarizeCase(report);
  const { mayFollowCourse = false } = lead;
  const causes = hasOneCause(exam.conclusion)
    ? lead.causes.map((cause) => withoutUnnamedEffects(cause, report))
    : caseSummary.causes.flatMap((cause) => weighByExam({ ...cause, mayFollowCourse }, lead));
  const next = advisesLikeExam(exam)
    ? (suggestPassingPeer(exam, testCase, programs) ?? caseSummary.next)
    : null;
  // Beside the exam's cause, it doesn't matter whether this case was diagnosed.
  const details = joinedNotes(...(testCase.detail_notes ?? []));
  const isMoot = lead.causes.length > 0 && testCase.note === joinedNotes(details, UNDIAGNOSED_NOTE);
  const note = isMoot ? details : testCase.note;
  return { ...testCase, note, summary: withoutCourseLine({ ...caseSummary, causes, next }) };
}
