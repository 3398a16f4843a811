import type { Scenario } from "../lab.ts";

/**
 * Finds which node would receive a client request over a run. The recipient becomes `values[i]`
 * after step `steps[i]`. Step -1 is the initial state, and node -1 means no recipient.
 */
export function recipientsIn(scenario: Scenario): { steps: number[]; values: number[] } {
  const [steps, values] = [[-1], [-1]];
  const run = scenario.start();
  while (run.recipient !== undefined && run.step_index < run.steps) {
    run.step();
    const node = run.recipient() ?? -1;
    if (node === values.at(-1)) continue;
    steps.push(run.step_index - 1);
    values.push(node);
  }
  run.release?.();
  return { steps, values };
}
