import { isReproducing } from "../../diagnose/findings.ts";
import { causesInBrief } from "../blocks.ts";
import type { Cause } from "../cause.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import type { Case } from "../exam/exam.ts";
import { isSingleReport } from "../exam/exam_of.ts";
import {
  caseSummary,
  isBad,
  isDigestsFailure,
  type SummarizedCase,
  shownCommand,
  summaryOf,
} from "../exam/summary.ts";
import type { Answer, CaseRow } from "./answer.ts";
import { classifyFailure } from "./failure_class.ts";
import { hasPart } from "./leads.ts";

/** Chooses what formats say about each case. Outside the details, a case names only causes that the short log names. */

type Findings = Omit<Answer, "rows">;

export function chooseRows(answer: Findings): CaseRow[] {
  const { cases, random, lab, program } = answer.exam;
  // Random runs that agree leave no case, and some CI systems reject a report without a test.
  const all = random && answer.status === "passed" ? [passedCase(`${lab}/random`, program)] : cases;
  const named = namedCauses(answer);
  return all.map((one) => rowOf(one, named, answer));
}

function passedCase(name: string, command: string): Case {
  const nothing = { report: null, trouble: null, note: null, seconds: null };
  return { name, outcome: "passed", command, ...nothing };
}

/** The lead's causes, and those of a report that the log prints whole. */
function namedCauses({ exam, lead, failure, hasOwnCause }: Findings): Cause[] {
  const isWhole = isSingleReport(exam) || (failure?.report?.files !== undefined && hasOwnCause);
  return [...lead.causes, ...(failure && isWhole ? summaryOf(failure).causes : [])];
}

function rowOf(one: SummarizedCase, named: readonly Cause[], answer: Findings): CaseRow {
  const { exam, layout, hasOwnCause, leadKind } = answer;
  const own = summaryOf(one);
  // Causes that are seen in a user's files share one id.
  const isNamed = ({ id, title }: Cause) =>
    named.some((other) => other.id === id && (id !== "files" || other.title === title));
  const summary = { ...own, causes: own.causes.filter(isNamed) };
  const isRuledOut =
    hasPart(layout, "observation") && !hasOwnCause && !hasOneCause(exam.conclusion);
  const reproducing = summary.causes.filter(
    (cause) => isReproducing(cause) && cause.findings.length > 0,
  );
  const isFailing = isBad(one.outcome);
  return {
    ...one,
    summary,
    detailedSummary: isRuledOut ? summary : own,
    isBesideLead: leadKind !== null && one.report?.files === undefined && !isSingleReport(exam),
    isSubmission: isSingleReport(exam),
    isFailing,
    verdict: isDigestsFailure(one) ? "listing" : (one.report?.verdict ?? null),
    reason: caseSummary({ ...one, summary }),
    cause: causesInBrief(reproducing),
    rerun: shownCommand(one),
    failureClass: isFailing ? classifyFailure(exam, one, reproducing) : null,
  };
}
