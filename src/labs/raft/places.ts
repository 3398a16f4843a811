import {
  CLUSTER_SAME_RULES,
  clusterPlaces,
  clusterRules,
  WRONG_HEARTBEATS,
} from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('raft.md, "Node state"');
const APPEND = 'raft.md, "AppendEntries{term, prev_index, prev_term, entries, commit}"';

export const brokenRules: BrokenRules = clusterRules({
  become_follower: "A node steps down wrongly",
  become_leader: "A new leader begins wrongly",
  replicate: "A leader sends the wrong AppendEntries",
  propose: "A leader appends or sends a command wrongly",
  advance_commit: "A leader commits the wrong entries",
  on_tick: "Heartbeats or elections don't begin when they are due",
  RequestVote: "Votes are granted or denied wrongly",
  RequestVoteReply: "A candidate counts its votes wrongly",
  AppendEntries: "A follower handles AppendEntries wrongly",
  AppendReply: "A leader handles AppendReply wrongly",
});

const committed = state(
  "advance_commit",
  "which entries a quorum has",
  "A leader commits the wrong entries",
);
const noOp: RulePlace = {
  about: "when a no-op is appended",
  wrong: "A leader appends its no-op in the wrong tick, or not at all",
  section: 'raft.md, "on_tick"',
  word: "no-op",
};
const merged: RulePlace = {
  about: "how entries are taken over into the log",
  wrong: "A follower takes the wrong entries into its log",
  section: APPEND,
  word: "For the k-th carried entry",
};

export const places: Places = {
  ...clusterPlaces("raft", 'raft.md, "The network"', ["current_term", "commit_index"]),
  highestReplicatedBy: committed,
  highestCommittable: committed,
  replicasOf: committed,
  appendNoOp: noOp,
  needsNoOp: noOp,
  sendHeartbeats: {
    about: "what a leader does when a heartbeat is due",
    wrong: WRONG_HEARTBEATS,
    section: 'raft.md, "on_tick"',
    word: "heartbeat_due =",
  },
  append: state(
    "Append the entry",
    "how a command is appended",
    "A leader appends or sends a command wrongly",
  ),
  compareLog: {
    about: "how two logs are compared before a vote",
    wrong: "Votes are granted or denied wrongly",
    section: 'raft.md, "RequestVote{term, last_index, l}"',
    word: "last_term",
  },
  continues: {
    about: "how prev_index and prev_term are checked",
    wrong: "AppendEntries is accepted or refused wrongly",
    section: APPEND,
    word: "prev_term",
  },
  refuse: {
    about: "how entries are refused",
    wrong: "AppendEntries is accepted or refused wrongly",
    section: APPEND,
    word: "prev_term",
  },
  "log.ts": merged,
  takeOver: merged,
  replicateToAll: state(
    "replicate",
    "what a leader sends to its peers",
    "AppendEntries isn't sent to every follower",
  ),
};

export const sameRules: SameRules = [
  ...CLUSTER_SAME_RULES,
  ["propose", "append"],
  ["advance_commit", "highestReplicatedBy", "highestCommittable", "replicasOf"],
  ["RequestVote", "compareLog"],
  ["HEARTBEAT_TICKS", "sendHeartbeats"],
  ["appendNoOp", "needsNoOp"],
  ["continues", "refuse"],
  ["takeOver", "log.ts"],
];
