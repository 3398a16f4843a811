import { LIMITS } from "../../../src/base/limits.ts";
import { directedLinks, withoutFaults } from "../../../src/labs/cluster/fault_plans.ts";
import type { Draws } from "../../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { transitionsOf } from "../basic/transitions.ts";
import { type Link, listLinks } from "./cluster_long_runs.ts";

/**
 * Draws cluster runs with parameters at the edges of their ranges. They reveal underflows, a zero
 * that is taken for "none", bit masks that are too narrow, and the iteration order of hash sets.
 */

const U32_MAX = 2 ** 32 - 1;
/** Long enough for a first election and two more. */
const ROUNDS = 700;
/** Beyond a hash set's 16 buckets, beyond a mask's 32 bits, and Assay's limit. */
const LARGE_SIZES = [20, 40, LIMITS.nodes];
/** An election takes fewer ticks than this. */
const ELECTION_TICKS = 24;
const STOPS_PER_SIZE = 5;

export function drawClusterEdges(lab: Lab, draws: Draws): Scenario[] {
  const cluster = (nodes: number, rounds = ROUNDS, proposals = 5) =>
    withoutFaults(String(draws.below(1000)), nodes, rounds, proposals);
  const cut = (nodes: number, links: Link[]) => cluster(nodes).set("partition", links.join());
  const interrupted = (nodes: number, from: number, until: number, links: Link[]) =>
    cluster(nodes).set("outage", links.flatMap((link) => [from, until, ...link]).join());
  const runs = [
    cluster(1, 0),
    cluster(3, 0, 0),
    interrupted(3, 0, 0, listLinks(3)),
    interrupted(3, 200, 200, listLinks(3)),
    interrupted(3, 200, U32_MAX, listLinks(3)),
    // These are one-way, so that a program which confuses 1,11 with 11,1 cuts other links.
    cut(12, directedLinks(12, 1 << 11, "in")),
    interrupted(12, 0, 350, directedLinks(12, 1 << 11, "out")),
    interrupted(12, 100, 400, directedLinks(12, 1 << 10, "in")),
  ].map((given) => lab.scenario(given));
  for (const nodes of LARGE_SIZES) {
    // Two nodes hear few others, so they keep starting elections. The highest id isn't one of them,
    // or ZAB would elect nobody, and send millions of votes.
    const deaf = [0, nodes - 2];
    const links = listLinks(nodes).filter(([, dst]) => deaf.includes(dst) && draws.below(4) > 0);
    runs.push(lab.scenario(cut(nodes, links)));
    for (let stop = 1; stop <= STOPS_PER_SIZE; stop++)
      runs.push(stoppedInElection(lab, cluster(nodes, ROUNDS, 0), stop / STOPS_PER_SIZE));
  }
  return runs;
}

/**
 * Ends a run once `share` of the changes in its first successful election have happened. A later
 * final state wouldn't show which votes counted, or in which order the messages went out.
 */
function stoppedInElection(lab: Lab, given: Map<string, string>, share: number): Scenario {
  const steps = transitionsOf(lab.scenario(given)).map(({ step }) => step);
  const election = [...new Set(steps)].filter(
    (step) => step > (steps.at(-1) ?? 0) - ELECTION_TICKS,
  );
  const last = election[Math.floor(share * (election.length - 2))] ?? 0;
  return lab.scenario(given.set("rounds", String(last + 1)));
}
