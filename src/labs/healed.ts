import type { Scenario } from "./lab.ts";
import type { Heal } from "./parts/catch_up.ts";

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
 * A comparator that puts runs without a cut first. If such a run fails, neither the cut nor its
 * heal can be the cause, so its first divergence has fewer suspects.
 */
export function compareByCut(a: State, b: State): number {
  const rank = ({ lab, parameters }: State) => Number(lab.catch_up?.hasCut(parameters) ?? false);
  return rank(a) - rank(b);
}
