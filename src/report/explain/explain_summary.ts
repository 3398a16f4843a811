import { plural } from "../../base/text/plural.ts";
import { withoutFullStop } from "../../base/text/sentences.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Lab } from "../../labs/lab.ts";
import { ruleOfSection } from "../../labs/parts/rule_id.ts";
import { hasInexcusableFinding, type LeadFacts } from "../answer/leads.ts";
import { findWrongDigest } from "../answer/pattern.ts";
import { type Cause, fromOneScenario } from "../cause.ts";
import type { CourseFacts } from "../course/course_verdict.ts";
import { EMPTY_SUMMARY, type ReportSummary } from "../report_summary.ts";
import type { ExplainedChange, ExplainReport, ExplainResponse } from "./explain_schema.ts";

/** Summarizes the result of `explain`. `report` is null for the API, which doesn't run the program. */
export function summarizeExplanation(
  response: ExplainResponse,
  report: ExplainReport | null,
): ReportSummary {
  const { status, explanations, explanations_total, closest, seen: observed } = response;
  const isOnly = explanations_total === 1;
  const evidence = `This reproduces everything your program printed in ${plural(observed.scenarios, "scenario")}`;
  const fitting = explanations.map(({ certainty, changes, departure, harm }) => ({
    ...causeOfSet(changes),
    ...{ certainty, isOnly, evidence, departure, harm },
  }));
  const causes = observed.scenarios === 1 ? fromOneScenario(fitting, report?.dump) : fitting;
  const partial = closest && {
    ...causeOfSet(closest.changes),
    certainty: "consistent" as const,
    isOnly: false,
    evidence: withoutFullStop(closest.sentence),
  };
  return {
    ...EMPTY_SUMMARY,
    divergence: report?.faults[0] ?? null,
    rule: report?.rule ?? null,
    causes: causes.length === 0 && partial !== null ? [partial] : causes,
    searchTarget: status === "unexplained" ? "what your program printed" : null,
  };
}

/** Collects the facts of `explain` that the table in answer/leads.ts needs. */
export function collectLeadFacts(report: ExplainReport): LeadFacts {
  const { answer, faults, differing_runs, ignored_flags } = report;
  return {
    isNondeterministic: differing_runs !== null,
    ignoresFlags: ignored_flags !== undefined,
    summary: answer === null ? EMPTY_SUMMARY : summarizeExplanation(answer, report),
    patterns: { hash: findWrongDigest(faults[0]) },
    hasOneCause: answer?.explanations[0]?.changes[0]?.bug != null,
    isBelowProtocol: faults[0]?.is_foundation,
  };
}

/** Collects the facts of `explain` that the rule in course/course_verdict.ts needs. */
export function collectExplainFacts(
  lab: Lab,
  { beyond_course, first_wrong: first, seen: observed }: ExplainResponse,
  report: ExplainReport | null,
): CourseFacts {
  const divergences = report?.faults ?? [];
  if (first === null && divergences.length === 0) return {};
  const isAfterHeal =
    first?.step != null && healBefore({ ...first, lab, after: first.step }) !== null;
  return {
    beyond_course: isAfterHeal ? undefined : beyond_course,
    reports: [report?.dump],
    divergences,
    failures: observed.wrong_scenarios,
    hasCrashed: report?.crash != null,
    hasOtherHash: report?.contract.broken.some(({ id }) => id === "dump") === true,
    hasInexcusableFinding: report !== null && hasInexcusableFinding(collectLeadFacts(report)),
  };
}

/** Merges mutations that explain a program only together into one cause. It is a known bug if all of them are. */
function causeOfSet(
  changes: readonly ExplainedChange[],
): Omit<Cause, "certainty" | "isOnly" | "evidence"> {
  const bugs = changes.map(({ bug }) => bug);
  const differences = changes.map(({ difference }) => difference);
  const title = changes.map((change) => withoutFullStop(change.title)).join(" + ");
  const explanation = changes.map((change) => change.explanation).join(" Also: ");
  const isOfLayout = changes.every(({ changes: [first] }) => first?.of === "layout");
  return {
    id: changes.map(({ bug, changes: [first] }) => bug ?? first?.id).join("+"),
    bug: bugs.includes(null) ? null : bugs.join(" with "),
    rule: bugs[0] === null ? ruleOfSection(changes[0]?.section ?? "") : null,
    kind: isOfLayout ? "encoding" : "protocol",
    difference: differences.includes(undefined)
      ? undefined
      : differences.includes("open")
        ? "open"
        : "taught",
    title,
    explanation: withoutFullStop(explanation) === title ? null : explanation,
    fix: changes.map(({ fix }) => fix).join(" Also: "),
    findings: [],
  };
}
