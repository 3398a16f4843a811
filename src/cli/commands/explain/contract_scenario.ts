import { instantiateScenario, listedScenarios } from "../../../labs/define.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { UsageError } from "../../arguments/usage.ts";

/** Picks the scenario for contract checks: the lab's first with at least one step. */
export function contractScenario(lab: Lab): Scenario {
  const all = listedScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  const scenario = all.find(({ steps }) => steps > 0);
  if (scenario === undefined)
    throw new UsageError(`${lab.id} has no scenario to run the program on`);
  return scenario;
}
