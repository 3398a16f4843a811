import {
  CLUSTER_SAME_RULES,
  clusterPlaces,
  clusterRules,
  WRONG_COMMAND_ROUTING,
} from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('zab.md, "Node state"');
const VOTE = 'zab.md, "LookForLeader{epoch, zxid, candidate}"';

const FIELDS = ["current_epoch", "accepted_epoch", "max_seen"];

export const brokenRules: BrokenRules = clusterRules({
  clear_leading: "A leader's state isn't reset correctly",
  follow: "A node doesn't start following correctly",
  try_elect: "An election ends too early, too late, with the wrong leader or not at all",
  become_leader: "A new leader doesn't initialise its state or announce its epoch correctly",
  check_discovery: "A new leader doesn't end discovery correctly",
  check_sync: "A new leader doesn't become established or commit its history correctly",
  propose: "A leader doesn't propose transactions correctly",
  try_commit: "A leader doesn't commit transactions or announce commits correctly",
  advance_commit: "A follower doesn't advance last_committed correctly",
  on_tick: "Elections don't start or end on time, or a node sends the wrong vote",
  LookForLeader: "Votes aren't compared, adopted, counted or answered correctly",
  Vote: "The reply to a vote is missing or mishandled",
  NewEpoch: "A node mishandles NewEpoch",
  AckEpoch: "A node mishandles AckEpoch",
  RejectEpoch: "A node mishandles the rejection of its epoch",
  NewLeader: "A node doesn't adopt, acknowledge or reject a leader's history correctly",
  AckLeader: "A leader mishandles AckLeader",
  Propose: "A follower mishandles a proposed or missing transaction",
  Ack: "Acknowledgements aren't counted or acted on correctly",
  Commit: "A follower mishandles Commit",
  Heartbeat: "A follower mishandles heartbeats",
  HeartbeatAck: "A leader mishandles heartbeat replies",
});

const committed = state(
  "try_commit",
  "the quorum check for commits",
  "A leader doesn't commit transactions or announce commits correctly",
);
const freshness = state(
  "freshness",
  "the comparison of histories",
  "Nodes misjudge which history is newer",
);
const gap: RulePlace = {
  about: "the detection of missing transactions",
  wrong: "A follower mishandles a proposed or missing transaction",
  section: 'zab.md, "Propose{x}"',
  word: "gap",
};
const epoch = state(
  "become_leader",
  "a new leader's choice of epoch",
  "A new leader doesn't pick the correct epoch",
);

export const places: Places = {
  ...clusterPlaces("zab", 'kernel.md, "Ticks and messages"', FIELDS),
  acknowledgements: committed,
  highestAcknowledgedBy: committed,
  "history.ts": state(
    "history",
    "the storage of the history or the comparison of zxids",
    "Nodes don't store their history or compare zxids correctly",
  ),
  highestAtMost: committed,
  raiseAcked: {
    about: "the tracking of acknowledgements",
    wrong: "Acknowledgements aren't counted or acted on correctly",
    section: 'zab.md, "Ack{z}"',
    word: "acked",
  },
  compareFreshness: freshness,
  yieldsTo: freshness,
  isBetterVote: {
    about: "the comparison of votes",
    wrong: "Votes aren't compared, adopted, counted or answered correctly",
    section: VOTE,
    word: "> vote",
  },
  recordVote: {
    about: "the counting of votes",
    wrong: "Votes aren't compared, adopted, counted or answered correctly",
    section: VOTE,
    word: "vote_view",
  },
  establishedLeader: {
    about: "the choice of leader for a command",
    wrong: WRONG_COMMAND_ROUTING,
    section: 'zab.md, "Cluster loop"',
    word: "Inject",
  },
  isSyncedTo: {
    about: "a follower's check of the sender",
    wrong: "A follower accepts or ignores the wrong messages",
    section: 'zab.md, "Commit{e, z}"',
    word: "synced",
  },
  nextEpoch: epoch,
  epochStep: epoch,
  newEpochAboveAccepted: epoch,
  leaderIsOwnAcceptedFrom: state(
    "accepted_from = self",
    "a new leader's accepted_from",
    "A new leader doesn't initialise its state or announce its epoch correctly",
  ),
  firstCounter: state(
    "next_counter",
    "the counter of an epoch's first transaction",
    "A leader doesn't propose transactions correctly",
  ),
  askForHistory: { ...gap, about: "the request for the leader's history" },
  succeedsLastZxid: gap,
  onTickLeading: {
    about: "a leader's actions in a tick",
    wrong: "A leader doesn't send its periodic messages or step down correctly",
    section: 'zab.md, "on_tick"',
    word: "Leading",
  },
  sendToEach: state(
    "check_discovery",
    "a new leader's messages to its followers",
    "A new leader's messages have the wrong recipients, order or contents",
  ),
};

export const sameRules: SameRules = [
  ...CLUSTER_SAME_RULES,
  ["become_leader", "leaderIsOwnAcceptedFrom"],
  ["propose", "firstCounter"],
  ["try_commit", "acknowledgements", "highestAcknowledgedBy", "highestAtMost"],
  ["LookForLeader", "isBetterVote", "recordVote"],
  ["Propose", "askForHistory", "succeedsLastZxid"],
  ["Ack", "raiseAcked"],
  ["inject", "establishedLeader"],
  ["compareFreshness", "yieldsTo"],
  ["nextEpoch", "epochStep", "newEpochAboveAccepted"],
];
