import { electionDeadline } from "../cluster/election_deadline.ts";
import type { Scope, ScopeColumn, ScopeValue } from "../lab.ts";
import { formatNodeSet, integerColumn, textColumn } from "../parts/trace_columns.ts";
import type { Ballots } from "./ballots.ts";
import type { Cluster } from "./cluster.ts";
import { MESSAGE_NAMES } from "./messages.ts";
import { LEADER, type Node, ROLE_NAMES } from "./node.ts";
import { NONE } from "./pvalues.ts";

/** Node state that isn't in the dump, in the order of {@link hiddenRowOf}. */
export const hidden: readonly ScopeColumn[] = [
  integerColumn("deadline", "The tick of its next election; a leader has none"),
  integerColumn("heartbeat_due", "For a leader: the tick of its next heartbeat"),
  textColumn(
    "promises",
    "The nodes that promised its ballot in its last candidacy, including itself",
  ),
  textColumn("undecided", "For a leader: its first few undecided proposals, as slot:acceptors"),
  integerColumn("next_slot", "For a leader: the slot of the next new value"),
  integerColumn("waiting", "Values waiting for a leader, across the cluster"),
];

/** Show at most this many slots. A leader may have thousands of undecided ones. */
const MAX_REPORTED_SLOTS = 8;

export function hiddenRowOf(
  node: Node,
  { nodes }: Cluster,
  waiting: number,
): readonly ScopeValue[] {
  const state = node.hidden();
  return [
    electionDeadline(node),
    state.heartbeat_due,
    formatNodeSet(state.promises, nodes.length),
    undecided(node),
    state.next_slot,
    waiting,
  ];
}

function undecided(node: Node): string {
  const { proposals } = node.hidden();
  const reported: string[] = [];
  if (node.role !== LEADER) return "none";
  for (
    let slot = node.learned.first_gap;
    slot < proposals.end && reported.length < MAX_REPORTED_SLOTS;
    slot++
  ) {
    if (proposals.at(slot) === NONE || node.learned.has(slot)) continue;
    reported.push(`${slot}:${proposals.accepted(slot)}`);
  }
  return reported.length === 0 ? "none" : reported.join(" ");
}

/** The columns are in the order of {@link rowOf}. */
export const scope: Scope = {
  row_name: "node",
  state: "role",
  reign: { column: "promised", word: "ballot" },
  message_types: MESSAGE_NAMES,
  hidden,
  columns: [
    { name: "role", type: "text", values: ROLE_NAMES, description: "Its role, as in the dump" },
    textColumn(
      "promised",
      "The highest ballot that it has promised, as round.proposer; 0.0 if none",
    ),
    textColumn("my_ballot", "The ballot of its last candidacy, as round.proposer"),
    integerColumn("accepts_len", "Slots in which it has accepted a value: the length of its log"),
    integerColumn("learned_len", "Slots whose value it has learned"),
    integerColumn("first_unlearned", "The lowest slot that it hasn't learned"),
    integerColumn("learned_no_ops", "Learned slots with a no-op"),
  ],
};

export function rowOf(node: Node, ballots: Ballots): readonly ScopeValue[] {
  const text = (ballot: number): string => `${ballots.round(ballot)}.${ballots.proposer(ballot)}`;
  const { role, promised, my_ballot, accepts, learned } = node;
  return [
    ROLE_NAMES[role] as string,
    text(promised),
    text(my_ballot),
    accepts.size,
    learned.size,
    learned.first_gap,
    learned.no_ops,
  ];
}
