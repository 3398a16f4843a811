import { Candidacies } from "../cluster/candidacies.ts";
import { clusterNarration } from "../cluster/cluster_narration.ts";
import type { Votes } from "../lab.ts";
import type { ProposalTracking } from "../parts/log_entry.ts";

/** The field that contains the slot, by message type. */
const MEMBERS: Readonly<Record<string, string>> = {
  Accept: "proposal",
  Accepted: "proposal",
  Decided: "decision",
};

/** A proposal's id is its slot, whatever the ballot. */
export const tracking: ProposalTracking = {
  name: "slot",
  committed: "learned_len",
  idsInMessage({ type, contents }) {
    const member = MEMBERS[type];
    return member === undefined ? [] : [String((contents[member] as { slot: number }).slot)];
  },
};

interface Ballot {
  readonly round: number;
  readonly proposer: number;
}

const leading = "Leader";
const text = (ballot: unknown): string => {
  const { round, proposer } = ballot as Ballot;
  return `${round}.${proposer}`;
};

/** Summarises a run as elections, one per ballot. */
export const narration = clusterNarration(
  {
    leading,
    reignOf: ([, , my_ballot]) => `under ballot ${my_ballot}`,
    commandIn: ({ kind, value }) => (kind === "injected" ? String(value) : null),
  },
  (context) =>
    new Candidacies(
      {
        leading,
        candidateRole: "Candidate",
        noun: "ballot",
        support: "promise",
        numberOf: ([, , my_ballot]) => String(my_ballot),
        requestIn: ({ type, contents }) => (type === "Prepare" ? text(contents["ballot"]) : null),
        replyIn({ type, contents }) {
          const isAnswer = type === "Promise" || type === "Nack";
          return isAnswer ? { number: text(contents["ballot"]), isYes: type === "Promise" } : null;
        },
        reportedIn({ type, contents }) {
          if (type === "Nack") return text(contents["promised"]);
          if (type === "Accept") return text((contents["proposal"] as { ballot: Ballot }).ballot);
          return type === "Prepare" || type === "Heartbeat" ? text(contents["ballot"]) : null;
        },
      },
      context,
    ),
);

export const votes: Votes = {
  word: "promise",
  of: (_, { role, promises }) => (role === "Follower" ? "" : String(promises)),
};
