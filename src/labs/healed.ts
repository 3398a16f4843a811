import type { Scenario } from "./lab.ts";
import type { Heal } from "./parts/catch_up.ts";

/** Whether a dump follows a heal, in a lab with `catch_up`. */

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
