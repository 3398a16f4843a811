import { clusterNarration } from "../cluster/cluster_narration.ts";
import { watchLogs } from "../cluster/log_watcher.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";
import { LeaderSearches } from "./leader_searches.ts";
import { isLeader } from "./telling.ts";

/** Elections of the fast leader election: docs/specification/zab.md, "Handlers". */
export const narration = clusterNarration(
  {
    leading: "Leading",
    // A leader has promised itself its epoch before it has the history of it.
    reignOf: ([, , accepted_epoch]) => `epoch ${accepted_epoch}`,
    isAccepted: ([, current_epoch, accepted_epoch]) => current_epoch === accepted_epoch,
    commandIn: ({ kind, payload }) => (kind === "injected" ? String(payload) : null),
    isLeader,
    watchLogs: watchLogs(4),
  },
  (context, first) => new LeaderSearches(context, first),
);

interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

/** A transaction's id is its zxid, from its Propose to its Commit. Heartbeats repeat older zxids, so they don't count. */
export const tracking: ProposalTracking = {
  name: "zxid",
  ofMessage({ type, contents }) {
    if (type === "Propose") return [text((contents["transaction"] as { zxid: Zxid }).zxid)];
    if (type === "Ack" || type === "Commit") return [text(contents["zxid"] as Zxid)];
    return [];
  },
};

function text({ epoch, counter }: Zxid): string {
  return `${epoch}.${counter}`;
}
