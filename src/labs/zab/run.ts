import { clusterMisreadings } from "../cluster/cluster_misreadings.ts";
import { type ClusterLab, ClusterRun } from "../cluster/cluster_run.ts";
import type { Run, RunOptions } from "../lab.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import { Cluster } from "./cluster.ts";
import { encodingBugs } from "./encoding_bugs.ts";
import { eventRules } from "./events.ts";
import { type HistoryTree, ROOT, type TransactionId } from "./history.ts";
import { InvariantChecker } from "./invariants.ts";
import { hasChanged, layout } from "./layout.ts";
import { CONTENT_WORDS, MESSAGE_FORMS, payloadText } from "./messages.ts";
import type { Node } from "./node.ts";
import type { ZabParameters } from "./parameters.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { RIGHT, type Rules } from "./rules.ts";
import { hiddenRowOf, rowOf } from "./scope.ts";

/** Misreadings of docs/specification/zab.md that no source mutation can simulate. */
export const misreadings = clusterMisreadings("zab.md", eventRules.arrival, MESSAGE_FORMS, [
  "newepoch-resets-timer",
  "rejectepoch-resets-timer",
  "newleader-resets-timer",
  "heartbeat-resets-timer",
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
  scope: ({ nodes, histories }) => nodes.map((node) => rowOf(node, histories)),
  hidden: ({ nodes, histories }, waiting) =>
    nodes.map((node) => hiddenRowOf(node, histories, waiting)),
  recipientOf: (cluster) => cluster.establishedLeader(),
  entriesOf,
};

export function start(parameters: ZabParameters, options: RunOptions): Run {
  return new ClusterRun(LAB, RIGHT, parameters, options);
}

/** Yields a node's history backwards, from zxid `last` (null for the newest transaction). */
function* entriesOf(
  { nodes, histories }: Cluster,
  node: number,
  last: string | null,
): Iterable<LogEntry> {
  const { last_zxid, last_committed } = nodes[node] as Node;
  let isReached = last === null;
  for (let id = last_zxid; id !== ROOT; id = histories.parent(id)) {
    const zxid = `${histories.epoch(id)}.${histories.counter(id)}`;
    isReached ||= zxid === last;
    // Zxids ascend, so once the walk is below `last`, the history can't contain it.
    if (!isReached && last !== null && isBelow(histories, id, last)) return;
    if (!isReached) continue;
    const isCommitted = histories.compare(id, last_committed) <= 0;
    const reign = String(histories.epoch(id));
    const command = payloadText(histories.proposal(id));
    yield { id: zxid, place: histories.historyLength(id), command, reign, isCommitted };
  }
}

function isBelow(histories: HistoryTree, id: TransactionId, zxid: string): boolean {
  const [epoch, counter] = zxid.split(".").map(Number) as [number, number];
  return (histories.epoch(id) - epoch || histories.counter(id) - counter) < 0;
}
