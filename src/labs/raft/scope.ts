import { electionDeadline } from "../cluster/election_deadline.ts";
import type { Scope, ScopeColumn, ScopeValue } from "../lab.ts";
import {
  flagColumn,
  formatByNode,
  formatFlag,
  formatNodeSet,
  integerColumn,
  textColumn,
} from "../parts/trace_columns.ts";
import { MESSAGE_NAMES } from "./messages.ts";
import { FOLLOWER, LEADER, NONE, type Node, ROLE_NAMES } from "./node.ts";

/** Node state that isn't in the dump, in the order of {@link hiddenRowOf}. */
export const hidden: readonly ScopeColumn[] = [
  integerColumn(
    "election_deadline",
    "The tick in which its election timer expires; a leader has none",
  ),
  integerColumn("heartbeat_due", "For a leader: the tick of its next heartbeat"),
  textColumn("voters", "The nodes that voted for it in its last candidacy, including itself"),
  textColumn(
    "next_index",
    "For a leader: how many entries each peer probably has, as peer:entries",
  ),
  textColumn(
    "match_index",
    "For a leader: how many entries each peer certainly has, as peer:entries",
  ),
  flagColumn("tail_seen", "For a leader: whether a follower has entries beyond those it was sent"),
  integerColumn("waiting", "Commands waiting for a leader, across the cluster"),
];

export function hiddenRowOf(node: Node, waiting: number): readonly ScopeValue[] {
  const state = node.hidden();
  const nodes = state.next_index.length;
  const formatPeerValues = (values: Int32Array): string =>
    node.role === LEADER
      ? formatByNode(
          values.map((value, id) => (id === node.id ? -1 : value)),
          (value) => (value < 0 ? null : String(value)),
        )
      : "none";
  return [
    electionDeadline(node),
    state.heartbeat_due,
    formatNodeSet(state.votes, nodes),
    formatPeerValues(state.next_index),
    formatPeerValues(state.match_index),
    formatFlag(state.tail_seen),
    waiting,
  ];
}

/** The columns are in the order of {@link rowOf}. */
export const scope: Scope = {
  row_name: "node",
  state: "role",
  reign: { column: "current_term", word: "term" },
  message_types: MESSAGE_NAMES,
  hidden,
  columns: [
    { name: "role", type: "text", values: ROLE_NAMES, description: "Its role, as in the dump" },
    integerColumn("current_term", "The latest term that it knows"),
    textColumn("voted_for", "The node for which it has voted in that term, or none"),
    integerColumn(
      "votes",
      "Its votes as a candidate or leader, including its own; 0 for a follower",
    ),
    integerColumn("log_len", "Entries in its log"),
    integerColumn("last_term", "The term of the last entry; 0 if the log is empty"),
    integerColumn("commit_index", "Entries that it knows to be committed"),
  ],
};

export function rowOf(node: Node): readonly ScopeValue[] {
  const { role, current_term, voted_for, votes, length, last_term, commit_index } = node;
  return [
    ROLE_NAMES[role] as string,
    current_term,
    voted_for === NONE ? "none" : String(voted_for),
    role === FOLLOWER ? 0 : votes.size,
    length,
    last_term,
    commit_index,
  ];
}
