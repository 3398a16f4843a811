import { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { isMessage, type MessageArrival } from "../../../src/labs/parts/events.ts";
import { endedAfter, isCluster, shortCluster } from "./scenarios.ts";
import { type Transition, transitionsOf } from "./transitions.ts";

/**
 * Finds short runs that end just after a node has handled a message, before the next message can
 * overwrite a wrong state.
 */

const SHORT_RUNS = 15_000;

/**
 * An effect is a transition in a step in which the node received a message. Its kind is the last
 * such message and the changed columns: `NewLeader current_epoch last_zxid history_len`.
 */
function effectsOf(scenario: Scenario): Transition[] {
  const delivered: MessageArrival[] = [];
  const transitions = transitionsOf(scenario, 0, (event) => {
    if (isMessage(event) && event.kind === "delivered") delivered.push(event);
  });
  const byTick = Map.groupBy(delivered, ({ tick }) => tick);
  return transitions.flatMap((transition) => {
    const last = byTick.get(transition.step)?.findLast(({ to }) => to === transition.node);
    return last === undefined
      ? []
      : { ...transition, kind: [last.type, ...transition.changed].join(" ") };
  });
}

/** The kinds of effect in the last step. */
export function lastEffectsOf(scenario: Scenario): string[] {
  return effectsOf(scenario).flatMap(({ kind, step }) => (step === scenario.steps - 1 ? kind : []));
}

/**
 * For each kind of effect, a run that ends with it. Effects that change more columns come first.
 */
export function findHandshakes(lab: Lab, seed: number): Map<string, Scenario> {
  const byEffect = new Map<string, Scenario>();
  if (!isCluster(lab)) return byEffect;
  const draws = new Draws({ hi: 0, lo: seed });
  for (let i = 0; i < SHORT_RUNS; i++) {
    const scenario = shortCluster(lab, draws);
    for (const { kind, step } of effectsOf(scenario)) {
      if (byEffect.has(kind)) continue;
      const ended = endedAfter(scenario, step);
      if (lastEffectsOf(ended).includes(kind)) byEffect.set(kind, ended);
    }
  }
  return new Map([...byEffect].toSorted(([a], [b]) => b.split(" ").length - a.split(" ").length));
}
