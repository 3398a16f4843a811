import { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { OpenTargets } from "./open_targets.ts";
import { randomScenario } from "./scenarios.ts";
import { type Target, targetsOf } from "./targets.ts";
import { Trial } from "./trial.ts";

export interface HeldOutOptions {
  readonly count: number;
  readonly seed: number;
  /** Chooses the targets to try. Default: all. */
  readonly select?: (all: readonly Target[]) => readonly Target[];
}

export interface HeldOutResult {
  readonly caught: readonly Target[];
  /** The targets that only random scenarios catch, with those scenarios. */
  readonly missed: ReadonlyMap<Target, readonly Scenario[]>;
}

/**
 * Compares a suite's final hashes with those of random scenarios that have only published flags.
 */
export async function compareWithRandom(
  lab: Lab,
  suite: readonly Scenario[],
  { count, seed, select = (all) => all }: HeldOutOptions,
): Promise<HeldOutResult> {
  const runs = await MutationRuns.of(lab);
  // The suite lists short runs first, so a target that they catch never needs a long run.
  const trials = suite.map((scenario) => new Trial(runs, scenario));
  const { caught = [], left = [] } = Object.groupBy(select(await targetsOf(runs)), (target) =>
    trials.some((trial) => trial.catches(target)) ? "caught" : "left",
  );
  const open = new OpenTargets(runs, left);
  // Use `hi: 1` to get scenarios that the search, which uses `hi: 0`, never drew.
  const draws = new Draws({ hi: 1, lo: seed });
  const missed = new Map<Target, Scenario[]>();
  for (let i = 0; i < count; i++) {
    const scenario = randomScenario(lab, draws);
    for (const target of open.caughtBy(new Trial(runs, scenario))) {
      missed.set(target, [...(missed.get(target) ?? []), scenario]);
    }
  }
  return { caught, missed };
}
