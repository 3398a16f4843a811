import { isEncodingOrTransport } from "../cause.ts";
import { withWhoseRule } from "../course/whose_rule.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import type { Case, Exam, ProgramsExam } from "../exam/exam.ts";
import { isSingleReport } from "../exam/exam_of.ts";
import { examFailures, statusOf } from "../exam/exam_status.ts";
import {
  isBad,
  isDigestsFailure,
  type SummarizedCase,
  summarizeCase,
  summaryOf,
} from "../exam/summary.ts";
import {
  EMPTY_SUMMARY,
  isExplained,
  type ReportSummary,
  withoutCourseLine,
} from "../report_summary.ts";
import type { Answer } from "./answer.ts";
import { findBrokenDump } from "./broken_invariant.ts";
import { chooseRows } from "./case_rows.ts";
import { chooseCrossAnswer } from "./choose_cross.ts";
import { findDecidingHarm, observationsOf } from "./course_verdict.ts";
import { collectFindings } from "./exam_findings.ts";
import { chooseLead, hasPart } from "./leads.ts";
import { nextAfterExam } from "./next_after_exam.ts";
import { hasWrongPublishedHash, rankFailures } from "./rank_failures.ts";

/** Chooses a program's answer from its report alone, so a saved report gets the same one. */
export function chooseAnswer(exam: Exam, name = ""): Answer {
  const answer = choosePlainAnswer(exam, name);
  return exam.cases[0]?.cross ? chooseCrossAnswer(answer, choosePlainAnswer) : answer;
}

function choosePlainAnswer(exam: Exam, name: string): Answer {
  const [first] = rankFailures(exam.cases, exam);
  const published = first && hasWrongPublishedHash(first) ? first : undefined;
  const ownCauses = first ? summaryOf(first).causes : [];
  const findings = collectFindings(exam, first);
  const { summary, doubtful, hasOwnCause } = findings;
  const brokenDump = findBrokenDump(exam, published);
  const seen = observationsOf(exam, { ...findings, broken: brokenDump });
  const causes = hasOwnCause ? ownCauses : summary.causes;
  const judged = withWhoseRule(summary, seen, causes);
  const cases = exam.cases.map((one) => summarized(one, exam, judged));
  const caseNamed = (wanted?: string) =>
    cases.find((one) => one.name === wanted && one.outcome === "failed");

  const [all, weaker] = withOwnCause(judged, hasOwnCause ? caseNamed(first?.name) : undefined);
  const broken = brokenDump ?? findDecidingHarm(seen, causes);
  const facts = { ...findings, summary: all, broken, publishedCase: published?.name };
  const { kind, layout, pattern, next } = chooseLead(facts);
  const hasCauses = hasPart(layout, "causes");
  const hasDivergence = hasPart(layout, "divergence");
  const lead = { ...all, ...(!hasCauses && { causes: [] }), ...(!hasDivergence && NO_DIVERGENCE) };
  const details = {
    ...EMPTY_SUMMARY,
    causes: [...(hasCauses ? [] : all.causes), ...weaker.causes, ...doubtful.causes],
    wrong: (hasDivergence ? null : judged.wrong) ?? doubtful.wrong,
    rule: judged.rule,
  };

  const ofInvariant = kind === "invariant" && !published ? broken : null;
  const failure = caseNamed(ofInvariant?.case) ?? caseNamed(first?.name);
  const shorter = published ? undefined : lead.wrong?.shorter_runs;
  const bad = cases.filter(({ outcome }) => isBad(outcome));
  const troubled = cases.filter(({ outcome }) => outcome === "trouble");
  const answer = {
    name,
    exam: { ...exam, cases },
    status: statusOf(exam),
    failures: examFailures(exam),
    failure,
    isFailureShown: shorter === undefined,
    shownCase: shorter ? cases.find((one) => isRunOf(one, shorter.wrong))?.name : failure?.name,
    trouble: troubled.find((one) => one.name === pattern?.case) ?? troubled[0],
    isPublished: published !== undefined,
    isOnlyDigests: bad.length > 0 && bad.every(isDigestsFailure),
    leadKind: kind,
    layout,
    pattern,
    lead,
    details,
    hasOwnCause,
    broken,
    cross: null,
    next: nextAfterExam(exam, next, judged, failure),
  };
  return { ...answer, rows: chooseRows(answer) };
}

const NO_DIVERGENCE = { wrong: null, rule: null };

/**
 * Adds the cause that the dump of `failure` shows by itself. Returns the findings that may lead, and those that may not: a mere
 * pattern in the bytes says less than the exam's divergence. In a user's own lab, the cause stays a part of the case's report.
 */
function withOwnCause(
  summary: ReportSummary,
  failure: SummarizedCase | undefined,
): [ReportSummary, ReportSummary] {
  const own = failure ? summaryOf(failure) : EMPTY_SUMMARY;
  if (own.causes.length === 0 || failure?.cross) return [summary, EMPTY_SUMMARY];
  if (failure?.report?.files) return [{ ...summary, seen: null }, EMPTY_SUMMARY];
  const isLead = summary.wrong === null || isExplained(own) || isEncodingOrTransport(own);
  return isLead
    ? [{ ...summary, ...NO_DIVERGENCE, causes: own.causes }, EMPTY_SUMMARY]
    : [summary, own];
}

function isRunOf({ command }: Case, run: string): boolean {
  return command === run || command === `${run} --dump`;
}

export function chooseAnswers({ programs }: ProgramsExam): Answer[] {
  return programs.map(({ name, exam }) => chooseAnswer(exam, name));
}

/** A case with the exam's cause if that is known, and without a verdict of its own on whose rule it breaks. */
function summarized(one: Case, exam: Exam, lead: ReportSummary): SummarizedCase {
  const { report } = one;
  if (report === null || report.verdict === "match" || isSingleReport(exam)) return one;
  const own = summarizeCase(report);
  const { mayFollowCourse = false } = lead;
  const causes = hasOneCause(exam.conclusion)
    ? lead.causes
    : own.causes.map((cause) => ({ ...cause, mayFollowCourse }));
  return { ...one, summary: withoutCourseLine({ ...own, causes }) };
}
