import { directedLinks, withoutFaults } from "../../../src/labs/cluster/fault_plans.ts";
import type { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";

/** Draws cluster runs that last for many elections, which expose state that nodes wrongly share. */

export type Link = readonly [src: number, dst: number];

const FAILOVERS_WITH_BURSTS = 4;
const ISOLATIONS = 30;

export function listLinks(nodes: number): Link[] {
  const ids = Array.from({ length: nodes }, (_, id) => id);
  return ids.flatMap((src) => ids.filter((dst) => dst !== src).map((dst) => [src, dst] as const));
}

/**
 * Cuts a third of all links for the whole run. With fewer, the first leader often stays; with more,
 * there is often no quorum.
 */
export function drawPartition(lab: Lab, draws: Draws): Scenario {
  const nodes = draws.between(4, 7);
  const given = withoutFaults(draws.u64(), nodes, draws.between(1500, 3000), draws.between(3, 40));
  const links = listLinks(nodes).filter(() => draws.below(3) === 0);
  return lab.scenario(given.set("partition", links.join() || "0,1"));
}

/**
 * Loses some of a steady flow of commands just before each long outage. The next leader then finds
 * logs with gaps and of different lengths, which the sparse commands of `--failovers` rarely leave.
 */
export function drawBursts(lab: Lab, draws: Draws): Scenario {
  const nodes = draws.pick([3, 3, 4, 5]);
  const drawHalf = () => listLinks(nodes).filter(() => draws.below(2) === 0);
  const outages: number[] = [];
  let rounds = draws.between(200, 300);
  const addPeriod = (ticks: number, links: readonly Link[]) => {
    outages.push(...links.flatMap((link) => [rounds, rounds + ticks, ...link]));
    rounds += ticks;
  };
  for (let i = 0; i < FAILOVERS_WITH_BURSTS; i++) {
    addPeriod(draws.between(3, 20), drawHalf());
    addPeriod(draws.between(3, 20), drawHalf());
    const isolated = directedLinks(nodes, 1 << draws.below(nodes), "both");
    addPeriod(draws.between(200, 400), draws.pick([isolated, drawHalf()]));
  }
  const proposals = Math.floor(rounds / draws.pick([5, 10]));
  return lab.scenario(
    withoutFaults(draws.u64(), nodes, rounds, proposals).set("outage", outages.join()),
  );
}

/**
 * Isolates one of three nodes after another, each for long enough to replace a leader. Epochs then
 * reach two digits, which they don't with `--failovers`.
 */
export function drawRotation(lab: Lab, draws: Draws): Scenario {
  const outages: number[] = [];
  let [rounds, node] = [0, 0];
  for (let i = 0; i < ISOLATIONS; i++) {
    const from = rounds;
    rounds += draws.between(300, 500);
    node = (node + draws.between(1, 2)) % 3;
    outages.push(...directedLinks(3, 1 << node, "both").flatMap((link) => [from, rounds, ...link]));
  }
  const given = withoutFaults(draws.u64(), 3, rounds, draws.between(10, 60));
  return lab.scenario(given.set("outage", outages.join()));
}
