import type { ContractCheck } from "../../../exam/executions/contract.ts";
import { OutputCollector } from "../../../exam/executions/execution_plan.ts";
import type { CaseOutputs } from "../../../exam/executions/outputs.ts";
import type { CaseVerdict } from "../../../exam/verdict/decide_case.ts";
import { decideCase } from "../../../exam/verdict/decide_case.ts";
import { decideSuite } from "../../../exam/verdict/decide_suite.ts";
import { instantiateScenario } from "../../../labs/define.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { leftOutFlagOf } from "../../../labs/scenario_flags.ts";
import { collectScenario } from "../../program/collect_scenario.ts";
import type { TimedProgram } from "../../program/program.ts";
import { findUninitialisedMemoryIn } from "../../program/uninitialised_memory.ts";
import { inParallel } from "../../system/in_parallel.ts";
import type { ExamSchedule } from "../examine.ts";

/**
 * Checks the contract on many scenarios, since a dump may be corrupt only if it has a certain byte.
 */

/** A check that fails in some scenario. It replaces the check with the same id. */
type FailedCheck = Omit<ContractCheck, "promise">;

export function contractScenarios(lab: Lab): Scenario[] {
  const largest = lab.suites.reduce((a, b) => (b.scenarios.length > a.scenarios.length ? b : a));
  return largest.scenarios.map((listed) => instantiateScenario(lab, listed));
}

/**
 * Checks the first scenario that violates the contract or fails to run; null if there is none.
 * Rejected scenarios don't count if their flags may be optional.
 */
export async function findBadScenario(
  timed: TimedProgram,
  scenarios: readonly Scenario[],
  { jobs, interruption }: ExamSchedule,
): Promise<FailedCheck | null> {
  let hasFailed = false;
  const collector = new OutputCollector(timed);
  const allowed = scenarios.filter(
    (candidate) => leftOutFlagOf(candidate, timed.without) === undefined,
  );
  const collected = await inParallel(allowed, jobs, async (scenario) => {
    if (hasFailed || interruption?.isOver) return [];
    const { outputs } = await collectScenario(timed, scenario, { collector });
    hasFailed ||= isFault(decideCase(outputs), outputs);
    return { scenario, outputs };
  });
  const ran = collected.flat();
  const { verdicts } = decideSuite(ran.map(({ outputs }) => outputs));
  const at = verdicts.findIndex((verdict, i) => isFault(verdict, ran[i]?.outputs));
  const [scenario, verdict] = [ran[at]?.scenario, verdicts[at]];
  if (scenario === undefined || verdict === undefined || interruption?.isOver) return null;
  const uninitialised = await findUninitialisedMemoryIn(timed, scenario);
  if (uninitialised === null) return checkOf(verdict, `${timed.program} ${scenario.flags}`);
  const { message, command } = uninitialised;
  return { id: "deterministic", outcome: "broken", message, command };
}

function isFault({ outcome, trouble, shownBy }: CaseVerdict, outputs?: CaseOutputs): boolean {
  const isRefused =
    shownBy === "hash" && trouble?.kind === "refused" && outputs?.flags?.length !== 0;
  return outcome !== "passed" && !isRefused;
}

function checkOf({ shownBy, trouble, note }: CaseVerdict, command: string): FailedCheck {
  const id = shownBy ?? "hash";
  return {
    id,
    // Malformed or inconsistent output violates the contract. Other failures are inconclusive.
    outcome: trouble === null || trouble.kind === "bad-output" ? "broken" : "trouble",
    message: trouble?.message ?? note,
    command: id === "hash" ? command : `${command} --${id}`,
  };
}

/** Overrides a passed or absent check if the bad scenario fails it. */
export function withBadScenario(
  checks: readonly ContractCheck[],
  bad: FailedCheck | null,
): ContractCheck[] {
  return checks.map((check) =>
    check.id === bad?.id && (check.outcome === "kept" || check.outcome === "absent")
      ? { ...check, ...bad }
      : check,
  );
}
