import type { IsLeader } from "../cluster/leader_contact.ts";
import { rulesWith } from "../parts/bug.ts";
import { isMessage, type MessageArrival } from "../parts/events.ts";
import type { Rows } from "../parts/narration.ts";
import { partsOf } from "../parts/reasons.ts";
import { counted, type DecidedRequest, type Telling } from "../parts/telling.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { RIGHT } from "./rules.ts";
import { hidden } from "./scope.ts";

const COMMIT_INDEX = 6;
const VOTERS = hidden.findIndex(({ name }) => name === "voters");

/** Why a node with this row has refused its vote in a term, of one node and of several; null if its row does not say. */
export function refusalOf(
  node: number,
  [, current_term, voted_for]: Rows[number],
  term: number,
): readonly [one: string, several: string] | null {
  if (current_term !== term || voted_for === "none") return null;
  if (voted_for === String(node)) {
    return ["it has voted for itself", "they have voted for themselves"];
  }
  return [`it has voted for node ${voted_for}`, `they have voted for node ${voted_for}`];
}

/** What speaks against a vote, by the right rules. */
function objectionsTo({ request, row }: DecidedRequest) {
  const { term, last_index, last_term } = request.contents;
  const [, current_term, voted_for, , length, own_last_term] = row;
  const ahead = Number(own_last_term) - Number(last_term) || Number(length) - Number(last_index);
  const isOther = voted_for !== "none" && voted_for !== String(request.from);
  const voted = voted_for === String(request.to) ? "itself" : `node ${voted_for}`;
  const ends =
    last_index === 0
      ? `it is empty, node ${request.to}'s ends in term ${own_last_term}`
      : last_term === own_last_term
        ? `it ends in term ${last_term} like node ${request.to}'s, but is shorter`
        : `it ends in term ${last_term}, node ${request.to}'s in term ${own_last_term}`;
  return {
    log: ahead > 0 ? `node ${request.from}'s log is behind (${ends})` : null,
    vote: current_term === term && isOther ? voted : null,
  };
}

/** Why a node refuses its vote; null if its state doesn't show that. */
function whyRefused(decided: DecidedRequest): string | null {
  const { request, row, bugs } = decided;
  if (Number(row[1]) > Number(request.contents["term"]))
    return `node ${request.to} is in term ${row[1]} already`;
  const { log, vote } = objectionsTo(decided);
  // Either may be the one that an unknown program ignores.
  if (bugs === null && log !== null && vote !== null) return null;
  const rules = rulesWith(RIGHT, protocolBugs, bugs ?? []);
  // A program that compares logs wrongly may have refused only because of its vote.
  const isOfLog = rules.voteComparesLogs && !(rules.wrongLogOrder && vote !== null);
  if (log !== null && isOfLog) return log;
  return vote !== null && rules.voteIsGivenOnce ? `node ${request.to} has voted for ${vote}` : null;
}

/** Tells a vote that a right node refuses; null of a right vote. */
function wrongVote(decided: DecidedRequest): string | null {
  const { from, contents } = decided.request;
  const { log, vote } = objectionsTo(decided);
  const { term } = contents;
  if (vote !== null) {
    return `votes for node ${from}, though it has already voted for ${vote} in term ${term}`;
  }
  return log === null ? null : `votes for node ${from} in term ${term}, though ${log}`;
}

function isUnfit({ type, contents }: MessageArrival, [, , , , length, last_term]: Rows[number]) {
  if (type !== "AppendEntries") return false;
  const { index, term } = contents["prev"] as { index: number; term: number };
  return index > Number(length) || (index === length && term !== last_term);
}

/** Says whether a node refuses the leader or only its log, and why; null if its state doesn't show that. */
function refusedAppend({ request, row }: DecidedRequest, to: string, isRight?: boolean) {
  const who = `node ${request.to}`;
  if (!isLeader(request, row))
    return `refuses ${to} as its leader: ${who} is in term ${row[1]} already`;
  // A row has only the last entry.
  if (!isRight && !isUnfit(request, row)) return null;
  const { index, term } = request.contents["prev"] as { index: number; term: number };
  return `refuses ${to}'s message, because their logs don't match: ${who} lacks entry ${index} of term ${term}`;
}

/** Whether a message sets the election timer of a node with this row anew, as only a leader's do. */
export const isLeader: IsLeader = ({ type, contents }, [, term]) =>
  type === "AppendEntries" && Number(contents["term"]) >= Number(term);

/** docs/specification/raft.md, "Handlers". */
export const telling: Telling = {
  isHeartbeat: ({ type, contents }) => type === "AppendEntries" && contents["entries"] === 0,
  values: {
    role: (role) => `is a ${String(role).toLowerCase()}`,
    current_term: (term) => `is in term ${term}`,
    voted_for: (id) => (id === "none" ? "is free to vote" : `has given its vote to node ${id}`),
    votes: (votes) => `counts ${counted(votes, "vote", "votes")} in its favour`,
    log_len: (count) => `has ${counted(count)} in its log`,
    last_term: (term) => (term === 0 ? "has an empty log" : `has a log that ends in term ${term}`),
    commit_index: (count) => `has committed ${counted(count)}`,
    match_index(value) {
      const [peer, count = ""] = String(value).split(":");
      return `notes that node ${peer} has ${counted(Number(count))}`;
    },
    next_index(value) {
      const [peer, count] = String(value).split(":");
      return `will send node ${peer} its log from entry ${Number(count) + 1} on`;
    },
  },
  losses: {
    "leader-complete": "lacks",
    "committed-prefixes-agree": "replaces",
    "leader-has-committed": "lacks",
    "logs-match": "forks",
  },
  votedWithout(leader, holders, all, entry) {
    const { current_term: term, last_term: last } = all[leader] ?? {};
    for (const node of holders) {
      const { current_term, voted_for, last_term } = all[node] ?? {};
      const isVoter = current_term === term && voted_for === String(leader);
      if (isVoter && Number(last_term) < Number(last)) {
        return `Node ${node} has ${entry}, but has voted for node ${leader}. That is allowed: the last entry of node ${leader} has term ${last}, its own only term ${last_term}.`;
      }
    }
    return null;
  },
  committed: "commit_index",
  of_log: ["log_len", "last_term", "commit_index"],
  support: {
    word: "votes",
    of: (_, [role], own) => (role === "Follower" ? "" : String(own[VOTERS])),
    givenIn: ({ contents }) => (contents["granted"] === true ? String(contents["term"]) : null),
  },
  request: "RequestVote",
  wrongly(decided, changes) {
    const candidate = String(decided.request.from);
    const isGranted = changes.some((one) => one.name === "voted_for" && one.after === candidate);
    return isGranted ? wrongVote(decided) : null;
  },
  arrival({ kind, from, to, sent, contents }) {
    if (contents["granted"] !== true) return null;
    return kind === "lost"
      ? `node ${from} sent node ${to} its vote in tick ${sent}`
      : `node ${from}'s vote from tick ${sent} reaches node ${to}`;
  },
  message({ type, contents }, to, { receiver, commands, decided, isRight }) {
    const answered = (request: string) => (decided?.request.type === request ? decided : null);
    const { term, granted, entries, commit, ok, match } = contents as Record<string, number>;
    switch (type) {
      case "RequestVote":
        return `asks ${to} for a vote in term ${term}`;
      case "RequestVoteReply": {
        const asked = answered("RequestVote");
        if (granted) return (asked && wrongVote(asked)) ?? `votes for ${to} in term ${term}`;
        const why = asked && whyRefused(asked);
        return `refuses ${to} its vote${why ? `: ${why}` : ""}`;
      }
      case "AppendEntries": {
        const committed = commands[entries === 0 ? 0 : 1] ?? null;
        if (entries === 0) {
          const news = committed === null ? "" : `, with word that it has committed ${committed}`;
          return `sends ${to} a heartbeat as the leader of term ${term}${news}`;
        }
        const { index } = contents["prev"] as { index: number };
        const last = index + (entries as number);
        const numbers = entries === 1 ? `entry ${last}` : `entries ${index + 1} to ${last}`;
        // "a batch of" keeps the count apart from the node's id, which stands right before it.
        const sent =
          commands[0] == null
            ? numbers
            : `${(entries as number) > 3 ? "a batch of " : ""}${commands[0]}`;
        if (committed === null) return `sends ${to} ${sent}`;
        const isAll = index === receiver[COMMIT_INDEX] && last === commit;
        if (isAll) return `sends ${sent} to ${to}, marked as committed`;
        return `sends ${to} ${sent}, and word that it has committed ${committed}`;
      }
      default:
        if (!ok) {
          const asked = answered("AppendEntries");
          return (asked && refusedAppend(asked, to, isRight)) ?? `refuses what ${to} sent`;
        }
        return match === 0 ? null : `tells ${to} that it has ${commands[0] ?? `entry ${match}`}`;
    }
  },
  about({ type, contents }, [, current_term, , , , last_term], [, , , , , , committed]) {
    const { term, entries, commit, ok, match } = contents as Record<string, number>;
    // In a later term the sender may have lost them, unless its log still ends with an entry of its own.
    if (term !== current_term && term !== last_term) return [];
    if (type === "AppendReply") return ok && match !== 0 ? [{ last: String(match) }] : [];
    if (type !== "AppendEntries") return [];
    const { index } = contents["prev"] as { index: number };
    const sent = { after: String(index), last: String(index + (entries as number)) };
    const news = { after: String(committed), last: String(commit), isMore: true };
    return [
      ...(entries === 0 ? [] : [sent]),
      ...((commit as number) > Number(committed) ? [news] : []),
    ];
  },
  reads({ event, cause, before: { log_len, commit_index }, after }) {
    const { kind, type, ok, match } = partsOf<Record<string, number | string>>(event);
    if (kind === "no_op") return [log_len, after["log_len"]];
    if (type === "RequestVote") return [log_len];
    const { last_index, prev, entries } = partsOf<{
      last_index: number;
      prev?: { index: number };
      entries: number;
    }>(type === "AppendEntries" ? event : cause);
    if (type === "RequestVoteReply") return [last_index, log_len];
    const committed = after["commit_index"] === commit_index ? [] : [after["commit_index"]];
    if (type === "AppendReply" && ok) return [...committed, match];
    if (prev === undefined) return [];
    if (type === "AppendReply") return [prev.index, Math.min(prev.index, Number(log_len))];
    if (entries === 0) return committed;
    return [prev.index, prev.index + entries, ...committed, prev.index + 1];
  },
  event({ kind, node, term, votes, index }, { nodes, row, isRight }) {
    if (kind === "elected") {
      return `node ${node} is elected in term ${term} with ${votes} of ${nodes} votes`;
    }
    if (kind !== "no_op") return undefined;
    const committed = Number(row(node)[COMMIT_INDEX]);
    const why =
      committed < Number(index) - 1
        ? "older entries are still uncommitted, and can only commit together with it"
        : "a follower has entries that the leader lacks, and drops them for it";
    return `node ${node} appends a no-op at index ${index}, in term ${term}${isRight ? `: ${why}` : ""}`;
  },
  timer({ timer }, before, _after, noLeader) {
    if (timer !== "election") return null;
    // A right leader sets its timer anew when it steps down.
    const why = before === "Leader" ? "has led until now," : noLeader;
    return `${why} and stands for election`;
  },
  states: {
    Follower: ["is a follower now", "are followers now"],
    Candidate: ["stands for election", "stand for election"],
    Leader: ["leads now", "lead now"],
  },
  became({ cause, before, after: [role] }) {
    const [was, term] = before;
    if (cause === null || !isMessage(cause) || role !== "Follower") return null;
    const own = cause.contents["term"] as number;
    // A right node becomes a follower only on a newer term, or on a message from its term's leader.
    if (own <= Number(term) && !isLeader(cause, before)) return null;
    const leads = `node ${cause.from} leads term ${own}`;
    const [one, several] =
      own > Number(term)
        ? [`it learns of term ${own}`, `they learn of term ${own}`]
        : [leads, leads];
    if (was === "Leader") return [`steps down, because ${one}`, `step down, because ${several}`];
    return [`is a follower now, because ${one}`, `are followers now, because ${several}`];
  },
  commits([, , , , , , before], [role, , , , , , after]) {
    if (role !== "Leader" || Number(after) <= Number(before)) return null;
    return { after: String(before), last: String(after) };
  },
  ownTerm([role, term, , , , , committed]) {
    return role === "Leader" ? { term: String(term), committed: Number(committed) } : null;
  },
  isLeader,
  isUnfit,
  log: {
    name: "log",
    // The log of a node whose last entry is of the leader's term is a beginning of the leader's.
    mayLose({ type, contents }, [, , , , length, last_term]) {
      if (type !== "AppendEntries" || contents["entries"] === 0) return false;
      const { index } = contents["prev"] as { index: number };
      return index < Number(length) && Number(last_term) < Number(contents["term"]);
    },
    committed: ([, , , , , , commit_index]) => Number(commit_index),
  },
};
