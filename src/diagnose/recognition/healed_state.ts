import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { tryScenario } from "../../labs/define.ts";
import { simulateInSlices } from "../../labs/expected.ts";
import type { Lab } from "../../labs/lab.ts";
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
  if (lab.catch_up === undefined || sha256 === scenario.sha256) return null;
  const { stop } = lab.catch_up.parameters;
  for (const value of lab.parameters[stop]?.type.values ?? []) {
    const stopped = tryScenario(lab, new Map(Object.entries(scenario.parameters)).set(stop, value));
    if (stopped === null) continue;
    const dump = await runInSlices(simulateInSlices(stopped), runContext);
    if ((await sha256Hex(dump)) === sha256) {
      return { procedure: lab.catch_up.procedure, parameters: { [stop]: value } };
    }
  }
  return null;
}
