import { withoutFullStop } from "../../base/text/sentences.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Lab } from "../../labs/lab.ts";
import { ruleOfSection } from "../../labs/parts/rule_id.ts";
import { type Cause, fromOneScenario } from "../../report/cause.ts";
import { type CourseFacts, withCourseVerdict } from "../../report/course/may_follow_course.ts";
import { joinCauseTexts } from "../../report/diagnosis/diagnosis_messages.ts";
import { EMPTY_SUMMARY, type ReportSummary } from "../../report/report_summary.ts";
import type { ExplainedChange, ExplainResponse } from "../explain_schema.ts";

export function summarizeExplanation(lab: Lab, response: ExplainResponse): ReportSummary {
  const { status, explanations, explanations_total, closest, seen: observed } = response;
  const isOnly = explanations_total === 1;
  // The headline gives the evidence: it says which scenarios the causes explain.
  const fitting = explanations.map(({ certainty, changes, departure, harm }) => ({
    ...causeOfSet(changes),
    ...{ certainty, isOnly, evidence: null, departure, harm },
  }));
  const causes = observed.scenarios === 1 ? fromOneScenario(fitting) : fitting;
  const partial = closest && {
    ...causeOfSet(closest.changes),
    certainty: "consistent" as const,
    isOnly: false,
    evidence: withoutFullStop(closest.sentence),
  };
  const summary = {
    ...EMPTY_SUMMARY,
    causes: causes.length === 0 && partial !== null ? [partial] : causes,
    searchTarget: status === "unexplained" ? "what your program printed" : null,
  };
  return withCourseVerdict(summary, collectResponseFacts(lab, response));
}

function collectResponseFacts(
  lab: Lab,
  { beyond_course, first_wrong: first, seen }: ExplainResponse,
): CourseFacts {
  if (first === null) return {};
  const isAfterHeal =
    first.step !== null && healBefore({ ...first, lab, after: first.step }) !== null;
  return { beyond_course: isAfterHeal ? undefined : beyond_course, failures: seen.wrong_scenarios };
}

/**
 * Merges changes that only explain a program together into one cause. The cause counts as a known
 * bug if every change is one.
 */
function causeOfSet(
  changes: readonly ExplainedChange[],
): Omit<Cause, "certainty" | "isOnly" | "evidence"> {
  const bugs = changes.map(({ bug }) => bug);
  const { explanation, ...text } = joinCauseTexts(
    changes.map((change) => ({
      ...change,
      kind: change.changes[0]?.of === "layout" ? "encoding" : "protocol",
    })),
  );
  return {
    id: changes.map(({ bug, changes: [first] }) => bug ?? first?.id).join("+"),
    bug: bugs.includes(null) ? null : bugs.join(" with "),
    rule: bugs[0] === null ? ruleOfSection(changes[0]?.section ?? "") : null,
    ...text,
    explanation: withoutFullStop(explanation) === text.title ? null : explanation,
    findings: [],
  };
}
