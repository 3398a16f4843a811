import { ClusterFoundation } from "../cluster/cluster_foundation.ts";
import { clusterTimers } from "../cluster/cluster_timers.ts";
import type { EventKind, EventRules } from "../parts/events.ts";
import { RIGHT } from "./rules.ts";

export const events: readonly EventKind[] = [
  {
    kind: "injected",
    description: "An established leader proposes a client command",
    begins: true,
    section: "Cluster loop",
    when: "in step 2 of a tick, before the payload is proposed",
    members: [{ name: "payload", type: "text", description: "The command" }],
    words: ({ node, payload }) => `node ${node} proposes ${payload}`,
    mark: ({ payload }) => ({ isFilled: true, legend: "proposal", label: String(payload) }),
  },
];

export const timers = clusterTimers(
  "election_deadline",
  "when t >= election_deadline, whatever the role, before any other action",
  "by a Leader, in step 2, when t >= heartbeat_due, before anything is sent",
);

export const eventRules: EventRules = {
  foundation: (values) => new ClusterFoundation(values, RIGHT),
  arrival: 'kernel.md, "Ticks and messages"',
  loss: 'zab.md, "Cluster loop"',
  tick: 'zab.md, "on_tick"',
  code_lines: 60,
};
