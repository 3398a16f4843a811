import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import type {
  InjectedChange,
  MutationRuns,
} from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { EXPECTED_TIMING, timingId } from "../../../src/labs/cluster/timing.ts";

/** A wrong program that the `basic` suite should catch. */
export interface Target {
  readonly id: string;
  /** Changes of the layout and the parameters count as misreadings. */
  readonly kind: "bug variant" | "mutation" | "misreading" | "timer";
  readonly change: InjectedChange;
}

/**
 * Lists a lab's targets. Each mutation is a separate target, because mutations in one equivalence
 * class may differ in new scenarios.
 */
export async function targetsOf({ lab, mutations }: MutationRuns): Promise<Target[]> {
  const { bugs, changes } = await hypothesesOf(lab);
  return [
    ...bugs.map(({ id, part }): Target => ({ id, kind: "bug variant", change: part })),
    ...((await mutations?.describe()) ?? []).map(
      ({ id, number }): Target => ({ id, kind: "mutation", change: { of: "simulation", number } }),
    ),
    ...changes
      .filter(({ part }) => part.of !== "simulation")
      .map(({ id, part }): Target => ({ id, kind: "misreading", change: part })),
    ...(lab.timer_constants === undefined ? [] : changedTimers()),
  ];
}

/** Each timer constant with every wrong value from half to twice the correct one. */
function changedTimers(): Target[] {
  const targets: Target[] = [];
  for (const [name, expected] of Object.entries(EXPECTED_TIMING)) {
    for (let value = Math.ceil(expected / 2); value <= 2 * expected; value++) {
      if (value === expected) continue;
      const id = timingId({ ...EXPECTED_TIMING, [name]: value });
      targets.push({ id, kind: "timer", change: { of: "misreading", id } });
    }
  }
  return targets;
}
