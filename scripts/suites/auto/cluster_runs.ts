import {
  directedLinks,
  randomPartition,
  withoutFaults,
} from "../../../src/labs/cluster/fault_plans.ts";
import type { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { endedAfter } from "../basic/scenarios.ts";
import { type Transition, transitionsOf } from "../basic/transitions.ts";
import { drawClusterEdges } from "./cluster_edges.ts";
import { drawBursts, drawPartition, drawRotation } from "./cluster_long_runs.ts";
import type { RunDrawer } from "./run_drawer.ts";

/** Long enough for a first election and two more. */
const HORIZON = 900;

export const CLUSTER_RUNS: RunDrawer = {
  // Node 0 receives no messages, which changes its state under any version of the rules.
  probes: ["outage=0,1000,1,0,0,1000,2,0"],
  probed: "A",

  short(lab, draws) {
    const nodes = draws.pick([1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 6, 7, 8]);
    const given = cluster(draws, nodes);
    if (nodes > 1 && draws.below(2) === 0)
      given.set("partition", randomPartition(draws, nodes).join());
    return endedSoonAfterChange(lab.scenario(given), draws, 0);
  },

  recovery(lab, draws) {
    const nodes = draws.pick([3, 3, 3, 4, 5]);
    const given = cluster(draws, nodes);
    const changes = roleChanges(lab, transitionsOf(lab.scenario(given)));
    const from = (changes.at(-1)?.step ?? 0) + draws.below(draws.pick([8, 60]));
    const until =
      from + draws.pick([draws.between(2, 60), draws.between(150, 350), draws.between(150, 350)]);
    const cut = draws.below(3) === 0 ? draws.below(nodes) : leaderOf(lab.scenario(given), from);
    const links = directedLinks(nodes, 2 ** cut, draws.pick(["both", "both", "in", "out"]));
    given.set("outage", links.flatMap((link) => [from, until, ...link]).join());
    return endedSoonAfterChange(lab.scenario(given), draws, draws.pick([from, until, until]));
  },

  long: { partition: drawPartition, bursts: drawBursts, rotation: drawRotation },
  edges: drawClusterEdges,
};

/**
 * The parameters of a fault-free cluster. Most have no commands or one per tick, so that shortening
 * the run doesn't move them.
 */
function cluster(draws: Draws, nodes: number): Map<string, string> {
  const seed = draws.below(8) === 0 ? draws.u64() : String(draws.below(1000));
  const steady = HORIZON - 1;
  return withoutFaults(
    seed,
    nodes,
    HORIZON,
    draws.pick([0, steady, steady, steady, draws.between(3, 90)]),
  );
}

function roleChanges({ scope }: Lab, transitions: readonly Transition[]): Transition[] {
  return transitions.filter(({ changed }) => changed.includes(scope.state));
}

/** Guesses the leader after `step`: the first node with a unique role, or else node 0. */
function leaderOf(scenario: Scenario, step: number): number {
  const { columns, state } = scenario.lab.scope;
  const run = scenario.start();
  while (run.step_index <= Math.min(step, run.steps)) run.step();
  const roles = run.scope().map((row) => row[columns.findIndex(({ name }) => name === state)]);
  return Math.max(
    0,
    roles.findIndex((role) => roles.indexOf(role) === roles.lastIndexOf(role)),
  );
}

/**
 * Ends the run soon after a random role change or the first transition of some kind, at or after
 * step `from`. The run then often stops in the middle of a handshake.
 */
function endedSoonAfterChange(scenario: Scenario, draws: Draws, from: number): Scenario {
  const all = transitionsOf(scenario, Math.min(from, HORIZON));
  const firsts = [...Map.groupBy(all, ({ kind }) => kind).values()].flatMap((some) =>
    some.slice(0, 1),
  );
  const marks = [...firsts, ...roleChanges(scenario.lab, all)];
  const mark = marks.length === 0 ? from : draws.pick(marks).step;
  const step = Math.min(HORIZON - 1, mark + draws.below(draws.pick([1, 6, 20, 70])));
  const shorter = scenario.shortened(step + 1);
  return shorter && !shorter.parameters["request"] ? shorter : endedAfter(scenario, step);
}
