import type { Diagnosis } from "../../../diagnose/findings.ts";
import { courseMarksOf, extentOf } from "../../../diagnose/program/evidence.ts";
import { EXPLANATION } from "../../../exam/answer/exam_commands.ts";
import { summarizeCaseOutcomes } from "../../../exam/cause/case_findings.ts";
import {
  chooseCause,
  collectEvidence,
  type Divergences,
  type ScenarioOutcome,
} from "../../../exam/cause/choose_cause.ts";
import { concludedCases } from "../../../exam/cause/conclusion.ts";
import type { Conclusion, Exam } from "../../../exam/exam.ts";
import type { ContractCheck } from "../../../exam/executions/contract.ts";
import { explainResponse } from "../../../exam/explain/explain_document.ts";
import {
  describeCauses,
  type FirstWrongStep,
  requestMissingScenarios,
} from "../../../exam/explain/find_explanation.ts";
import { knownCapabilities, summarizeTally } from "../../../exam/verdict/decide_suite.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import type { CourseMarks } from "../../../labs/parts/course.ts";
import type { RunDivergence } from "../../../report/divergence_schema.ts";
import { applyCause, createDriver, listOutcomes } from "../../examiner/simulated/exam_cause.ts";
import { oracleVersions } from "../../examiner/simulated/examine_scenario.ts";
import type { ExplainInput } from "./explain_input.ts";
import { type ExaminedProgram, hasNoFinding } from "./find_failures.ts";
import { LongerSearch } from "./longer_search.ts";
import { findSmallestFailure } from "./smallest_failure.ts";
import { findWrongEvents } from "./wrong_events.ts";

/** Finds the cause as any exam does, but adds the longer search. */
export async function diagnoseProgram(
  input: ExplainInput,
  { results, tally, auto, large_run }: ExaminedProgram,
  checks: readonly ContractCheck[],
) {
  const { lab, examConfig, log } = input;
  const capabilities = knownCapabilities(tally);
  const cases = results.map(({ result }) => result);
  const outcomes = listOutcomes(results);
  const patterns = summarizeCaseOutcomes(lab, results, tally.probeResults);
  const search = new LongerSearch(input, capabilities);
  const startProof = () => search.startBudget();
  const driver = createDriver({ ...input, capabilities, startProof }, results);
  let divergences: Promise<Divergences> | undefined;
  const findDivergences = () => (divergences ??= driver.findDivergences());
  const varying = checks.find(({ id, outcome }) => id === "deterministic" && outcome === "broken");
  const differingRuns = varying && { message: varying.message ?? "", command: varying.command };
  const hasPassed = !varying && hasNoFinding(results);
  if (!hasPassed) log("diagnosis", "looking for the cause");
  const cause = await chooseCause(lab, outcomes, {
    ...driver,
    findDivergences,
    findDifferingRuns: async () => differingRuns ?? driver.findDifferingRuns(),
    searchLonger: (evidence) => search.run(evidence),
  });

  // The report lists the divergences even if choosing the cause didn't need them.
  const located = hasPassed
    ? await findWrongEvents(input, results, capabilities)
    : (await findDivergences()).divergences;
  const faults = cause.divergence?.is_foundation
    ? [cause.divergence]
    : located.filter(({ shorter_runs }) => !(shorter_runs && cause.differing_runs));
  const smallest = cause.differing_runs ? null : await findSmallestFailure(input, results);
  const isHealTested = patterns.untested_heal === undefined;
  const fields = await applyCause({ ...input, isHealTested }, results, cause);
  const versions = await oracleVersions(cases, lab);
  const explanation = await buildExplanation(input, outcomes, search, {
    diagnosis: cause.diagnosis ?? null,
    first_wrong: smallest?.firstWrong ?? null,
  });
  const facts = { ...input.invocation, program: examConfig.program, lab: lab.id, versions };
  const exam: Exam = buildExam(
    { ...facts, suite: EXPLANATION },
    concludedCases(cases, fields.conclusion ?? null),
    [],
    {
      ...summarizeTally(tally, large_run),
      ...patterns,
      ...fields,
      ...(auto && { auto }),
      ...(hasPassed &&
        faults[0] && { conclusion: concludeFromEvent(faults[0], explanation.course) }),
    },
  );
  const answer = explainResponse(explanation, versions, input.origin, patterns);
  return { exam, answer, faults, smallest: smallest?.commands ?? null, search };
}

/** The conclusion on a program that passes every case, but prints a wrong event. */
function concludeFromEvent(first_fault: RunDivergence, course: CourseMarks): Conclusion {
  return { failures: 0, ...course, diagnosis: null, explained_by: [], in_common: [], first_fault };
}

/** Formats the chosen cause like a response of the HTTP `explain` route, for the JSON report. */
async function buildExplanation(
  { lab, interruption }: ExplainInput,
  outcomes: readonly ScenarioOutcome[],
  { latest }: LongerSearch,
  chosen: { diagnosis: Diagnosis | null; first_wrong: FirstWrongStep | null },
) {
  const evidence = collectEvidence(lab, outcomes);
  const support = chosen.diagnosis?.findings[0]?.support;
  const seen =
    latest?.extent ?? (support?.kind === "evidence" ? support.extent : extentOf(evidence));
  // Count scenarios with a correct dump but a wrong hash as wrong, though they aren't evidence.
  const misprinted = outcomes.filter(({ result }) => result.trouble && result.dump_fault).length;
  const extent = {
    ...seen,
    scenarios: seen.scenarios + misprinted,
    wrong_scenarios: seen.wrong_scenarios + misprinted,
  };
  const causes = { ...chosen, several: latest?.several ?? null };
  const isUndiagnosed = interruption.isOver && chosen.diagnosis === null;
  return {
    lab,
    extent,
    course: courseMarksOf(evidence),
    ...causes,
    named: await describeCauses(lab, causes),
    next: isUndiagnosed ? requestMissingScenarios(lab, []) : (latest?.next ?? null),
  };
}
