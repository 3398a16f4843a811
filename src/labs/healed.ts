import type { Scenario } from "./lab.ts";
import type { Heal } from "./parts/catch_up.ts";
import { assayFlagsOf } from "./scenario_flags.ts";

/** The fields of a scenario that determine whether its dump is taken after a heal. */

type State = Pick<Scenario, "lab" | "parameters" | "after">;

/** Returns the heal that precedes a scenario's dump, or null if there is none. */
export function healBefore({ lab, parameters, after }: State): Heal | null {
  const heal = lab.catch_up?.healOf(parameters) ?? null;
  return heal !== null && (after === null || after >= heal.step) ? heal : null;
}

/** Whether the dump is a follower's after a heal, and so must equal the leader's. */
export function isHealedFollower(state: State): boolean {
  return (healBefore(state)?.follower ?? null) !== null;
}

/** Whether the dump is a follower's after a heal that may have had to bring it up to date. */
export function mayHaveCaughtUp(state: State): boolean {
  const heal = healBefore(state);
  return heal !== null && heal.follower !== null && (heal.isCutOff || heal.isCutOpen);
}

/**
 * Sorts runs without a cut first, starting with those that use none of Assay's flags. If one of
 * those fails, neither the heal nor the handling of those flags can be the cause.
 */
export function compareByCut(a: Scenario, b: Scenario): number {
  return rankByCut(a) - rankByCut(b);
}

function rankByCut(scenario: Scenario): number {
  const { catch_up } = scenario.lab;
  if (catch_up === undefined) return 0;
  return catch_up.hasCut(scenario.parameters) ? 2 : Number(assayFlagsOf(scenario).length > 0);
}
