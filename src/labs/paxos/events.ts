import { ClusterFoundation } from "../cluster/cluster_foundation.ts";
import { clusterTimers } from "../cluster/cluster_timers.ts";
import type { EventKind, EventRules, LabEvent } from "../parts/events.ts";
import { RIGHT } from "./rules.ts";

const VALUE = { name: "value", type: "text", description: "The value; empty for a no-op" } as const;
const ROUND = { name: "round", type: "integer", description: "The round of its ballot" } as const;

const formatValue = (value: unknown): string => (value === "" ? "no-op" : String(value));

function ballotOf({ round, node }: LabEvent): string {
  return `ballot ${round}.${node}`;
}

export const events: readonly EventKind[] = [
  {
    kind: "campaigned",
    description: "A node becomes a candidate with a new ballot",
    section: "Node state",
    occursOnEveryCall: true,
    when: "in start_election, after its step 4",
    members: [ROUND],
    words: (event) => `node ${event.node} becomes a candidate with ${ballotOf(event)}`,
    mark: ({ round }) => ({
      isFilled: false,
      legend: "candidacy, with its round",
      label: `${round}`,
    }),
  },
  {
    kind: "promised",
    description: "A candidate counts a promise",
    section: "Promise{b, a}",
    when: "after step 2, even if the sender had already promised. `by` is the sender",
    members: [
      { name: "by", type: "integer", description: "The node that has promised" },
      {
        name: "promises",
        type: "integer",
        description: "Nodes that have promised its ballot, including the candidate itself",
      },
    ],
    words: ({ node, by, promises }) =>
      `node ${node} has ${promises} promises, the last by node ${by}`,
    mark: ({ promises }) => ({ isFilled: false, legend: "promises counted", label: `${promises}` }),
  },
  {
    kind: "elected",
    description: "A candidate has promises from a quorum and becomes the leader",
    section: "Node state",
    occursOnEveryCall: true,
    when: "in win, after its step 2",
    members: [
      ROUND,
      {
        name: "next_slot",
        type: "integer",
        description: "The first slot for a new value. The leader re-proposes all lower slots",
      },
    ],
    words: (event) =>
      `node ${event.node} leads under ${ballotOf(event)}; new values start at slot ${event["next_slot"]}`,
    mark: ({ round }) => ({
      isFilled: true,
      isElection: true,
      legend: "election won, with its round",
      label: `${round}`,
    }),
  },
  {
    kind: "deposed",
    description: "A leader or candidate learns of a higher ballot and becomes a follower",
    section: "Node state",
    when: "in obey and on a Nack, if a Leader or Candidate becomes a Follower. The ballot is obey's b or the Nack's p, and `by` is its proposer",
    members: [
      { name: "round", type: "integer", description: "The round of that ballot" },
      { name: "by", type: "integer", description: "The proposer of that ballot" },
    ],
    words: ({ node, round, by }) => `node ${node} steps down for ballot ${round}.${by}`,
    mark: ({ by }) => ({
      isFilled: false,
      legend: "stepping down, with the proposer",
      label: `${by}`,
    }),
  },
  {
    kind: "filled",
    description: "A new leader proposes a no-op for a slot that has no value in any promise",
    section: "Node state",
    when: "in win, step 3, before the no-op is proposed",
    members: [{ name: "slot", type: "integer", description: "The slot" }],
    words: ({ node, slot }) => `node ${node} proposes a no-op for slot ${slot}`,
    mark: ({ slot }) => ({
      isFilled: false,
      legend: "no-op proposed, for its slot",
      label: `${slot}`,
    }),
  },
  {
    kind: "injected",
    description: "A leader proposes a client's value",
    begins: true,
    section: "Cluster loop",
    when: "in step 2 of a tick, before the value is proposed",
    members: [{ name: "slot", type: "integer", description: "The slot" }, VALUE],
    words: ({ node, slot, value }) => `node ${node} proposes ${value} for slot ${slot}`,
    mark: ({ value }) => ({ isFilled: true, legend: "proposal", label: String(value) }),
  },
  {
    kind: "decided",
    description: "A leader learns that a quorum has accepted its proposal",
    section: "Node state",
    when: "in try_decide, when it has learned the value and before it broadcasts Decided",
    members: [{ name: "slot", type: "integer", description: "The slot" }, VALUE],
    words: ({ node, slot, value }) => `node ${node} decides slot ${slot}: ${formatValue(value)}`,
    mark: ({ slot, value }) => ({
      isFilled: true,
      legend: value === "" ? "no-op decided, with its slot" : "value decided, with its slot",
      label: `${slot}`,
    }),
  },
];

export const timers = clusterTimers(
  "deadline",
  "by a Follower or Candidate, when t >= deadline, before start_election",
  "by a Leader, when t >= heartbeat_due, before step 1",
);

export const eventRules: EventRules = {
  foundation: (values) => new ClusterFoundation(values, RIGHT),
  arrival: 'paxos.md, "The network"',
  loss: 'paxos.md, "Cluster loop"',
  tick: 'paxos.md, "on_tick"',
};
