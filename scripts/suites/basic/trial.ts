import {
  HIGH_BUDGET_FACTOR,
  isEncodingChange,
  type MutationRuns,
  scaledLimits,
} from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { runScenarioSync, workOf } from "../../../src/labs/expected.ts";
import type { Run, Scenario } from "../../../src/labs/lab.ts";
import { isRunAborted } from "../../../src/labs/mutations/run.ts";
import type { Target } from "./targets.ts";

/** Runs wrong programs in one scenario, and compares only their final dumps. */
export class Trial {
  readonly scenario: Scenario;
  private readonly runs: MutationRuns;
  private readonly correct: Run;
  private readonly dump: Uint8Array;
  private readonly results = new Map<Target, boolean>();

  constructor(runs: MutationRuns, scenario: Scenario) {
    this.runs = runs;
    this.scenario = scenario;
    this.correct = runScenarioSync(scenario);
    this.dump = this.correct.dump();
  }

  reaches({ change }: Target): boolean {
    return this.runs.isReached(change, this.scenario);
  }

  catches(target: Target): boolean {
    const isCaught = this.results.get(target) ?? (this.reaches(target) && this.fails([target]));
    this.results.set(target, isCaught);
    return isCaught;
  }

  /**
   * Whether a program with all these changes gives a wrong final dump, crashes, or exceeds the work
   * limit.
   */
  fails(targets: readonly Target[]): boolean {
    try {
      return Buffer.compare(this.dumpWith(targets), this.dump) !== 0;
    } catch (error) {
      if (isRunAborted(error)) return true;
      throw error;
    }
  }

  private dumpWith(targets: readonly Target[]): Uint8Array {
    const { runs, scenario, correct } = this;
    const changes = targets.map(({ change }) => change);
    const encoding = changes.every(isEncodingChange) ? runs.encodingOf(changes) : null;
    if (encoding !== null) return correct.dump(encoding);
    const run = runs.start(changes, scenario, scaledLimits(workOf(correct), HIGH_BUDGET_FACTOR));
    while (run.step_index < run.steps) run.step();
    return run.dump();
  }
}
