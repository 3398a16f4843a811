import { Candidacies } from "../cluster/candidacies.ts";
import { clusterNarration } from "../cluster/cluster_narration.ts";
import { watchLogs } from "../cluster/log_watcher.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";
import { isLeader, refusalOf } from "./telling.ts";

const leading = "Leader";

/** Elections by terms: docs/specification/raft.md, "Handlers". */
export const narration = clusterNarration(
  {
    leading,
    reignOf: ([, current_term]) => `term ${current_term}`,
    commandIn: ({ kind, payload }) => (kind === "injected" ? String(payload) : null),
    isLeader,
    watchLogs: watchLogs(6),
  },
  (context) =>
    new Candidacies(
      {
        leading,
        seeking: "Candidate",
        noun: "term",
        under: "in",
        support: "vote",
        supports: ["votes for it", "vote for it"],
        numberOf: ([, current_term]) => String(current_term),
        requestIn: ({ type, contents }) =>
          type === "RequestVote" ? String(contents["term"]) : null,
        answerIn: ({ type, contents }) =>
          type === "RequestVoteReply"
            ? { number: String(contents["term"]), isYes: contents["granted"] === true }
            : null,
        toldIn: ({ contents }) => String(contents["term"]),
        mustRefuse({ contents }, [, , , , length, last_term]) {
          const newer =
            Number(last_term) - Number(contents["last_term"]) ||
            Number(length) - Number(contents["last_index"]);
          return newer > 0 ? ["its log is newer", "their logs are newer"] : null;
        },
        hasRefused: (node, row, term) => refusalOf(node, row, Number(term)),
      },
      context,
    ),
);

/** An entry's id is its index. If the entry is overwritten, a later one has the same id. */
export const tracking: ProposalTracking = {
  name: "index",
  ofMessage({ type, contents }) {
    if (type === "AppendEntries") {
      const { index } = contents["prev"] as { index: number };
      const count = contents["entries"] as number;
      return Array.from({ length: count }, (_, i) => String(index + 1 + i));
    }
    const isMatch = type === "AppendReply" && contents["ok"] === true && contents["match"] !== 0;
    return isMatch ? [String(contents["match"])] : [];
  },
};
