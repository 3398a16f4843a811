import {
  confirmedOnly,
  LOST,
  nodesIn,
  putOff,
  quorumOf,
  RESTARTS,
  TIMING,
  taken,
  unheard,
  unrestarted,
} from "../cluster/cluster_reasons.ts";
import { type EventFacts, type EventReason, partsOf, type Reasons } from "../parts/reasons.ts";
import { counted } from "../parts/telling.ts";

const DEADLINE = "election_deadline";

interface Request {
  readonly term: number;
  readonly last_index: number;
  readonly last_term: number;
}

interface Append {
  readonly term: number;
  readonly prev: { readonly index: number; readonly term: number };
  readonly entries: number;
  readonly commit: number;
}

function logOf(length: unknown, term: unknown): string {
  return length === 0 ? "was empty" : `ended with entry ${length} of term ${term}`;
}

/** Why a node refuses a message of an older term; null if the term isn't older. */
function outdated({ node, cause, before: { current_term } }: EventFacts): string | null {
  const { from, term } = partsOf<{ term: number }>(cause);
  if (term >= Number(current_term)) return null;
  return `Node ${from}'s message is of term ${term}, but node ${node} was in term ${current_term} already.`;
}

function refusedVote({ node, cause, before }: EventFacts): string {
  const { from, term, last_index, last_term } = partsOf<Request>(cause);
  const { voted_for, log_len, last_term: own } = before;
  if ((Number(own) - last_term || Number(log_len) - last_index) > 0) {
    return `Node ${from}'s log ${logOf(last_index, last_term)}, but node ${node}'s ${logOf(log_len, own)}, which node ${from} could erase as the leader.`;
  }
  const whom = voted_for === String(node) ? "itself" : `node ${voted_for}`;
  return `Node ${node} has one vote in term ${term}, and had already given it to ${whom}.`;
}

function refusedEntries({ node, cause, before: { log_len, last_term } }: EventFacts): string {
  const { from, prev } = partsOf<Append>(cause);
  const own =
    prev.index > Number(log_len)
      ? `log ${logOf(log_len, last_term)}`
      : `entry ${prev.index} was of another term`;
  return `Node ${from}'s message continues after entry ${prev.index} of term ${prev.term}, but node ${node}'s ${own}.`;
}

/** Explains a node that has committed more than the leader, after a full stop; null if there is none. */
function knownElsewhere({ node: leader, all, after }: EventFacts): string | null {
  const { current_term, commit_index } = after;
  const next = Number(commit_index) + 1;
  const node = all.findIndex(
    (one) =>
      Number(one["current_term"]) <= Number(current_term) && Number(one["commit_index"]) >= next,
  );
  if (node < 0) return null;
  return `. Node ${leader} can't know that node ${node} committed entry ${next} earlier.`;
}

const DROPS =
  "A follower drops entries only from the first one whose term differs from the leader's at the same index. It keeps all others.";

const SENDS =
  "A leader sends each follower all entries that it seems to lack, and tries again one entry earlier after a refusal.";

const LEARNS = "A follower learns from the leader's next message what is committed.";

/** Why a leader's message has just these entries. */
function sentFrom({ node, event, cause }: EventFacts): string {
  const { to, prev, entries } = partsOf<Append>(event);
  const next =
    cause?.type === "AppendReply" && prev.index > 0
      ? `After node ${to}'s refusal, node ${node} lowers next_index by one, to ${prev.index}, and tries again at once`
      : `Node ${node}'s next_index for node ${to} is ${prev.index}`;
  if (entries === 0) return `${next}. Its log ends there, so it has no entry to send.`;
  return `${next}. Every message, a heartbeat too, carries its log from entry ${prev.index + 1} on.`;
}

const KEEPS: EventReason = [
  ({ node, cause, before, after }) => {
    const { from, prev, entries } = partsOf<Append>(cause);
    const isKept = ["log_len", "last_term"].every((name) => before[name] === after[name]);
    if (!isKept)
      return `Node ${from}'s message has entries that node ${node} lacks. Its log must equal the leader's up to entry ${prev.index + entries}, so any entry of another term must go.`;
    return `Node ${node} takes no entry from this message, so it drops none. The message may be old, and a leader may count on the later entries.`;
  },
  DROPS,
];

export const reasons: Reasons = {
  timer: [
    (known) => {
      const { role, votes, current_term } = known.before;
      if (role !== "Candidate") return unheard(known, DEADLINE);
      return `Node ${known.node} needed the votes of ${quorumOf(known)} in term ${current_term}, but had only ${votes} when its timer ran out.`;
    },
    "A node that hears from no leader until its election timer runs out stands for election in the next term.",
  ],
  RequestVote: [
    (known) =>
      `Node ${known.node} can only lead with the votes of ${quorumOf(known)}, and had only its own when it asked.`,
    "A candidate votes for itself, and asks all others for their votes.",
  ],
  "RequestVoteReply not-granted": [
    (known) => outdated(known) ?? refusedVote(known),
    "A node refuses its vote to a candidate of an older term, to a second one of the same term, and to one whose log is behind its own.",
  ],
  RequestVoteReply: [
    ({ node, cause, before: { log_len, last_term: own } }) => {
      const { from, term, last_index, last_term } = partsOf<Request>(cause);
      const free = `When the request arrived, node ${node} had voted for nobody else in term ${term}.`;
      // No log is behind an empty one.
      if (log_len === 0) return free;
      if (last_term > Number(own) && last_index < Number(log_len)) {
        return `${free} Node ${from}'s log ${logOf(last_index, last_term)}, and node ${node}'s ${logOf(log_len, own)}. The later term counts, not the length.`;
      }
      const how = last_index === log_len && last_term === own ? "like" : "so it was ahead of";
      return `${free} Node ${from}'s log ${logOf(last_index, last_term)}, ${how} node ${node}'s.`;
    },
    "A node gives its vote if the candidate's term isn't older, it has voted for nobody else in that term, and the candidate's log is at least as new as its own.",
  ],
  elected: [
    ({ all, after: { voters, current_term } }) =>
      `It has the votes of ${nodesIn(voters)}, more than half of ${all.length}, so nobody else can win term ${current_term}.`,
    "A candidate with the votes of a quorum leads the term.",
  ],
  injected: [
    (known) => taken(known, partsOf<{ payload: string }>(known.event).payload),
    "The leader appends each command to its log, and sends it to all others.",
  ],
  no_op: [
    ({ node, before: { current_term, log_len, last_term } }) =>
      `Node ${node} may only count the copies of entries of its own term ${current_term}, but its log ${logOf(log_len, last_term)}.`,
    "A leader appends an empty entry when it needs one of its own term to commit what older leaders left.",
  ],
  "AppendEntries replaces": [
    (known) => {
      const [own, other] = known.conflict ?? [];
      return `Node ${known.node}'s entry ${own?.id} was of term ${own?.reign}, but the leader's is of term ${other?.reign}, so it drops its log from there on. That is safe: a leader has every entry that was committed before its term.`;
    },
    DROPS,
    "receiver",
  ],
  "AppendEntries log_len": [
    ({ node, cause, before, after: { log_len } }) => {
      const { index, term } = partsOf<Append>(cause).prev;
      const fits =
        index === 0
          ? "and every log must become like the leader's"
          : `and had the one that the leader's entries follow: entry ${index} of term ${term} (prev)`;
      const first = Number(before["log_len"]) + 1;
      const more = Number(log_len) - first;
      const lacked = more > 0 ? `entries ${first} ${more === 1 ? "and" : "to"}` : "entry";
      return `Node ${node} lacked ${lacked} ${log_len}, ${fits}.`;
    },
    "A follower appends the leader's entries only if it has the entry before them, with the same term. Both logs are then equal up to there.",
    "receiver",
  ],
  "AppendEntries commit_index": [
    ({ node, after: { commit_index } }) =>
      `Only the leader counts the copies, so node ${node} didn't know yet that entry ${commit_index} is committed.`,
    LEARNS,
    "receiver",
  ],
  "AppendEntries stale": [
    ({ node, cause, before: { current_term } }) => {
      const { from, term } = partsOf<Append>(cause);
      return `Node ${from} sent it as the leader of term ${term}: it hadn't heard of term ${current_term}. Node ${node} is in that term, so it refuses the message.`;
    },
    "A leader leads until it learns of a later term. Nodes that are in a later term refuse its messages.",
    "receiver",
  ],
  "AppendEntries entries": [
    ({ node, event, cause }) => {
      const { to, prev, entries } = partsOf<Append>(event);
      return cause?.type === "AppendReply"
        ? `Node ${to} had refused an earlier message, so node ${node} went back and sent its log from entry ${prev.index + 1} on.`
        : `Node ${node} had no confirmation yet that node ${to} has entry ${prev.index + entries}.`;
    },
    SENDS,
  ],
  "AppendEntries unfit": [
    ({ node, cause }) => {
      const { from, prev } = partsOf<Append>(cause);
      return `Node ${from} assumed that node ${node} had its whole log, up to entry ${prev.index}, so it sent no entries. Only a refusal can correct that.`;
    },
    SENDS,
    "receiver",
  ],
  AppendEntries: [
    (known) =>
      putOff(known, DEADLINE) ??
      `Without news from a leader, node ${known.node} would stand for election.`,
    "A leader regularly sends a message to all others, which resets their election timers.",
    "receiver",
  ],
  "AppendReply waiting": [
    (known) => {
      const { current_term, last_term } = known.after;
      const lack =
        last_term === current_term
          ? `has an entry of its own term ${current_term}, but doesn't know yet that ${quorumOf(known)} have it`
          : `has no entry of its own term ${current_term} yet`;
      const risk = ", so it can't rule out that a later leader replaces the older entries.";
      return `Node ${known.node} ${lack}${knownElsewhere(known) ?? risk}`;
    },
    "An older term's entry is only committed together with one of the leader's own term.",
    "receiver",
  ],
  "AppendReply not-ok": [
    (known) => outdated(known) ?? refusedEntries(known),
    "A node refuses entries from a leader of an older term. It also refuses them if it lacks the entry before them, or has it with another term.",
  ],
  "AppendReply commit_index": [
    (known) =>
      `Node ${known.node} now knows that ${quorumOf(known)} have entry ${known.after["commit_index"]}, so nobody can win an election without it.`,
    "An entry of the leader's own term is committed once a quorum has it, and all entries before it too.",
    "receiver",
  ],
  AppendReply: [
    ({ node, event }) => {
      const { to, match } = partsOf<{ match: number }>(event);
      const has = match === 0 ? "has its message" : `has its log up to entry ${match}`;
      return `Node ${to} counts the copies of each entry, so it must know that node ${node} ${has}.`;
    },
    "A follower answers how much of the leader's log it has.",
  ],
  Follower: [
    ({ node, cause, before: { role, current_term } }) => {
      const { from, term } = partsOf<{ term: number }>(cause);
      if (term === current_term)
        return `Node ${from} has won term ${term}, so node ${node} can't win it any more.`;
      const newer = `node ${from}'s message is of the newer term ${term}`;
      return role === "Leader"
        ? `Node ${node} led term ${current_term}, but ${newer}. A leader must then give way: nodes in term ${term} refuse its entries, and may have a new leader.`
        : `Node ${node} was in term ${current_term}, and ${newer}.`;
    },
    "A node that learns of a later term, or of the leader of its own term, becomes a follower.",
  ],
  lost: LOST,
  "lower current_term": [
    "Back in an older term, a node could vote in it again, or obey a leader that was replaced.",
    "A node's term never goes down.",
  ],
  "lower commit_index": [
    "A commit is final, so commit_index never goes down, even if a new leader knows of fewer commits.",
    "A node never takes back a commit: its commit index never goes down.",
  ],
  "differs voted_for": [
    "If nodes voted twice in a term, two candidates could win. If they kept old votes, no new candidate could win.",
    "A node keeps its vote until the term ends, and begins each term without one.",
  ],
  "differs AppendEntries.last_term": KEEPS,
  "differs AppendEntries.log_len": KEEPS,
  "differs not-elected": [
    (known) => {
      const { role, votes, current_term } = known.after;
      return role === "Leader"
        ? `Node ${known.node} leads term ${current_term} already, so more votes change nothing.`
        : `Node ${known.node} needs the votes of ${quorumOf(known)}, and has ${votes}. With fewer, two nodes could win the same term.`;
    },
    "A candidate with the votes of a quorum leads the term.",
  ],
  "differs not-no_op": [
    "A leader needs a no-op only to commit what older leaders left, or to remove entries that a follower has beyond its log.",
    "A leader appends an empty entry when it needs one of its own term to commit what older leaders left.",
  ],
  "differs votes": [
    "A wrong count could elect a node without a quorum, or miss one that has a quorum.",
    "A candidate counts only the votes that it is granted in its current term, beginning with its own.",
  ],
  "differs match_index": [
    (known) => {
      const { ok, match } = partsOf<{ ok?: boolean; match: number }>(known.cause);
      return confirmedOnly(known, "log_len", ok ? match : undefined, counted);
    },
    "A leader notes for each follower the most entries that this follower has confirmed in its term, and nothing else.",
  ],
  "differs AppendEntries.commit_index": [
    "The follower's other entries may be left over from an older leader, and must not be committed.",
    "A follower commits only entries that it has checked against the leader's log. If it refuses the message, it commits nothing.",
  ],
  "differs commit_index": [
    "A commit is final, so a quorum must have the entry first. After that, clients shouldn't wait.",
    "A leader commits an entry of its own term as soon as it knows that a quorum has it, itself included. A follower commits only what its leader has.",
  ],
  "differs AppendEntries.commit": [
    ({ node, after }) =>
      `Node ${node}'s commit_index is ${after["commit_index"]}, and its followers learn that only from its messages.`,
    LEARNS,
  ],
  "differs AppendEntries": [sentFrom, SENDS],
  "differs next_index": [
    ({ node, cause }) => {
      const { from, ok, match } = partsOf<{ ok: boolean; match: number }>(cause);
      if (cause?.type !== "AppendReply")
        return `As a new leader, node ${node} assumes that every follower has its whole log. Only a follower's reply changes that.`;
      return ok
        ? `Node ${node} sends all that node ${from} hasn't confirmed, and this answer confirms ${counted(match)}. Here next_index counts entries: it is one less than nextIndex in the Raft paper.`
        : `In this lab, a leader goes back by one entry after each refusal, whatever log length node ${from} reports. A longer jump can be safe too, but gives another run.`;
    },
    SENDS,
  ],
  "differs RequestVote.unrestarted": [
    ({ node }) =>
      `Node ${node} gives no vote here. If refusing a vote restarted the timer, a candidate that can't win could keep node ${node} from starting its own election.`,
    RESTARTS,
  ],
  "differs kept": [
    (known) => {
      const { current_term, voted_for } = known.after;
      const why =
        voted_for === "none"
          ? `has just learned of term ${current_term}`
          : `has just voted in term ${current_term}`;
      return `Node ${known.node} ${why}, and that election needs time. ${unrestarted(known)}, and disturb it.`;
    },
    "A node restarts its election timer when it gives its vote, hears from its leader, learns of a later term or stands for election.",
  ],
  ...TIMING,
};
