import { Candidacies } from "../cluster/candidacies.ts";
import { clusterNarration } from "../cluster/cluster_narration.ts";
import type { Votes } from "../lab.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";

const leading = "Leader";

/** Summarises a run as elections, one per term. */
export const narration = clusterNarration(
  {
    leading,
    reignOf: ([, current_term]) => `term ${current_term}`,
    commandIn: ({ kind, payload }) => (kind === "injected" ? String(payload) : null),
  },
  (context) =>
    new Candidacies(
      {
        leading,
        candidateRole: "Candidate",
        noun: "term",
        support: "vote",
        numberOf: ([, current_term]) => String(current_term),
        requestIn: ({ type, contents }) =>
          type === "RequestVote" ? String(contents["term"]) : null,
        replyIn: ({ type, contents }) =>
          type === "RequestVoteReply"
            ? { number: String(contents["term"]), isYes: contents["granted"] === true }
            : null,
        reportedIn: ({ contents }) => String(contents["term"]),
        isFromLeader: ({ type }) => type === "AppendEntries",
      },
      context,
    ),
);

/** An entry's id is its index, so an entry that overwrites another has the same id. */
export const tracking: ProposalTracking = {
  name: "index",
  committed: "commit_index",
  idsInMessage({ type, contents }) {
    if (type === "AppendEntries") {
      const { index } = contents["prev"] as { index: number };
      const count = contents["entries"] as number;
      return Array.from({ length: count }, (_, i) => String(index + 1 + i));
    }
    const isMatch = type === "AppendReply" && contents["ok"] === true && contents["match"] !== 0;
    return isMatch ? [String(contents["match"])] : [];
  },
};

export const votes: Votes = {
  word: "vote",
  of: (_, { role, voters }) => (role === "Follower" ? "" : String(voters)),
};
