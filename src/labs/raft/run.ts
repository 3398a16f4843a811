import { clusterMisreadings } from "../cluster/cluster_misreadings.ts";
import { type ClusterLab, ClusterRun } from "../cluster/cluster_run.ts";
import type { Run, RunOptions } from "../lab.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import { Cluster } from "./cluster.ts";
import { encodingBugs } from "./encoding_bugs.ts";
import { eventRules } from "./events.ts";
import { InvariantChecker } from "./invariants.ts";
import { hasChanged, layout } from "./layout.ts";
import { ROOT } from "./log.ts";
import { CONTENT_WORDS, MESSAGE_FORMS } from "./messages.ts";
import type { Node } from "./node.ts";
import type { RaftParameters } from "./parameters.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { RIGHT, type Rules } from "./rules.ts";
import { hiddenRowOf, rowOf } from "./scope.ts";

/**
 * Misreadings of docs/specification/raft.md that no source mutation can simulate. Most of the
 * excluded ids have no effect here: delays depend on the tick rather than seq, and a node can't
 * observe the order in which others act.
 */
export const misreadings = clusterMisreadings("raft.md", eventRules.arrival, MESSAGE_FORMS, [
  "node-by-node",
  "seq-of-sender",
  "seq-of-link",
  "cut-link-takes-no-seq",
  "arrivals-by-receiver",
  "arrivals-by-receiver-and-seq",
  "requestvote-resets-timer",
]);

const LAB: ClusterLab<Rules, Cluster> = {
  Cluster,
  content_words: CONTENT_WORDS,
  protocol_bugs: protocolBugs,
  misreadings,
  layout,
  encoding_bugs: encodingBugs,
  hasChanged,
  InvariantChecker,
  scope: ({ nodes }) => nodes.map(rowOf),
  hidden: ({ nodes }, waiting) => nodes.map((node) => hiddenRowOf(node, waiting)),
  recipientOf: (cluster) => cluster.leader(),
  entriesOf,
};

export function start(parameters: RaftParameters, options: RunOptions): Run {
  return new ClusterRun(LAB, RIGHT, parameters, options);
}

/** Yields a node's log backwards, from index `last` (null for the newest entry). */
function* entriesOf(cluster: Cluster, node: number, last: string | null): Iterable<LogEntry> {
  const { logs } = cluster;
  const { last_entry, length, commit_index } = cluster.nodes[node] as Node;
  const from = last === null ? length : Number(last);
  if (length < from) return;
  for (let id = logs.at(last_entry, from); id !== ROOT; id = logs.parent(id)) {
    const index = logs.index(id);
    const command = cluster.payload(logs.command(id));
    const reign = String(logs.term(id));
    yield { id: String(index), place: index, command, reign, isCommitted: index <= commit_index };
  }
}
