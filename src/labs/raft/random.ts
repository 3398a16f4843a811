import { parseU64, type U64 } from "../../base/u64.ts";
import type { ClusterParameters } from "../cluster/cluster_parameters.ts";
import {
  directedLinks,
  outagesText,
  randomOutages,
  randomPartition,
  withoutFaults,
} from "../cluster/fault_plans.ts";
import type { Draws } from "../kernel/draws.ts";
import type { Outage } from "../kernel/links.ts";
import { Cluster } from "./cluster.ts";

/** Without faults, there is a leader after about this many ticks. */
const FIRST_LEADER_TICKS = 300;
/** Most replies to a proposal have arrived after this many ticks. */
const REPLY_TICKS = 4;
/** After this many ticks, the other nodes have usually elected a new leader. */
const ELECTION_TICKS = 320;

type Size = Pick<ClusterParameters, "seed" | "nodes" | "rounds" | "proposals">;

/**
 * Generates a valid scenario of moderate size, with partitions, link outages, splits, or faults
 * aimed at leaders.
 */
export function randomScenario(draws: Draws): Map<string, string> {
  const nodes = draws.pick([1, 2, 3, 3, 3, 4, 5, 5, 7, 9]);
  const rounds = draws.between(0, draws.pick([800, 2000, 3000]));
  const proposals = draws.pick([0, 1, draws.below(20), draws.below(200)]);
  const seed = draws.u64();
  const parameters = withoutFaults(seed, nodes, rounds, proposals);
  if (nodes === 1) return parameters;
  if (draws.below(5) === 0) parameters.set("partition", randomPartition(draws, nodes).join(","));
  const kind = draws.below(6);
  if (kind === 0 || (kind < 5 && rounds <= FIRST_LEADER_TICKS)) {
    parameters.set("outage", randomOutages(draws, nodes, rounds).join(","));
  } else if (kind < 5) {
    const size = { seed: parseU64(seed) as U64, nodes, rounds, proposals };
    parameters.set("outage", outagesText(directedOutages(draws, size)));
  }
  return parameters;
}

/**
 * Repeatedly cuts off the leader, alone or with others, usually leaving time for a new election.
 */
function directedOutages(draws: Draws, size: Size): Outage[] {
  const { nodes, rounds } = size;
  const outage: Outage[] = [];
  let from = pickOutageStart(
    draws,
    size,
    draws.between(FIRST_LEADER_TICKS - 100, FIRST_LEADER_TICKS + 100),
  );
  for (let times = draws.between(1, 4); times > 0 && from < rounds; times--) {
    const side = (1 << leaderAt(from, size, outage)) | (draws.below(2) * draws.below(2 ** nodes));
    const until = from + draws.pick([draws.below(60), ELECTION_TICKS, draws.below(700)]);
    const direction = draws.pick(["both", "both", "out", "in"]);
    for (const [src, dst] of directedLinks(nodes, side, direction)) {
      outage.push({ from, until, src, dst });
    }
    from = pickOutageStart(draws, size, until + draws.pick([0, draws.below(60), draws.below(500)]));
  }
  return outage.length > 0 ? outage : [{ from, until: from, src: 0, dst: 1 }];
}

/**
 * Picks `from` or, half of the time, a tick just after the next proposal, while its messages are in
 * transit.
 */
function pickOutageStart(draws: Draws, { rounds, proposals }: Size, from: number): number {
  const next = Math.ceil((from * (proposals + 1)) / Math.max(1, rounds));
  if (draws.below(2) === 0 || next > proposals) return from;
  return Math.floor((next * rounds) / (proposals + 1)) + draws.between(1, REPLY_TICKS);
}

/**
 * Finds the leader with the highest term at `tick`, ignoring partitions; node 0 if there is none.
 */
function leaderAt(tick: number, size: Size, outage: readonly Outage[]): number {
  const cluster = new Cluster({ ...size, partition: [], outage });
  while (cluster.tick < tick) cluster.step();
  return cluster.leader()?.id ?? 0;
}
