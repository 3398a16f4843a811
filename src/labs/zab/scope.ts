import { electionDeadline } from "../cluster/election_deadline.ts";
import type { Scope, ScopeColumn, ScopeValue } from "../lab.ts";
import {
  flagColumn,
  formatByNode,
  formatFlag,
  formatNodeId,
  formatNodeSet,
  integerColumn,
  textColumn,
} from "../parts/trace_columns.ts";
import type { HistoryTree, TransactionId } from "./history.ts";
import { MESSAGE_NAMES } from "./messages.ts";
import { type Node, ROLE_NAMES } from "./node.ts";

/** Node state that isn't in the dump, in the order of {@link hiddenRowOf}. */
export const hidden: readonly ScopeColumn[] = [
  textColumn("accepted_from", "The node that accepted_epoch was promised to"),
  integerColumn("max_seen", "The highest epoch seen in a rejection"),
  textColumn("vote", "Its own vote, as epoch/zxid/candidate"),
  textColumn("vote_view", "The votes that it has seen, as voter:candidate"),
  textColumn("leader", "The node that it follows, or itself if it leads"),
  flagColumn("synced", "Whether it has its leader's history"),
  integerColumn("election_deadline", "The tick in which its election timer expires"),
  integerColumn("heartbeat_due", "For a leader: the tick of its next heartbeat"),
  integerColumn("new_epoch", "For a leader: the epoch that it leads"),
  textColumn("epoch_acks", "For a leader: who has acknowledged new_epoch"),
  flagColumn("discovered", "For a leader: whether a quorum has acknowledged new_epoch"),
  textColumn("leader_acks", "For a leader: who has acknowledged its history"),
  flagColumn("established", "For a leader: whether a quorum has acknowledged its history"),
  textColumn("acked", "For a leader: the last zxid that each peer acknowledged, as peer:zxid"),
  textColumn("heard", "For a leader: the peers that it has heard from"),
  integerColumn("next_counter", "For a leader: the counter of its last proposal"),
  integerColumn("waiting", "Commands waiting for a leader, across the cluster"),
];

export function hiddenRowOf(
  node: Node,
  histories: HistoryTree,
  waiting: number,
): readonly ScopeValue[] {
  const nodes = node.acked.length;
  const zxid = (id: TransactionId): string => `${histories.epoch(id)}.${histories.counter(id)}`;
  return [
    formatNodeId(node.accepted_from),
    node.max_seen,
    `${node.vote_epoch}/${zxid(node.vote_zxid)}/${node.vote_candidate}`,
    formatByNode(node.vote_view, (candidate) => (candidate < 0 ? null : String(candidate))),
    formatNodeId(node.leader),
    formatFlag(node.synced),
    electionDeadline(node),
    node.heartbeat_due,
    node.new_epoch,
    formatNodeSet(node.epoch_acks, nodes),
    formatFlag(node.discovered),
    formatNodeSet(node.leader_acks, nodes),
    formatFlag(node.established),
    formatByNode(node.acked, (id) => (histories.historyLength(id) === 0 ? null : zxid(id))),
    formatNodeSet(node.heard, nodes),
    node.next_counter,
    waiting,
  ];
}

/** The columns are in the order of {@link rowOf}. */
export const scope: Scope = {
  row_name: "node",
  state: "role",
  // Reordered so that Looking, Following and Leading match other labs' colours for those roles.
  state_colours: [1, 0, 2],
  reign: { column: "accepted_epoch", word: "epoch" },
  message_types: MESSAGE_NAMES,
  hidden,
  columns: [
    { name: "role", type: "text", values: ROLE_NAMES, description: "Its role, as in the dump" },
    integerColumn("current_epoch", "The epoch whose history the node has"),
    integerColumn("accepted_epoch", "The highest epoch that the node has promised to follow"),
    textColumn("last_zxid", "The last zxid of its history, as epoch.counter; 0.0 if it is empty"),
    textColumn("last_committed", "The last committed zxid, as epoch.counter"),
    integerColumn("history_len", "Transactions in its history"),
  ],
};

export function rowOf(node: Node, histories: HistoryTree): readonly ScopeValue[] {
  const zxid = (id: TransactionId): string => `${histories.epoch(id)}.${histories.counter(id)}`;
  const { role, current_epoch, accepted_epoch, last_zxid, last_committed } = node;
  return [
    ROLE_NAMES[role] as string,
    current_epoch,
    accepted_epoch,
    zxid(last_zxid),
    zxid(last_committed),
    histories.historyLength(last_zxid),
  ];
}
