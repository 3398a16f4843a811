import type { IsLeader } from "../cluster/leader_contact.ts";
import { partsOf } from "../parts/reasons.ts";
import { counted, type Telling } from "../parts/telling.ts";
import { hidden } from "./scope.ts";

const PROMISES = hidden.findIndex(({ name }) => name === "promises");
/** How many values of a promise are named. */
const LISTED = 5;

export interface Ballot {
  readonly round: number;
  readonly proposer: number;
}

export const ballotText = ({ round, proposer }: Ballot): string => `${round}.${proposer}`;
export const shown = (value: string): string => (value === "" ? "a no-op" : value);

/** Whether a message sets the election timer of a node with this row anew, as only a leader's do. */
export const isLeader: IsLeader = ({ type, contents }, [, promised]) => {
  const ballot =
    type === "Heartbeat"
      ? contents["ballot"]
      : type === "Accept"
        ? (contents["proposal"] as { ballot: Ballot }).ballot
        : null;
  if (ballot === null) return false;
  const { round, proposer } = ballot as Ballot;
  const [own = 0, of = 0] = String(promised).split(".").map(Number);
  return round > own || (round === own && proposer >= of);
};

export const proposesAgain: NonNullable<Telling["proposesAgain"]> = ({ kind, next_slot }) =>
  kind === "elected" && Number(next_slot) > 0 ? String(Number(next_slot) - 1) : null;

/** docs/specification/paxos.md, "Handlers". */
export const telling: Telling = {
  values: {
    role: (role) => `is a ${String(role).toLowerCase()}`,
    promised: (ballot) => `has promised ${ballot === "0.0" ? "no ballot" : `ballot ${ballot}`}`,
    my_ballot: (own) =>
      own === "0.0" ? "has never been a candidate" : `was last a candidate with ballot ${own}`,
    accepts_len: (count) => `has accepted ${counted(count, "value", "values")}`,
    learned_len: (count) => `knows ${counted(count, "decision", "decisions")}`,
    first_unlearned: (slot) => `knows the decisions before slot ${slot}`,
    learned_no_ops: (count) => `knows ${counted(count, "decided no-op", "decided no-ops")}`,
  },
  losses: { agreement: "replaces", "learned-stays": "replaces" },
  committed: "learned_len",
  of_log: ["accepts_len", "learned_len", "first_unlearned", "learned_no_ops"],
  support: {
    word: "promises",
    of: (_, [role], own) => (role === "Follower" ? "" : String(own[PROMISES])),
    givenIn: ({ type, contents }) =>
      type === "Promise" ? ballotText(contents["ballot"] as Ballot) : null,
  },
  carried: {
    type: "Promise",
    member: "accepts",
    words(log) {
      const all = [...log].flatMap((entry) => {
        const { command, reign } = entry.accepted ?? entry;
        return reign === "" ? [] : `slot ${entry.id}: ${shown(command)}, ballot ${reign}`;
      });
      const earlier = all.length > LISTED ? [`${all.length - LISTED} earlier`] : [];
      return `[${[...earlier, ...all.slice(0, LISTED).reverse()].join("; ")}]`;
    },
  },
  arrival({ kind, type, from, to, sent, contents }) {
    if (type !== "Promise" || kind === "lost") return null;
    const { accepts_len } = contents["accepts"] as { accepts_len: number };
    const values = counted(accepts_len, "accepted value", "accepted values");
    return `node ${from}'s promise from tick ${sent} reaches node ${to}${accepts_len === 0 ? "" : `, with ${values}`}`;
  },
  message({ type, from, contents }, to, { commands: [value_accepted] }) {
    const { ballot, promised } = contents as { ballot: Ballot; promised: Ballot };
    const { slot, value } = (contents["proposal"] ?? contents["decision"] ?? {}) as {
      slot: number;
      value: string;
    };
    switch (type) {
      case "Prepare":
        return `asks ${to} to promise ballot ${ballotText(ballot)}, its own of round ${ballot.round}`;
      case "Promise": {
        const { accepts_len } = contents["accepts"] as { accepts_len: number };
        const values = counted(accepts_len, "accepted value", "accepted values");
        const sent = accepts_len === 0 ? "" : `, and sends ${values}`;
        return `promises ${to} ballot ${ballotText(ballot)}${sent}`;
      }
      case "Accept":
        return `asks ${to} to accept ${shown(value)} in slot ${slot}`;
      case "Accepted":
        return `tells ${to} that it has accepted ${value_accepted ?? "the value"} in slot ${slot}`;
      case "Decided":
        return `tells ${to} that ${shown(value)} is decided for slot ${slot}`;
      case "Heartbeat":
        return `sends ${to} a heartbeat as the leader of ballot ${ballotText(ballot)}`;
      case "CatchUp":
        return `asks ${to} for the decisions from slot ${contents["first_unlearned"]} on`;
      default:
        return `refuses ballot ${ballotText(ballot)} of ${to}: node ${from} has promised ballot ${ballotText(promised)}`;
    }
  },
  about({ type, contents }) {
    if (type !== "Accepted") return [];
    return [{ last: String((contents["proposal"] as { slot: number }).slot) }];
  },
  reads({ event, cause }) {
    const { type, slot, proposal, decision } = partsOf<{
      type?: string;
      slot?: number;
      proposal?: { slot: number };
      decision?: { slot: number };
    }>(event);
    if (type !== "CatchUp") return [slot ?? (proposal ?? decision)?.slot];
    const { first_unlearned } = partsOf<{ first_unlearned: number }>(cause);
    return [partsOf<{ first_unlearned: number }>(event).first_unlearned, first_unlearned - 1];
  },
  event({ kind, node, slot, value, round, by }, { holders, isRight }) {
    switch (kind) {
      // The timer and the messages say so.
      case "campaigned":
      case "promised":
        return null;
      case "elected":
        return `node ${node} has enough promises and leads under ballot ${round}.${node}`;
      case "decided": {
        const what = `node ${node} decides ${shown(String(value))} for slot ${slot}`;
        return `${what}: ${holders(node, String(slot))} accepted it`;
      }
      case "deposed":
        return isRight
          ? `node ${node} steps down: ballot ${round}.${by} is higher than its own`
          : `node ${node} steps down for ballot ${round}.${by}`;
      default:
        return undefined;
    }
  },
  writesTo({ type, contents }) {
    if (type !== "Accept" && type !== "Decided") return null;
    const { slot } = (contents["proposal"] ?? contents["decision"]) as { slot: number };
    return String(slot);
  },
  proposesAgain,
  timer: ({ timer }, _before, _after, noLeader) =>
    timer === "election" ? `${noLeader} and stands for election` : null,
  states: {
    Follower: ["is a follower now", "are followers now"],
    Candidate: ["stands for election", "stand for election"],
    Leader: ["leads now", "lead now"],
  },
  isLeader,
};
