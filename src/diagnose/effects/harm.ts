import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { instantiateScenario, listedScenarios } from "../../labs/define.ts";
import { withRun, workOf } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { isKnownToPass } from "../../labs/parts/suite.ts";
import { findDumpViolations } from "../check/violations.ts";
import { changedScenarios } from "./changed_scenario.ts";

/** Where a buggy run first violates an invariant. */
export interface Harm {
  /**
   * The scenario's id (null outside the suites), its parameters, and whether it is the requested
   * scenario.
   */
  readonly scenario: string | null;
  readonly query: Scenario["query"];
  readonly isHere: boolean;
  readonly step: number;
  /** Whether only the final dump was checked, so the violation may have begun before `step`. */
  readonly isFinal?: true;
  /** The invariant's id, and a clause that describes the violation. */
  readonly invariant: string;
  readonly how: string;
}

type InvariantViolation = Pick<Harm, "step" | "isFinal" | "invariant" | "how">;

/** Checking the invariants of a step takes as long as handling this many messages. */
const UNITS_PER_CHECK = 20;

/**
 * Finds an invariant that a bug violates: in the given scenario, then in others if the bug is known
 * to be unsafe. `bug` is a name for {@link changedScenarios}. Returns null if none is found within
 * LIMITS.changed_work.
 */
export async function harmOfBug(
  baseScenario: Scenario,
  bug: string,
  runContext?: RunContext,
): Promise<Harm | null> {
  const budget = { work: LIMITS.changed_work };
  for (const scenario of [baseScenario, ...harmfulScenarios(baseScenario.lab, bug)]) {
    if (budget.work < 0) break;
    const [{ simulated }] = await changedScenarios(scenario, bug);
    const violation = await runInSlices(findFirstViolation(simulated, budget), runContext);
    if (violation === null) continue;
    const { listed, query } = scenario;
    return { scenario: listed?.id ?? null, query, isHere: scenario === baseScenario, ...violation };
  }
  return null;
}

function findFirstViolation(
  scenario: Scenario,
  budget: { work: number },
): Work<InvariantViolation | null> {
  return withRun(scenario, function* (run) {
    const counter = new YieldCounter();
    while (run.step_index < run.steps) {
      const [step, spent] = [run.step_index, workOf(run)];
      run.step();
      const [violation] = run.violations();
      if (violation) return { step, invariant: violation[0], how: violation[1] };
      const units = workOf(run) - spent + UNITS_PER_CHECK;
      budget.work -= units;
      if (budget.work < 0) return null;
      if (counter.shouldYieldAfter(units)) yield;
    }
    // Check the final dump too: some invariants apply only to dumps, and mutants check none.
    const [broken] = findDumpViolations(scenario.lab, run.dump());
    if (broken === undefined) return null;
    const [how = ""] = broken.details;
    return { step: run.steps - 1, isFinal: true, invariant: broken.invariant, how };
  });
}

/** The scenarios in which an unsafe bug may break an invariant. */
function harmfulScenarios(lab: Lab, name: string): Scenario[] {
  const bug = lab.bugs.find(({ id, unsafe }) => unsafe && id === name.replace(/:\d+$/, ""));
  if (bug === undefined) return [];
  if (bug.unsafe_in) return [lab.scenario(new Map(new URLSearchParams(bug.unsafe_in)))];
  return listedScenarios(lab)
    .filter(({ id }) => !isKnownToPass(lab.suites, id, { bug: bug.id, variant: 0 }))
    .map((listed) => instantiateScenario(lab, listed));
}
