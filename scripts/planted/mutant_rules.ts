import type { GoMutant } from "./go_mutator.ts";

/**
 * The rules of the specification that each part of the Go ports implements, where its name doesn't
 * say so. A helper gets every rule that it is part of. A row may add a known bug or a phrase by
 * which logs refer to that code. This table is model-labelled.
 */
const RULES_BY_OWNER: Readonly<Record<string, readonly (readonly [RegExp, ...string[]])[]>> = {
  zab: [
    [/^(SplitMix64|gamma)$/, "splitmix64"],
    [/^(MessageQueue\.\w+|NewMessageQueue|maxDelay|wheel)$/, "Ticks and messages"],
    [/^Node\.(peers|broadcast)$/, "Ticks and messages"],
    [/AppendDump$|^appendZxid$|^Zxid\.Counter$/, "Canonical dump"],
    [/^Cluster\.loses$/, "Cluster loop", "Ticks and messages"],
    [/^(Cluster\.\w+|NewCluster|Node\.Leads)$/, "Cluster loop"],
    [/^minElectionTimeout$/, "reset_timer"],
    [/^newNode$/, "start_election"],
    [/^Node\.(Tick|tickLeading)$|^heartbeatInterval$/, "on_tick"],
    [/^Node\.leads$/, "AckEpoch", "AckLeader", "Ack", "HeartbeatAck"],
    [/^Node\.follows$/, "Propose", "Commit", "Heartbeat"],
    [/^Node\.requestHistory$/, "Propose", "Heartbeat"],
    [/^leadership\.hear$/, "AckLeader", "Ack", "HeartbeatAck"],
    [/^peerSet\./, "AckEpoch", "AckLeader", "check_discovery", "check_sync", "on_tick"],
    [/^voteView\./, "LookForLeader", "Vote", "try_elect", "start_election"],
    [/\.(betterThan|newerThan)$/, "LookForLeader", "vote-lower-id"],
    [/^(NewZxid|Zxid\.Epoch|History\.(Append|LastZxid))$/, "propose", "Propose"],
    [/^Zxid\.precedes$/, "Propose"],
    [/^History\.Floor$/, "try_commit"],
  ],
  kv: [
    [
      /^(SplitMix64|gamma|Generator\.Next)$/,
      "splitmix64",
      "The stateful generator",
      "random draws",
    ],
    [/^Replica\.appendSnapshot$/, "Snapshot"],
    [/^(leaderID|quorum|term|NewCluster)$/, "State", "propose"],
    [/^Replica\.(apply|commitTo)$/, "State", "commit_to", "a Put replaces", "a Del removes"],
    [/^Cluster\.propose$/, "propose", "nothing-proposed"],
    [/^Cluster\.drawOp$/, "Workload", "(key|value) is computed", "kind is decoded"],
    [/^Cluster\.Step$/, "Workload"],
  ],
};

/** The procedures, message handlers or sections of the specification that a mutant breaks. */
export function findBrokenRules(
  lab: string,
  { owner, before }: Pick<GoMutant, "owner" | "before">,
): string[] {
  const [, ...listed] = RULES_BY_OWNER[lab]?.find(([pattern]) => pattern.test(owner)) ?? [];
  if (listed.length > 0) return listed;
  // `Handle` only dispatches, so each of its lines belongs to the handler that it calls.
  const handler = /\.on([A-Z]\w+)/.exec(owner === "Node.Handle" ? before : owner)?.[1];
  const procedure = owner.replace(/.*\./, "").replace(/\B[A-Z]/g, "_$&");
  return [handler ?? procedure.toLowerCase()];
}
