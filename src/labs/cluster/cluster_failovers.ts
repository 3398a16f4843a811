import type { Draws } from "../kernel/draws.ts";
import type { Outage } from "../kernel/links.ts";
import type { FailoverPlan } from "../parts/failover_plan.ts";
import type { ClusterParameters } from "./cluster_parameters.ts";
import { directedLinks, outagesText, withoutFaults } from "./fault_plans.ts";

/** More periods, or more nodes, would make the command line longer than logs print. */
const PERIODS = 16;
const CLUSTER_SIZES = [3, 3, 4, 5];
const MAX_PROPOSALS = 99;

/** A short period only loses a few messages. A long one can outlast an election timeout. */
const PERIOD_TICKS = [
  [1, 60],
  [150, 500],
] as const;

/**
 * Changes the network so often that leaders keep changing. The outages don't depend on who leads,
 * so they also suit programs that elect other leaders than Assay's rules do.
 */
export const clusterFailovers: FailoverPlan = {
  flag: "outage",

  draw(draws) {
    const nodes = draws.pick(CLUSTER_SIZES);
    const outages: Outage[] = [];
    let rounds = 0;
    for (let period = 0; period < PERIODS; period++) {
      const from = rounds;
      const [shortest, longest] = draws.pick(PERIOD_TICKS);
      rounds += draws.between(shortest, longest);
      for (const [src, dst] of drawLinks(draws, nodes))
        outages.push({ from, until: rounds, src, dst });
    }
    const parameters = withoutFaults(draws.u64(), nodes, rounds, draws.between(0, MAX_PROPOSALS));
    return parameters.set("outage", outagesText(outages));
  },

  startsIn(values) {
    const starts = (values as ClusterParameters).outage.map(({ from }) => from);
    return [...new Set(starts)].sort((a, b) => a - b);
  },

  endAt(values, step) {
    const { rounds, proposals, outage } = values as ClusterParameters;
    return {
      rounds: String(step),
      // Commands are spread over the run, so keep their rate. Only --request could keep their
      // ticks, and a program needn't support it.
      proposals: String(Math.floor((proposals * step) / rounds)),
      outage: outagesText(outage.filter(({ from }) => from < step)) || null,
    };
  },

  withoutOutage(values, step) {
    const { outage } = values as ClusterParameters;
    return { outage: outagesText(outage.filter(({ from }) => from !== step)) || null };
  },
};

/** Draws the links that are down in one period: those of one node, or about half of all links. */
function drawLinks(draws: Draws, nodes: number): [src: number, dst: number][] {
  if (draws.below(3) === 0) return directedLinks(nodes, 1 << draws.below(nodes), "both");
  const everyLink = Array.from({ length: nodes }, (_, src) =>
    directedLinks(nodes, 1 << src, "out"),
  );
  return everyLink.flat().filter(() => draws.below(2) === 0);
}
