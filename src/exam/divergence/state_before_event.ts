import { expectedHash } from "../../engine/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Capabilities } from "../executions/capabilities.ts";
import { canShorten } from "./choose_runs.ts";
import type { ProgramProbe, ReproducibleDivergence } from "./program_probe.ts";
import { findWrongSteps } from "./wrong_step.ts";

/**
 * A bug that changes only a node's state has no event of its own. The first wrong event is then a
 * later consequence, and the program follows that event's rule.
 */

/** A run's first wrong event, and the number of steps before it that may end in a wrong state. */
export interface UncheckedEvent {
  readonly scenario: Scenario;
  readonly steps: number;
}

interface StatesBeforeEvents {
  /** Where the runs that are wrong before their event go wrong, by shortened run. */
  readonly states: ReadonlyMap<Scenario, ReproducibleDivergence>;
  /** The events that follow a correct state. */
  readonly confirmed: ReadonlySet<UncheckedEvent>;
}

/** Ends each run just before its first wrong event, if the program's flags allow it. */
export async function checkStatesBefore(
  events: readonly UncheckedEvent[],
  capabilities: Capabilities,
  probe: ProgramProbe,
): Promise<StatesBeforeEvents> {
  const runs = new Map<UncheckedEvent, Scenario>();
  for (const event of events) {
    const run = event.scenario.shortened(event.steps);
    if (run && canShorten(event.scenario, capabilities)) runs.set(event, run);
  }
  const confirmed = new Set<UncheckedEvent>();
  const wrong: Scenario[] = [];
  for (const [event, run] of runs.size > 0 && probe.prepare([...runs.values()]) ? runs : []) {
    const sha256 = await probe.hash(run);
    if (sha256 === (await expectedHash(run))) confirmed.add(event);
    else if (sha256 !== null) wrong.push(run);
  }
  const states = wrong.length > 0 ? await findWrongSteps(wrong, capabilities, probe) : new Map();
  return { states, confirmed };
}
