import { clusterNarration } from "../cluster/cluster_narration.ts";
import type { Votes } from "../lab.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";
import { LeaderSearches } from "./leader_searches.ts";

/** Summarises a run as elections and the epochs that their winners lead. */
export const narration = clusterNarration(
  {
    leading: "Leading",
    // Use accepted_epoch, because a new leader sets current_epoch only after discovery.
    reignOf: ([, , accepted_epoch]) => `epoch ${accepted_epoch}`,
    isAccepted: ([, current_epoch, accepted_epoch]) => current_epoch === accepted_epoch,
    commandIn: ({ kind, payload }) => (kind === "injected" ? String(payload) : null),
  },
  (_, first) => new LeaderSearches(first),
);

interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

/**
 * Tracks a transaction by zxid from Propose to Commit. Ignores heartbeats, which repeat old zxids.
 */
export const tracking: ProposalTracking = {
  name: "zxid",
  committed: "last_committed",
  idsInMessage({ type, contents }) {
    if (type === "Propose") return [text((contents["transaction"] as { zxid: Zxid }).zxid)];
    if (type === "Ack" || type === "Commit") return [text(contents["zxid"] as Zxid)];
    return [];
  },
};

function text({ epoch, counter }: Zxid): string {
  return `${epoch}.${counter}`;
}

export const votes: Votes = {
  word: "vote",
  of(node, { role, vote_view }) {
    const all = role === "Following" ? [] : String(vote_view).split(" ");
    const voters = all
      .map((vote) => vote.split(":").map(Number))
      .flatMap(([voter, candidate]) => (candidate === node ? [voter] : []));
    // A node that votes for another node isn't a candidate.
    return voters.includes(node) ? voters.join(" ") : "";
  },
};
