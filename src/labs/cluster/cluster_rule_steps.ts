import type { RuleId } from "../parts/rule_id.ts";
import { stepsIn } from "../parts/rule_steps.ts";

const kernel = stepsIn("kernel");

/** The steps that decide whether a command is injected. */
export function injectionSteps(lab: string): RuleId[] {
  return stepsIn(lab)("Cluster-loop.Inject", "Cluster-loop.Schedule");
}

export function clusterLoopSteps(lab: string) {
  const steps = stepsIn(lab);
  const [deliver, tick] = [steps("Cluster-loop.Deliver"), steps("Cluster-loop.Tick")];
  return { deliver, tick, command: steps("propose.a") };
}

/**
 * Maps each `word` in `clusterPlaces`, and each misreading's `where`, to specification steps. `set`
 * is a node field that holds a set, and `arrival` is the lab's step for message delays.
 */
export function clusterPlaceSteps(lab: string, set: string, arrival: readonly RuleId[] = []) {
  const steps = stepsIn(lab);
  return {
    splitmix64: [...arrival, ...kernel("splitmix64.b", "Ticks-and-messages.b")],
    remainder: [...arrival, ...kernel("Ticks-and-messages.b")],
    delay: [...arrival, ...kernel("Ticks-and-messages.b")],
    deliver: steps("Cluster-loop.Deliver"),
    outage: steps("Cluster-loop.Deliver"),
    inject: steps("Cluster-loop.Inject"),
    seq: kernel("Ticks-and-messages.Sequence"),
    quorum: steps("Parameters.nodes"),
    Discard: steps("Cluster-loop.Deliver"),
    "set of": steps(`Node-state.${set}`),
    carries: steps("Handlers.b"),
  };
}
