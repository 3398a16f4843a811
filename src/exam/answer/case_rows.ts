import { isReproducing } from "../../diagnose/findings.ts";
import { causesInBrief } from "../../report/blocks.ts";
import type { Cause } from "../../report/cause.ts";
import {
  chooseAdvice,
  type DumpAdvice,
  withoutWeakerLeads,
} from "../../report/dump/dump_advice.ts";
import {
  listCausesAndGuesses,
  type ReportSummary,
  withProgress,
} from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { isBad, isDigestsFailure } from "../case_facts.ts";
import { hasOneCause } from "../cause/conclusion.ts";
import { shownDivergence } from "../divergence/shown_divergence.ts";
import type { Case } from "../exam.ts";
import { isSingleReport } from "../verdict/exam_of.ts";
import type { Answer, CaseRow } from "./answer.ts";
import {
  caseSummary,
  formatCaseCommand,
  reportSummaryOf,
  type SummarizedCase,
} from "./case_summary.ts";
import { classifyFailure } from "./failure_class.ts";
import { hasPart, ranksAtLeast } from "./leads.ts";

/**
 * Builds the per-case rows that report formats print. Without --details, a row mentions only the
 * causes that the short log mentions.
 */

type Findings = Omit<Answer, "rows" | "next">;

export function chooseRows(answer: Findings): CaseRow[] {
  const { cases, random, lab, program } = answer.exam;
  // Passing random runs produce no cases. Add one, since some CI systems reject an empty report.
  const listedCases =
    random && answer.status === "passed" ? [passedCase(`${lab}/random`, program)] : cases;
  const loggedCauses = listLoggedCauses(answer);
  return listedCases.map((testCase) => buildRow(testCase, loggedCauses, answer));
}

function passedCase(name: string, command: string): Case {
  const emptyFields = { report: null, trouble: null, note: null, seconds: null };
  return { name, outcome: "passed", command, ...emptyFields };
}

/**
 * Lists the lead's causes and guesses, plus the failed case's if the log prints its report in full.
 */
function listLoggedCauses({ exam, lead, failure, hasCaseCause }: Findings): Cause[] {
  const isPrintedInFull =
    isSingleReport(exam) || (failure?.report?.files !== undefined && hasCaseCause);
  return [
    ...listCausesAndGuesses(lead),
    ...(failure && isPrintedInFull ? listCausesAndGuesses(reportSummaryOf(failure)) : []),
  ];
}

/** Chooses a case's advice. All cases are weighed against the same lead as the one in the log. */
function adviseCase(
  { report }: Case,
  summary: ReportSummary,
  answer: Findings,
): DumpAdvice | undefined {
  if (report === null || report.verdict === "match") return undefined;
  // These reports have their own causes, and no exam-wide diagnosis.
  if (report.files !== undefined || isSingleReport(answer.exam))
    return chooseAdvice(report, summary);
  return adviseBesideLead(report, answer);
}

/** Chooses the advice on one of an exam's runs in a built-in lab. */
function adviseBesideLead(
  report: Report,
  { leadKind, lead, failure, isFailureShown }: Findings,
): DumpAdvice {
  if (leadKind === null) return chooseAdvice(report, lead);
  // An ambiguous cause, or a wrong state in a different run, may not explain the failed case. Nor
  // does a correct hash say what is wrong with the dump.
  const isOtherRun = leadKind === "state" && lead.divergence?.case !== failure?.name;
  const isOnlyOutput = leadKind === "dump" && lead.causes.length === 0;
  return chooseAdvice(report, lead, {
    namesBug: ranksAtLeast(leadKind, "property"),
    needsRunbook: isFailureShown && (lead.isAmbiguous === true || isOtherRun || isOnlyOutput),
  });
}

function buildRow(
  testCase: SummarizedCase,
  loggedCauses: readonly Cause[],
  answer: Findings,
): CaseRow {
  const { exam, layout, hasCaseCause, lead } = answer;
  const fullSummary = reportSummaryOf(testCase);
  // All causes from a file comparison have the id "files", so tell those apart by title.
  const isLogged = ({ id, title }: Cause) =>
    loggedCauses.some((other) => other.id === id && (id !== "files" || other.title === title));
  const logged = fullSummary.causes.filter(isLogged);
  const progress = testCase.report?.progress;
  // Every row drops the guesses that the log drops, but states only its own progress.
  const located = { ...withProgress({ ...fullSummary, causes: logged }, lead.progress), progress };
  const advice = adviseCase(testCase, located, answer);
  const summary = hasCaseCause ? withoutWeakerLeads(located, advice) : located;
  const isRuledOut =
    hasPart(layout, "observation") && !hasCaseCause && !hasOneCause(exam.conclusion);
  const reproduces = (cause: Cause) => isReproducing(cause) && cause.findings.length > 0;
  // Classify by the guesses too, so that open code scanning alerts keep their rule ids.
  const classifying = listCausesAndGuesses(fullSummary).filter(isLogged).filter(reproduces);
  const isFailing = isBad(testCase.outcome);
  return {
    ...testCase,
    summary,
    detailedSummary: isRuledOut ? located : withProgress(fullSummary, progress),
    advice,
    isSubmission: isSingleReport(exam),
    isFromCurlJob: exam.is_curl_job === true,
    isFailing,
    verdict: isDigestsFailure(testCase) ? "listing" : (testCase.report?.verdict ?? null),
    reason: caseSummary({ ...testCase, summary }),
    cause: causesInBrief(summary.causes.filter(reproduces)),
    divergence: shownDivergence(testCase.report),
    rerun: formatCaseCommand(testCase),
    failureClass: isFailing ? classifyFailure(exam, testCase, classifying) : null,
  };
}
