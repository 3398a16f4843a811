import {
  type Observation,
  ObservationChecker,
  UNLIMITED,
} from "../../diagnose/explain/observations.ts";
import { Draws } from "../../labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { ProgramObserver } from "../program/program_observer.ts";

/** How many scenarios are drawn, and how many run before the results are checked. */
const SCENARIO_COUNT = 160;
const BATCH_SIZE = 8;
/** Heavier scenarios are skipped: small ones reveal protocol bugs just as well, and faster. */
const MAX_WEIGHT = 50_000;

/** How many extra scenarios were run, and which of them failed. */
export interface ExtraScenarioResults {
  readonly scenarios: number;
  readonly wrong: readonly Scenario[];
}

/**
 * Tests a program that has passed every suite: first on one scenario with large numbers, then on random ones, until some fail or
 * `shouldContinue` returns false. The seed is fixed.
 */
export async function runExtraScenarios(
  lab: Lab,
  observer: Pick<ProgramObserver, "observe" | "fullObservation">,
  jobs: number,
  shouldContinue: () => boolean,
): Promise<ExtraScenarioResults> {
  if (lab.large !== undefined && shouldContinue()) {
    const large = lab.scenario(lab.large);
    await observer.observe([large], jobs);
    const observation = observer.fullObservation(large);
    if (observation !== null && (await isWrong(observation)))
      return { scenarios: 1, wrong: [large] };
  }
  const draws = new Draws({ hi: 0, lo: 1 });
  const drawn = Array.from({ length: SCENARIO_COUNT }, (_, i) => {
    const draw = i % 2 === 0 ? (lab.directed ?? lab.random) : lab.random;
    return lab.scenario(draw(draws));
  });
  const small = drawn.filter(({ steps, weight }) => steps > 0 && weight <= MAX_WEIGHT);
  let scenarios = 0;
  for (let i = 0; i < small.length && shouldContinue(); i += BATCH_SIZE) {
    const batch = small.slice(i, i + BATCH_SIZE);
    await observer.observe(batch, jobs);
    const wrong: Scenario[] = [];
    for (const scenario of batch) {
      const observation = observer.fullObservation(scenario);
      if (observation === null) continue;
      scenarios++;
      if (await isWrong(observation)) wrong.push(scenario);
    }
    if (wrong.length > 0) return { scenarios, wrong };
  }
  return { scenarios, wrong: [] };
}

export async function isWrong(observation: Observation): Promise<boolean> {
  return (await new ObservationChecker(undefined, UNLIMITED).of(observation)).isWrong;
}
