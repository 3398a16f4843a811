import {
  confirmedOnly,
  LOST,
  nodesIn,
  putOff,
  quorumOf,
  TIMING,
  taken,
  unheard,
} from "../cluster/cluster_reasons.ts";
import { type EventFacts, type EventReason, partsOf, type Reasons } from "../parts/reasons.ts";
import { type Zxid, zxidText } from "./telling.ts";

const DEADLINE = "election_deadline";

const NEW_HISTORY =
  "A follower replaces its history with the leader's. Only then does it enter the leader's epoch.";

/** The sender's epochs and last transaction, as a message carries them. */
interface Standing {
  readonly epoch: number;
  readonly current_epoch: number;
  readonly accepted_epoch: number;
  readonly last_zxid: Zxid;
}

/** The nodes that vote for the leader, as far as this node knows. */
function votesIn({ node, all, after: { vote_view, leader } }: EventFacts): string {
  const votes = String(vote_view)
    .split(" ")
    .map((vote) => vote.split(":"));
  const voters = votes.flatMap(([voter, candidate]) => (candidate === leader ? [voter] : []));
  const whom = leader === String(node) ? "it" : `node ${leader}`;
  return `Node ${node} has the votes of ${nodesIn(voters.join(" "))} for ${whom}, more than half of ${all.length}.`;
}

function whyFollowing(known: EventFacts): string {
  const { node, cause, after } = known;
  if (cause === null || cause.type === "Vote" || cause.type === "LookForLeader")
    return votesIn(known);
  return `Node ${cause.from} leads epoch ${after["accepted_epoch"]}, and node ${node} had accepted no higher one.`;
}

function whyLooking({ node, cause, before }: EventFacts): string {
  const { from, current_epoch, accepted_epoch, last_zxid } = partsOf<Standing>(cause);
  if (cause?.type === "RejectEpoch") {
    return `Node ${from} has already accepted epoch ${accepted_epoch}, so it refuses node ${node}'s epoch ${before["new_epoch"]}.`;
  }
  const own = `node ${node}'s (epoch ${before["current_epoch"]}, up to ${before["last_zxid"]})`;
  const other = `node ${from}'s (epoch ${current_epoch}, up to ${zxidText(last_zxid)})`;
  const [older, newer] = cause?.type === "NewEpoch" ? [other, own] : [own, other];
  return `A leader must have the newest history, but ${older} was older than ${newer}.`;
}

function whyHeartbeat(known: EventFacts): string {
  const { from, epoch } = partsOf<Standing>(known.cause);
  return (
    putOff(known, DEADLINE) ??
    `Node ${from} still takes node ${known.node} for its follower in epoch ${epoch}.`
  );
}

const NEW_EPOCH: EventReason = [
  ({ after: { new_epoch } }) =>
    `Once a node accepts epoch ${new_epoch}, messages of older leaders no longer count there.`,
  "A new leader begins an epoch that is higher than all it knows of, and asks all others to accept it.",
];
const SAME_HISTORY: EventReason = [
  "All nodes must begin the epoch with the same history.",
  "A leader sends its whole history to each node that has accepted its epoch.",
];
const HAS: EventReason = [
  "The leader must know who has which transactions.",
  "A follower confirms each transaction that it appends.",
];
const COMMITTED: EventReason = [
  (known) =>
    `Node ${known.node} now knows that ${quorumOf(known)} have its history up to ${known.after["last_committed"]}, so every later leader will have it.`,
  "A transaction is committed once a quorum has it, and all transactions before it too.",
  "receiver",
];

const PREFERS =
  "Nodes vote for the one with the newest history, and among equal histories for the highest id.";
const TOLD: EventReason = [
  "Only the leader counts the copies. A follower commits what its leader's message calls committed, as far as it has that history.",
  "The leader tells all others as soon as a transaction is committed.",
];
const NUMBERS: EventReason = [
  "Followers notice a lost transaction by the gap in the numbers, so they expect each epoch to begin with number 1.",
  "A leader numbers the transactions of its epoch from 1 on.",
];

export const reasons: Reasons = {
  "timer was-Leading": [
    (known) => {
      const { heard } = known.before;
      const whom = heard === "none" ? "nobody" : nodesIn(heard);
      const only = heard !== "none" && known.after["role"] !== "Leading" ? "only " : "";
      return `A leader needs ${quorumOf(known)}, itself included, and node ${known.node} heard from ${only}${whom} before its timer ran out.`;
    },
    "A leader must step down if it has heard from no quorum when its timer runs out. Otherwise it restarts the timer.",
  ],
  timer: [
    (known) =>
      known.before["role"] === "Following"
        ? unheard(known, DEADLINE)
        : `Node ${known.node}'s timer ran out before ${quorumOf(known)} voted as it does.`,
    "A node whose election timer runs out looks for a leader, unless it leads a quorum.",
  ],
  LookForLeader: [
    ({ event }) => {
      const { from, candidate, epoch, zxid } = partsOf<{
        candidate: number;
        epoch: number;
        zxid: Zxid;
      }>(event);
      const history = zxid.counter === 0 ? "an empty history" : `a history up to ${zxidText(zxid)}`;
      return `Node ${from} knew no better candidate than ${candidate === from ? "itself" : `node ${candidate}`}, with ${history} in epoch ${epoch}.`;
    },
    "A node that looks for a leader sends its vote to all others in each tick.",
  ],
  Vote: [
    ({ node, event, after: { leader } }) =>
      `Node ${partsOf(event).to} was looking for a leader, and node ${node} already knew one: ${leader === String(node) ? "itself" : `node ${leader}`}.`,
    "A node that has a leader answers a vote with the id of that leader.",
  ],
  Leading: [votesIn, "A node with the votes of a quorum leads."],
  Following: [whyFollowing, PREFERS],
  Looking: [
    whyLooking,
    "A node starts a new election if a new leader lacks the newest history or epoch.",
  ],
  NewEpoch: NEW_EPOCH,
  "AckEpoch current_epoch": [
    (known) =>
      `With this answer, ${quorumOf(known)} have accepted epoch ${known.after["current_epoch"]}.`,
    "An epoch begins once a quorum has accepted it.",
    "receiver",
  ],
  AckEpoch: [
    ({ node, cause, before: { accepted_epoch: own }, after: { accepted_epoch } }) => {
      if (cause?.type !== "NewEpoch") {
        return `Node ${node} had missed something from the leader of epoch ${accepted_epoch}, and this message asks for its whole history.`;
      }
      const had = own === accepted_epoch ? "this epoch already" : `only the lower epoch ${own}`;
      return `When the request arrived, node ${node} had accepted ${own === 0 ? "no epoch yet" : had}.`;
    },
    "A node accepts each epoch that is higher than the last one it accepted.",
  ],
  RejectEpoch: [
    ({ node, cause, before: { accepted_epoch, accepted_from } }) => {
      const { from, epoch } = partsOf<Standing>(cause);
      return epoch === accepted_epoch
        ? `Node ${node} had already given epoch ${epoch} to ${accepted_from === String(node) ? "itself" : `node ${accepted_from}`}, so node ${from} can't have it.`
        : `Node ${from}'s message is of epoch ${epoch}, but node ${node} had accepted epoch ${accepted_epoch} already.`;
    },
    "A node never accepts an older epoch, nor the same epoch of two leaders.",
  ],
  "NewLeader replaces": [
    ({ node }) =>
      `Node ${node}'s history differed from the leader's, and all nodes must begin the epoch with the same one. That is safe: a leader has every transaction that was committed before its epoch.`,
    NEW_HISTORY,
    "receiver",
  ],
  NewLeader: SAME_HISTORY,
  "AckLeader last_committed": COMMITTED,
  AckLeader: [
    "The leader must know who has its history.",
    "A node that has taken over the leader's history confirms it, and follows.",
  ],
  injected: [
    (known) => taken(known, partsOf<{ payload: string }>(known.event).payload),
    "The leader appends each command to its history, and sends it to all others.",
  ],
  Propose: [
    "All nodes must get the same history as the leader.",
    "A follower appends the transactions that its leader sends, without a gap.",
  ],
  "Ack last_committed": COMMITTED,
  Ack: HAS,
  "HeartbeatAck last_committed": COMMITTED,
  HeartbeatAck: HAS,
  Commit: [
    "Only the leader counts the copies, so it must tell the others.",
    "The leader tells all others as soon as a transaction is committed.",
  ],
  "Heartbeat stale": [
    whyHeartbeat,
    "A leader also sends to nodes that don't follow it. A node that has accepted a later epoch doesn't obey it.",
    "receiver",
  ],
  Heartbeat: [
    whyHeartbeat,
    "A leader regularly sends a message to all others, which resets their election timers.",
    "receiver",
  ],
  lost: LOST,
  "lower accepted_epoch": [
    "Back in an older epoch, a node could obey a leader that was replaced.",
    "The epoch that a node has accepted never goes down.",
  ],
  "lower current_epoch": [
    "Elections compare histories by their epochs, so an older history could win.",
    "The epoch of a node's history never goes down.",
  ],
  "lower last_committed": [
    "A commit is final, so last_committed never goes down, even if a new leader knows of fewer commits.",
    "A node never takes back a commit: its last committed transaction never goes down.",
  ],
  "differs NewEpoch.current_epoch": [
    "Elections compare histories by their epochs, so a node must not claim an epoch whose history it lacks.",
    NEW_HISTORY,
  ],
  "differs role": [
    (known) => {
      const {
        node,
        after: { role, vote },
      } = known;
      if (role !== "Looking")
        return "Only one node can have the votes of a quorum, and it must have the newest history among them.";
      const best = Number(String(vote).split("/")[2]);
      return `Node ${node} knows no better candidate than ${best === node ? "itself" : `node ${best}`}. It keeps looking until ${quorumOf(known)} vote alike, because only one node can get so many votes.`;
    },
    "A node stops looking for a leader once a quorum votes as it does, or a leader asks it to follow.",
  ],
  "differs NewEpoch.epoch": [
    ({ node, after: { new_epoch } }) =>
      `The highest epoch that node ${node} has accepted or seen in a refusal is ${Number(new_epoch) - 1}, so it takes the next one. Nodes refuse an epoch that they have accepted from another leader.`,
    NEW_EPOCH[1],
  ],
  "differs NewEpoch": NEW_EPOCH,
  "differs LookForLeader": [
    "A vote carries its candidate's epoch and last transaction. The others need both to find the newest history.",
    PREFERS,
  ],
  "differs accepted_epoch": [
    "A node that forgot an epoch could give it to a second leader.",
    "A node remembers the highest epoch that it has accepted, also its own.",
  ],
  "differs acked": [
    (known) => {
      const { zxid } = partsOf<{ zxid: Zxid }>(known.cause);
      const confirmed = known.cause?.type === "Ack" ? zxidText(zxid) : undefined;
      return confirmedOnly(known, "last_zxid", confirmed, (last) => `transactions up to ${last}`);
    },
    "A leader notes for each follower the last transaction that this follower has acknowledged.",
  ],
  "differs Commit.last_committed": TOLD,
  "differs Heartbeat.last_committed": TOLD,
  "differs last_committed": [
    "A commit is final, so a quorum must have the transaction first. After that, clients shouldn't wait.",
    "A leader commits a transaction as soon as it knows that a quorum has it, itself included. A follower commits only what its leader has.",
  ],
  "differs Propose": NUMBERS,
  "differs next_counter": NUMBERS,
  "differs NewLeader.last_zxid": SAME_HISTORY,
  ...TIMING,
};
