import { areEqual } from "../../base/bytes.ts";
import { runScenarioSync } from "../expected.ts";
import type { Run, Scenario } from "../lab.ts";

/**
 * Lists the scenarios whose dumps after `step` make up that step's digest, starting with `scenario`
 * itself. In most labs there are no others.
 */
export function dumpsOfDigest(scenario: Scenario, step: number): readonly Scenario[] {
  const runTo = (target: Scenario): Run => runScenarioSync({ ...target, after: step });
  const run = runTo(scenario);
  if (run.digestParts().length === 1) return [scenario];
  const input = run.digestInput();
  const dumps = new Map([[JSON.stringify(scenario.parameters), scenario]]);
  for (const { scenario: relative } of scenario.relatives()) {
    if (relative.steps !== scenario.steps) continue;
    if (!areEqual(runTo(relative).digestInput(), input)) continue;
    const key = JSON.stringify(relative.parameters);
    if (!dumps.has(key)) dumps.set(key, relative);
  }
  return [...dumps.values()];
}
