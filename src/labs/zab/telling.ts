import type { IsLeader } from "../cluster/leader_contact.ts";
import { isMessage, type MessageArrival } from "../parts/events.ts";
import { partsOf } from "../parts/reasons.ts";
import { counted, type Telling } from "../parts/telling.ts";
import { hidden as columns } from "./scope.ts";

const LEADER = columns.findIndex(({ name }) => name === "leader");
const VOTE_VIEW = columns.findIndex(({ name }) => name === "vote_view");

export interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

interface Vote {
  readonly epoch: number;
  readonly zxid: Zxid;
  readonly candidate: number;
}

export const zxidText = ({ epoch, counter }: Zxid): string => `${epoch}.${counter}`;

const upTo = (zxid: number | string) =>
  zxid === "0.0" ? "no transaction" : `transactions up to ${zxid}`;

function isAfter({ epoch, counter }: Zxid, other: string): boolean {
  const [others = 0, from = 0] = other.split(".").map(Number);
  return epoch > others || (epoch === others && counter > from);
}

/** Whether a message sets the election timer of a node with this row anew, as only a leader's do. */
export const isLeader: IsLeader = ({ type, contents }, [role, , accepted_epoch]) => {
  if (type === "NewEpoch" || type === "NewLeader") {
    return Number(contents["epoch"]) >= Number(accepted_epoch);
  }
  if (role !== "Following") return false;
  if (type === "Propose") {
    return (contents["transaction"] as { zxid: Zxid }).zxid.epoch === accepted_epoch;
  }
  return (type === "Heartbeat" || type === "Commit") && contents["epoch"] === accepted_epoch;
};

/** Why a node with this row votes for another that a message names: the newer history wins, then the higher id. */
function whyPreferred(
  { type, to, contents }: MessageArrival,
  [, current_epoch, , last_zxid]: readonly (number | string)[],
  leader: number,
): string {
  const { epoch, zxid, candidate } = contents as unknown as Vote;
  if (type !== "LookForLeader" || candidate !== leader || candidate === to) return "";
  if (epoch > Number(current_epoch) || isAfter(zxid, String(last_zxid))) {
    return "its history is newer";
  }
  const isEqual = epoch === current_epoch && zxidText(zxid) === last_zxid;
  return isEqual && candidate > to ? "among equal histories, the highest id wins" : "";
}

/** docs/specification/zab.md, "Handlers". */
export const telling: Telling = {
  values: {
    role: (role) =>
      role === "Looking" ? "looks for a leader" : `is ${String(role).toLowerCase()}`,
    current_epoch: (epoch) => `has the history of ${epoch === 0 ? "no epoch" : `epoch ${epoch}`}`,
    accepted_epoch: (epoch) => `has accepted ${epoch === 0 ? "no epoch" : `epoch ${epoch}`}`,
    last_zxid: (zxid) => `has ${upTo(zxid)}`,
    last_committed: (zxid) => `has committed ${upTo(zxid)}`,
    history_len: (count) => `has ${counted(count, "transaction", "transactions")}`,
    acked(value) {
      const [peer, zxid = ""] = String(value).split(":");
      return `notes that node ${peer} has ${upTo(zxid)}`;
    },
  },
  losses: { "committed-prefixes-agree": "replaces" },
  committed: "last_committed",
  of_log: ["current_epoch", "last_zxid", "last_committed", "history_len"],
  support: {
    word: "votes",
    of(node, [role], own) {
      const votes = role === "Following" ? [] : String(own[VOTE_VIEW]).split(" ");
      const voters = votes
        .map((vote) => vote.split(":").map(Number))
        .flatMap(([voter, candidate]) => (candidate === node ? [voter] : []));
      // A node that votes for another one is no candidate.
      return voters.includes(node) ? voters.join(" ") : "";
    },
  },
  message({ type, from, contents }, to, { commands: [commands] }) {
    const { epoch, candidate, leader, accepted_epoch } = contents as Record<string, number>;
    const { zxid, transaction, history } = contents as {
      zxid: Zxid;
      transaction: { payload: string };
      history: { history_len: number };
    };
    switch (type) {
      case "LookForLeader":
        return `tells ${to} that it votes for ${candidate === from ? "itself" : `node ${candidate}`}`;
      case "Vote":
        // Only with a bug.
        if (leader === -1) return `tells ${to} that it follows nobody`;
        return `tells ${to} that it ${leader === from ? "leads" : `follows node ${leader}`}`;
      case "NewEpoch":
        // Once a majority has accepted the epoch, those that are late are asked.
        return `${contents["current_epoch"] === epoch ? "leads" : "begins"} epoch ${epoch} and asks ${to} to accept it`;
      case "AckEpoch":
        return `accepts epoch ${epoch} of ${to}`;
      case "RejectEpoch":
        return `refuses ${to}: node ${from} has accepted epoch ${accepted_epoch}`;
      case "NewLeader":
        return `sends ${to} its ${history.history_len === 0 ? "empty " : ""}history for epoch ${epoch}`;
      case "AckLeader":
        return `confirms the history of ${to} and follows in epoch ${epoch}`;
      case "Propose":
        return `sends ${to} ${transaction.payload}`;
      case "Ack":
        return `tells ${to} that it has ${commands ?? zxidText(zxid)}`;
      case "Commit":
        return `tells ${to} to commit ${commands ?? `up to ${zxidText(zxid)}`}`;
      case "Heartbeat": {
        const news = commands == null ? "" : `, with word that it has committed ${commands}`;
        return `sends ${to} a heartbeat as the leader of epoch ${epoch}${news}`;
      }
      default:
        return null;
    }
  },
  about({ type, contents }, _sender, [, , , , committed]) {
    const { zxid, last_committed } = contents as { zxid: Zxid; last_committed: Zxid };
    if (type === "Ack") return [{ last: zxidText(zxid) }];
    const told = type === "Commit" ? zxid : type === "Heartbeat" ? last_committed : null;
    if (told === null || !isAfter(told, String(committed))) return [];
    return [{ after: String(committed), last: zxidText(told), isMore: true }];
  },
  reads({ event, cause, before, after }) {
    if (before["last_committed"] !== after["last_committed"] && event === cause)
      return [after["last_committed"]];
    const { type, zxid, last_zxid, transaction } = partsOf<{
      type?: string;
      zxid?: Zxid;
      last_zxid?: Zxid;
      transaction?: { zxid: Zxid };
    }>(event ?? cause);
    const named = type === "Heartbeat" ? undefined : (zxid ?? last_zxid ?? transaction?.zxid);
    // A node that enters a state has compared the sender's history with its own.
    return named ? [zxidText(named), event === null ? before["last_zxid"] : undefined] : [];
  },
  timer({ timer }, before, after, noLeader, isRight) {
    if (timer !== "election" || after !== "Looking") return null;
    const led = isRight ? "hears from too few others" : "has led until now,";
    const why = before === "Leading" ? led : noLeader;
    return `${why} and looks for a leader`;
  },
  states: {
    Looking: ["looks for a leader", "look for a leader"],
    Following: ["follows a leader now", "follow a leader now"],
    Leading: ["leads now", "lead now"],
  },
  became({ cause, before, after: [role], hidden }) {
    const message = cause !== null && isMessage(cause) ? cause : null;
    const isVote = message?.type === "Vote" || message?.type === "LookForLeader";
    if (role === "Leading" && isVote) {
      return ["has enough votes and leads now", "have enough votes and lead now"];
    }
    if (role !== "Following") return null;
    const leader = hidden[LEADER] === undefined ? "a leader" : `node ${hidden[LEADER]}`;
    if (isVote) {
      // Enough for the node: with a bug, that may be no quorum.
      const votes = `enough votes for ${leader}`;
      const why = whyPreferred(message, before, Number(hidden[LEADER]));
      return [`has ${votes} and follows it now`, `have ${votes} and follow it now`, why];
    }
    const epoch = message?.contents["epoch"];
    const leads = epoch === undefined ? " now" : `, which leads epoch ${epoch}`;
    return [`follows ${leader}${leads}`, `follow ${leader}${leads}`];
  },
  commits([, , , , before], [role, , , , after]) {
    if (role !== "Leading" || before === after) return null;
    return { after: String(before), last: String(after) };
  },
  isLeader,
  log: {
    name: "history",
    mayLose: ({ type }, [, , , , , length]) => type === "NewLeader" && Number(length) > 0,
    committed([, , , last, committed, length]) {
      const [epoch, counter] = String(last).split(".").map(Number) as [number, number];
      const [own, up_to] = String(committed).split(".").map(Number) as [number, number];
      // Of an earlier epoch, it is one of those before the last epoch.
      return Number(length) - counter + (own === epoch ? up_to : 0);
    },
  },
};
