import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { tryScenario } from "../../labs/define.ts";
import { simulateInSlices } from "../../labs/expected.ts";
import type { Lab } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";

/** A scenario's state when its followers have just caught up. All replicas have the same dump then. */
export interface HealedState {
  /** The procedure that has just returned, such as `heal()`. */
  readonly procedure: string;
  /** The parameters that select this state, beside the scenario's name. */
  readonly parameters: Readonly<Record<string, string>>;
}

/** Null unless `sha256` is the hash of the scenario's {@link HealedState}, and not that of its final state. */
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
