import type { Scenario } from "./lab.ts";
import type { Heal } from "./parts/catch_up.ts";
import { assayFlagsOf } from "./scenario_flags.ts";

/** Whether a run has a cut, or its dump follows a heal, in a lab with `catch_up`. */

type State = Pick<Scenario, "lab" | "parameters" | "after">;

/** The heal that precedes a scenario's dump; null if none does. */
export function healBefore({ lab, parameters, after }: State): Heal | null {
  const heal = lab.catch_up?.healOf(parameters) ?? null;
  return heal !== null && (after === null || after >= heal.step) ? heal : null;
}

/** Whether the dump is that of a follower after a heal, which must equal the leader's. */
export function isHealedFollower(state: State): boolean {
  return (healBefore(state)?.follower ?? null) !== null;
}

/**
 * A comparator that puts runs without a cut first, beginning with those that have none of Assay's
 * flags. If such a run fails, neither the heal nor the reading of those flags can be the cause.
 */
export function compareByCut(a: Scenario, b: Scenario): number {
  return rankByCut(a) - rankByCut(b);
}

function rankByCut(scenario: Scenario): number {
  const { catch_up } = scenario.lab;
  if (catch_up === undefined) return 0;
  return catch_up.hasCut(scenario.parameters) ? 2 : Number(assayFlagsOf(scenario).length > 0);
}
