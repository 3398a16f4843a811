import {
  initialCapabilities,
  missingFlags,
  withFlagResult,
} from "../../engine/verdict/capabilities.ts";
import { findIgnoredFlags } from "../../engine/verdict/ignored_flags.ts";
import { SCHEMA_VERSION } from "../../labs/version.ts";
import type { ContractCheck } from "../../report/contract.ts";
import { summarizeDumpCause } from "../../report/exam/advice.ts";
import type { ExplainReport } from "../../report/explain/explain_schema.ts";
import { isCrash, summariseCrashes } from "../exam/crashes.ts";
import { findEarlyDivergence } from "../exam/early_divergence.ts";
import { type ExamConfig, formatScenarioCommand } from "../exam/examine_scenario.ts";
import { runContractChecks } from "../program/contract_checks.ts";
import { contractScenarios, findBadScenario, withBadScenario } from "../program/contract_suite.ts";
import { ProgramObserver } from "../program/program_observer.ts";
import { logProgress } from "../progress.ts";
import { brokenRuleOf, findFirstWrongEvent, quotedSections } from "../quoted_rules.ts";
import { CauseSearch } from "./cause_search.ts";
import { contractScenario } from "./contract_scenario.ts";
import { diagnoseDump } from "./dump_diagnosis.ts";
import { ExplainBudget } from "./explain_budget.ts";
import type { ExplainInput } from "./explain_input.ts";
import { listedHashes } from "./observed_runs.ts";
import { EMPTY_REPORT, reportNondeterminism } from "./reports_without_cause.ts";

/** Runs `assay explain`: checks the contract, runs the program, and looks for the cause. */
export async function explainProgram(input: ExplainInput): Promise<ExplainReport> {
  const { lab, examConfig, interruption } = input;
  const { program, without } = examConfig;
  const budget = new ExplainBudget(input);
  const newObserver = (): ProgramObserver =>
    new ProgramObserver(examConfig, initialCapabilities(examConfig), () => budget.isOver);
  const first = newObserver();
  logProgress("explain", "looks for the first wrong scenario");
  const lines = await findEarlyDivergence(input, first);
  if (lines.length > 0)
    logProgress("explain", ["found what goes wrong first:", ...lines].join("\n"));
  // After a run failure, a new observer runs all scenarios again in their usual order.
  const observer = first.trouble.length === 0 ? first : newObserver();
  logProgress("explain", `checks the contract of ${lab.program}`);
  const checks = await runContractChecks(examConfig, contractScenario(lab));
  const hash = checks.find(({ id }) => id === "hash");
  for (const { id, outcome } of checks) {
    if (outcome === "absent")
      observer.capabilities = withFlagResult(observer.capabilities, id, true);
  }
  const facts = {
    schema_version: SCHEMA_VERSION,
    program,
    contract: summariseContract(checks),
    lacks: missingFlags(observer.capabilities, without).lacks,
  } as const;
  if (hash?.outcome !== "kept") {
    const isRunFailure = hash?.outcome === "trouble" && !interruption.isOver;
    const trouble = isRunFailure ? [{ command: hash.command, message: hash.message ?? "" }] : [];
    return { ...facts, is_ended: interruption.isOver, trouble, ...EMPTY_REPORT };
  }
  const random = checks.find(({ id, outcome }) => id === "deterministic" && outcome === "broken");
  if (random !== undefined) {
    const differing_runs = { message: random.message ?? "", command: random.command };
    return { ...facts, ...(await reportNondeterminism(input, observer)), differing_runs };
  }
  const search = new CauseSearch(input, budget, observer);
  const answer = await search.run();
  // The search has only seen hashes and digests. A pass needs every output.
  const isPassSoFar = answer.status === "right" && observer.trouble.length === 0;
  const scenarios = contractScenarios(lab).concat(search.failedLargeRun ?? []);
  const bad = isPassSoFar ? await findBadScenario(examConfig, scenarios, input) : null;
  const differing_runs = bad?.uninitialised ?? search.differing_runs;
  if (differing_runs !== null) {
    return { ...facts, ...(await reportNondeterminism(input, observer)), differing_runs };
  }
  // For a program that passes all suites the result is complete, even if time ran out for random scenarios.
  const is_ended = interruption.isOver || (answer.status !== "right" && budget.isOver);
  const { smallest } = search;
  const faults = search.divergences;
  const first_event = findFirstWrongEvent(faults);
  const rules = quotedSections(faults, answer);
  const trouble = observer.trouble.map(({ flags, trouble: { message } }) => ({
    command: `${program} ${flags}`,
    message,
  }));
  if (bad?.check.outcome === "trouble")
    trouble.push({ command: bad.check.command, message: bad.check.message ?? "" });
  if (search.failedLargeRun && isPassSoFar && bad === null && !interruption.isOver) {
    const message = "the large run didn't pass at first, and running it again didn't show why";
    trouble.push({ command: formatScenarioCommand(program, search.failedLargeRun), message });
  }
  const contract = summariseContract(withBadScenario(checks, bad));
  const hasOtherHash = contract.broken.some(({ id }) => id === "dump");
  const isUnexplained = answer.explanations.length === 0 && !faults[0]?.is_foundation;
  const dumpFindings = isUnexplained ? await diagnoseDump(input, observer, bad?.scenario) : {};
  return {
    ...facts,
    contract,
    ...missingFlags(observer.capabilities, without),
    ...(await findIgnoredFlags(lab, listedHashes(observer))),
    ...((hasOtherHash || summarizeDumpCause(dumpFindings.dump) !== null) && dumpFindings),
    is_ended,
    spent_budget: is_ended && !interruption.isOver ? input.seconds : null,
    trouble,
    differing_runs,
    crash: await reportCrashes(examConfig, budget, observer),
    beyond_suites: search.extraScenarioCount ?? 0,
    unweighed: search.unweighed,
    faults,
    rules,
    smallest,
    first_event,
    has_other_events: answer.closest?.has_other_events ?? false,
    rule: brokenRuleOf(lab, faults, answer),
    answer,
  };
}

/** Describes the program's crashes, if any, with the smallest command that shows one. */
async function reportCrashes(
  examConfig: ExamConfig,
  budget: ExplainBudget,
  observer: ProgramObserver,
): Promise<ExplainReport["crash"]> {
  if (!observer.trouble.some(isCrash)) return null;
  logProgress("explain", "looks for the smallest scenario in which the program crashes");
  return summariseCrashes(examConfig, observer, budget.startExtraTime());
}

function summariseContract(checks: readonly ContractCheck[]): ExplainReport["contract"] {
  return {
    kept: checks.filter(({ outcome }) => outcome === "kept").length,
    broken: checks
      .filter(({ outcome }) => outcome === "broken")
      .map(({ id, message, command }) => ({ id, message: message ?? "", command })),
  };
}
