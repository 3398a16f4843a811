import { clusterMisreadings } from "../cluster/cluster_misreadings.ts";
import { type ClusterLab, ClusterRun } from "../cluster/cluster_run.ts";
import type { Run, RunOptions } from "../lab.ts";
import type { LogEntry } from "../parts/log_entry.ts";
import { Cluster } from "./cluster.ts";
import { encodingBugs } from "./encoding_bugs.ts";
import { eventRules } from "./events.ts";
import { InvariantChecker } from "./invariants.ts";
import { hasChanged, layout } from "./layout.ts";
import { CONTENT_WORDS, MESSAGE_FORMS } from "./messages.ts";
import type { Node } from "./node.ts";
import type { PaxosParameters } from "./parameters.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { NONE, valueText } from "./pvalues.ts";
import { RIGHT, type Rules } from "./rules.ts";
import { hiddenRowOf, rowOf } from "./scope.ts";

/** Misreadings of docs/specification/paxos.md that no source mutation can simulate. */
export const misreadings = clusterMisreadings("paxos.md", eventRules.arrival, MESSAGE_FORMS, [
  "decided-resets-timer",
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
  scope: ({ nodes, ballots }) => nodes.map((node) => rowOf(node, ballots)),
  hidden: (cluster, waiting) => cluster.nodes.map((node) => hiddenRowOf(node, cluster, waiting)),
  recipientOf: (cluster) => cluster.leader(),
  entriesOf,
};

export function start(parameters: PaxosParameters, options: RunOptions): Run {
  return new ClusterRun(LAB, RIGHT, parameters, options);
}

/**
 * Yields a node's learned or accepted values backwards, from slot `last` (null for the highest).
 */
function* entriesOf(
  { nodes, pvalues, ballots }: Cluster,
  node: number,
  last: string | null,
): Iterable<LogEntry> {
  const { accepts, learned } = nodes[node] as Node;
  const from = last === null ? Math.max(accepts.end, learned.end) - 1 : Number(last);
  for (let slot = from; slot >= 0; slot--) {
    // The defaults are needed because a mutated `at` may read past the end of its table.
    const [choice = NONE, pvalue = NONE] = [learned.at(slot), accepts.at(slot)];
    const isCommitted = choice !== NONE;
    if (!isCommitted && pvalue === NONE) {
      if (slot === from && last !== null) return;
      continue;
    }
    const value = isCommitted ? pvalues.valueOf(choice) : pvalues.value(pvalue);
    const isAccepted = pvalue !== NONE && pvalues.value(pvalue) === value;
    const ballot = pvalue === NONE ? null : pvalues.ballot(pvalue);
    const reign = ballot === null ? "" : `${ballots.round(ballot)}.${ballots.proposer(ballot)}`;
    const entry = {
      id: String(slot),
      place: slot + 1,
      command: valueText(value),
      reign: isAccepted ? reign : "",
      isCommitted,
    };
    yield isAccepted || pvalue === NONE
      ? entry
      : { ...entry, accepted: { command: valueText(pvalues.value(pvalue)), reign } };
  }
}
