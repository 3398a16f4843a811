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
  clear_leading: "A leader keeps what it should forget",
  follow: "A node follows its leader wrongly",
  try_elect: "An election ends too early, too late or not at all",
  become_leader: "A new leader begins wrongly",
  check_discovery: "A new leader ends discovery too early, too late or not at all",
  check_sync: "A new leader is established too early, too late or not at all",
  propose: "A leader proposes a transaction wrongly",
  try_commit: "A leader commits the wrong transactions",
  advance_commit: "A follower commits the wrong transactions",
  on_tick: "Votes or elections don't begin when they are due",
  LookForLeader: "Votes are compared or counted wrongly",
  Vote: "The answer to a vote is handled wrongly",
  NewEpoch: "New epochs are accepted or refused wrongly",
  AckEpoch: "A leader counts who accepted its epoch wrongly",
  RejectEpoch: "A leader handles the refusal of its epoch wrongly",
  NewLeader: "A follower takes over its leader's history wrongly",
  AckLeader: "A leader counts who has its history wrongly",
  Propose: "A follower accepts or drops transactions wrongly",
  Ack: "A leader counts acknowledgements wrongly",
  Commit: "A follower handles Commit wrongly",
  Heartbeat: "A follower handles heartbeats wrongly",
  HeartbeatAck: "A leader handles the answers to heartbeats wrongly",
});

const committed = state(
  "try_commit",
  "which transactions a quorum has",
  "A leader commits the wrong transactions",
);
const freshness = state(
  "freshness",
  "how nodes tell whose history is newer",
  "Nodes take the wrong history for the newer one",
);
const gap: RulePlace = {
  about: "when a transaction is missing",
  wrong: "A follower accepts or drops transactions wrongly",
  section: 'zab.md, "Propose{x}"',
  word: "gap",
};
const epoch = state(
  "become_leader",
  "which epoch a new leader takes",
  "A new leader takes the wrong epoch",
);

export const places: Places = {
  ...clusterPlaces("zab", 'kernel.md, "Ticks and messages"', FIELDS),
  acknowledgements: committed,
  highestAcknowledgedBy: committed,
  "history.ts": state("history", "how the history is kept", "Nodes keep the wrong history"),
  highestAtMost: committed,
  raiseAcked: {
    about: "what a peer has acknowledged",
    wrong: "A leader counts acknowledgements wrongly",
    section: 'zab.md, "Ack{z}"',
    word: "acked",
  },
  compareFreshness: freshness,
  yieldsTo: freshness,
  isBetterVote: {
    about: "which of two votes is better",
    wrong: "Votes are compared or counted wrongly",
    section: VOTE,
    word: "> vote",
  },
  recordVote: {
    about: "how votes are counted",
    wrong: "Votes are compared or counted wrongly",
    section: VOTE,
    word: "vote_view",
  },
  establishedLeader: {
    about: "which leader takes the commands",
    wrong: WRONG_COMMAND_ROUTING,
    section: 'zab.md, "Cluster loop"',
    word: "Inject",
  },
  isSyncedTo: {
    about: "whose messages a follower takes",
    wrong: "A follower takes messages that it should ignore, or ignores others",
    section: 'zab.md, "Commit{e, z}"',
    word: "synced",
  },
  nextEpoch: epoch,
  epochStep: epoch,
  newEpochAboveAccepted: epoch,
  leaderIsOwnAcceptedFrom: state(
    "accepted_from = self",
    "whose epoch a new leader has accepted",
    "A new leader begins wrongly",
  ),
  firstCounter: state(
    "next_counter",
    "the counter of an epoch's first transaction",
    "A leader proposes a transaction wrongly",
  ),
  askForHistory: { ...gap, about: "how a node asks for the history" },
  succeedsLastZxid: gap,
  onTickLeading: {
    about: "what a leader does in a tick",
    wrong: "A leader sends the wrong heartbeats, or steps down wrongly",
    section: 'zab.md, "on_tick"',
    word: "Leading",
  },
  sendToEach: state(
    "check_discovery",
    "to whom a leader sends",
    "A leader doesn't send to every follower that needs it",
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
