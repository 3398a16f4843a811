import { randomOutages, randomPartition, withoutFaults } from "../cluster/fault_plans.ts";
import type { Draws } from "../kernel/draws.ts";

/**
 * Larger clusters run for fewer ticks, because message counts grow quadratically with the nodes.
 */
const MAX_SMALL_CLUSTER_NODES = 9;

/** Generates a valid scenario of moderate size, with partitions, link outages or splits. */
export function randomScenario(draws: Draws): Map<string, string> {
  const nodes = draws.pick([1, 2, 3, 3, 3, 4, 5, 5, 7, 9, 11, 15]);
  const rounds = draws.between(0, nodes > MAX_SMALL_CLUSTER_NODES ? 800 : 3000);
  const parameters = withoutFaults(
    draws.u64(),
    nodes,
    rounds,
    draws.pick([0, 1, draws.below(20), draws.below(200)]),
  );
  if (nodes === 1) return parameters;
  if (draws.below(4) === 0) parameters.set("partition", randomPartition(draws, nodes).join(","));
  if (draws.below(3) > 0) parameters.set("outage", randomOutages(draws, nodes, rounds).join(","));
  return parameters;
}

/**
 * Generates scenarios that end during an election or synchronisation, or soon after an outage. Some
 * have very frequent commands, one-tick outages or more than ten nodes.
 */
export function directedScenario(draws: Draws): Map<string, string> {
  const nodes = draws.pick([2, 3, 3, 4, 5, 5, 6, 7, 8, 11, 12, 13]);
  const kind = draws.below(4);
  const rounds =
    kind === 0
      ? draws.between(1, 420)
      : draws.between(300, nodes > MAX_SMALL_CLUSTER_NODES ? 700 : 1600);
  const proposals = draws.pick([
    draws.below(6),
    draws.below(40),
    draws.below(nodes > 5 ? 60 : 400),
  ]);
  const parameters = withoutFaults(draws.u64(), nodes, rounds, proposals);
  if (kind === 0) return parameters;
  const outages: number[] = [];
  for (let i = draws.between(1, 3); i > 0; i--) {
    const length = draws.pick([1, draws.between(2, 60), draws.between(100, 500)]);
    // For kind 1, end the outage so late that the cluster may not recover before the run ends.
    const until =
      kind === 1 ? rounds - draws.below(Math.min(rounds, 250)) : draws.between(length, rounds + 1);
    const from = Math.max(0, until - length);
    const isolated = draws.below(nodes);
    const isOneWay = draws.below(3) === 0;
    for (let other = 0; other < nodes; other++) {
      if (other === isolated) continue;
      outages.push(from, Math.max(from, until), isolated, other);
      if (!isOneWay) outages.push(from, Math.max(from, until), other, isolated);
    }
  }
  parameters.set("outage", outages.join(","));
  return parameters;
}
