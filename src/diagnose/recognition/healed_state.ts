import { areEqual } from "../../base/bytes.ts";
import { type RunContext, runInSlices, workBudgetOf } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { tryScenario } from "../../labs/define.ts";
import { simulate, simulateInSlices } from "../../labs/expected.ts";
import { healBefore } from "../../labs/healed.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";

/** A scenario's state when its followers have just caught up, and all replicas are equal. */
export interface HealedState {
  /** The procedure that has just returned, such as `heal()`. */
  readonly procedure: string;
  /** The parameters to add to the scenario to select this state. */
  readonly parameters: Readonly<Record<string, string>>;
}

/** Returns the scenario's {@link HealedState} if it has this hash and the final state doesn't. */
export async function matchHealedState(
  lab: Lab,
  scenario: SuiteScenario,
  sha256: string,
  runContext?: RunContext,
): Promise<HealedState | null> {
  if (sha256 === scenario.sha256) return null;
  const match = await matchStoppedRun(lab, Object.entries(scenario.parameters), sha256, runContext);
  return match?.state ?? null;
}

/** With only one step after the heal, a loop that ends one step early writes the same dump. */
const MIN_STEPS_AFTER_HEAL = 2;

/** Returns the correct dump at the heal, if it has this wrong hash and the run should go on. */
export async function findDumpStuckAtHeal(
  scenario: Scenario,
  sha256: string,
  runContext: RunContext | undefined,
): Promise<Uint8Array | null> {
  const { lab, query, steps, after } = scenario;
  const heal = healBefore(scenario);
  if (heal === null || heal.step > workBudgetOf(runContext)) return null;
  if ((after === null ? steps : after + 1) - heal.step < MIN_STEPS_AFTER_HEAL) return null;
  const match = await matchStoppedRun(lab, query, sha256, runContext);
  // A program that never commits anything also has the initial state, whatever its heal does.
  return match && !areEqual(match.dump, simulate({ ...scenario, after: -1 })) ? match.dump : null;
}

async function matchStoppedRun(
  lab: Lab,
  query: Scenario["query"],
  sha256: string,
  runContext: RunContext | undefined,
): Promise<{ state: HealedState; dump: Uint8Array } | null> {
  if (lab.catch_up === undefined) return null;
  const { stop } = lab.catch_up.parameters;
  for (const value of lab.parameters[stop]?.type.values ?? []) {
    const stopped = tryScenario(lab, new Map(query).set(stop, value));
    if (stopped === null) continue;
    const dump = await runInSlices(simulateInSlices(stopped), runContext);
    if ((await sha256Hex(dump)) === sha256) {
      return { state: { procedure: lab.catch_up.procedure, parameters: { [stop]: value } }, dump };
    }
  }
  return null;
}
