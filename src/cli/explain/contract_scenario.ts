import { listedScenarios, scenarioOfSuite } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { UsageError } from "../usage.ts";

/** The scenario for checking the contract: the lab's first with a step. */
export function contractScenario(lab: Lab): Scenario {
  const all = listedScenarios(lab).map((one) => scenarioOfSuite(lab, one));
  const found = all.find(({ steps }) => steps > 0);
  if (found === undefined) throw new UsageError(`${lab.id} has no scenario to run the program on`);
  return found;
}
