import { ClusterFoundation } from "../cluster/cluster_foundation.ts";
import { clusterTimers } from "../cluster/cluster_timers.ts";
import type { EventKind, EventRules } from "../parts/events.ts";
import { RIGHT } from "./rules.ts";

export const events: readonly EventKind[] = [
  {
    kind: "elected",
    description: "A candidate has votes from a quorum and becomes the leader",
    section: "Node state",
    occursOnEveryCall: true,
    when: "in become_leader, after its step 3",
    members: [
      { name: "term", type: "integer", description: "The term that it leads" },
      { name: "votes", type: "integer", description: "Its votes, including its own" },
    ],
    words: ({ node, term, votes }) => `node ${node} is elected in term ${term} (votes: ${votes})`,
    mark: ({ term }) => ({
      isFilled: true,
      isElection: true,
      legend: "election won",
      label: `term ${term}`,
    }),
  },
  {
    kind: "injected",
    description: "A leader proposes a client command",
    begins: true,
    section: "Cluster loop",
    when: "in step 2 of a tick, before the payload is proposed",
    members: [
      { name: "term", type: "integer", description: "The term of the entry" },
      { name: "index", type: "integer", description: "The index of the entry" },
      { name: "payload", type: "text", description: "The command" },
    ],
    words: ({ node, term, index, payload }) =>
      `node ${node} proposes ${payload} at index ${index}, in term ${term}`,
    mark: ({ payload }) => ({ isFilled: true, legend: "proposal", label: String(payload) }),
  },
  {
    kind: "no_op",
    description: "A leader appends an empty entry",
    section: "on_tick",
    when: "by a Leader, after its step 2, if it appends one",
    members: [
      { name: "term", type: "integer", description: "The term of the entry" },
      { name: "index", type: "integer", description: "The index of the entry" },
    ],
    words: ({ node, term, index }) =>
      `node ${node} appends a no-op at index ${index}, in term ${term}`,
    mark: () => ({ isFilled: false, legend: "no-op", label: "no-op" }),
  },
];

export const timers = clusterTimers(
  "election_deadline",
  "by a Follower or Candidate, when t >= election_deadline, before start_election",
  "by a Leader, when t >= heartbeat_due, before step 1",
);

export const eventRules: EventRules = {
  foundation: (values) => new ClusterFoundation(values, RIGHT),
  arrival: 'raft.md, "The network"',
  loss: 'raft.md, "Cluster loop"',
  tick: 'raft.md, "on_tick"',
};
