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
  become_follower: "A node steps down incorrectly",
  become_leader: "A new leader is initialised incorrectly",
  replicate: "A leader sends the wrong AppendEntries",
  propose: "A leader appends or sends a command incorrectly",
  advance_commit: "A leader commits the wrong entries",
  on_tick: "Heartbeats or elections don't start on time",
  RequestVote: "The wrong votes are granted or denied",
  RequestVoteReply: "A candidate miscounts its votes",
  AppendEntries: "A follower mishandles AppendEntries",
  AppendReply: "A leader mishandles AppendReply",
});

const committed = state(
  "advance_commit",
  "the quorum check for commits",
  "A leader commits the wrong entries",
);
const noOp: RulePlace = {
  about: "the rule for appending a no-op",
  wrong: "A leader appends its no-op in the wrong tick, or not at all",
  section: 'raft.md, "on_tick"',
  word: "no-op",
};
const merged: RulePlace = {
  about: "the merging of entries into the log",
  wrong: "A follower stores the wrong entries in its log",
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
    about: "a leader's actions at a heartbeat",
    wrong: WRONG_HEARTBEATS,
    section: 'raft.md, "on_tick"',
    word: "heartbeat_due =",
  },
  append: state(
    "Append the entry",
    "the appending of commands",
    "A leader appends or sends a command incorrectly",
  ),
  compareLog: {
    about: "the log comparison before a vote",
    wrong: "The wrong votes are granted or denied",
    section: 'raft.md, "RequestVote{term, last_index, l}"',
    word: "last_term",
  },
  continues: {
    about: "the check of prev_index and prev_term",
    wrong: "The wrong AppendEntries are accepted or rejected",
    section: APPEND,
    word: "prev_term",
  },
  refuse: {
    about: "the rejection of entries",
    wrong: "The wrong AppendEntries are accepted or rejected",
    section: APPEND,
    word: "prev_term",
  },
  "log.ts": merged,
  takeOver: merged,
  replicateToAll: state(
    "replicate",
    "a leader's messages to its peers",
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
