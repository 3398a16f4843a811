import type { Run, Scenario } from "../../src/labs/lab.ts";

/** Wraps a scenario. `held` returns the number of its runs that haven't been released. */
export function trackRuns(scenario: Scenario): { scenario: Scenario; held: () => number } {
  let held = 0;
  const start: Scenario["start"] = (options) => {
    const run: Run = scenario.start(options);
    const release = run.release?.bind(run);
    held++;
    run.release = () => {
      held--;
      release?.();
    };
    return run;
  };
  return { scenario: { ...scenario, start }, held: () => held };
}
