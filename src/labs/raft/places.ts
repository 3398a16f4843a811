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
  become_follower: "A node doesn't adopt a higher term or step down correctly",
  become_leader: "A new leader isn't initialised correctly",
  replicate: "A leader doesn't send the correct AppendEntries",
  propose: "A leader doesn't append, send or commit a new entry correctly",
  advance_commit: "A leader doesn't advance commit_index correctly",
  on_tick: "Heartbeats or elections don't start on time",
  RequestVote: "Votes aren't granted or denied correctly",
  RequestVoteReply: "Votes aren't counted or acted on correctly",
  AppendEntries: "A node mishandles AppendEntries",
  AppendReply: "A node mishandles AppendReply",
});

const committed = state(
  "advance_commit",
  "the quorum check for commits",
  "A leader doesn't advance commit_index correctly",
);
const noOp: RulePlace = {
  about: "the rule for appending a no-op",
  wrong: "A leader appends its no-op in the wrong tick, or not at all",
  section: 'raft.md, "on_tick"',
  word: "no-op",
};
const merged: RulePlace = {
  about: "the merging of entries into the log",
  wrong: "A node doesn't merge, store or look up log entries correctly",
  section: APPEND,
  word: "For the k-th carried entry",
};

export const places: Places = {
  ...clusterPlaces("raft", 'raft.md, "The network"', ["current_term", "commit_index"]),
  highestReplicatedBy: committed,
  highestCommittable: { ...committed, about: "the term check for commits" },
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
    "A leader doesn't append, send or commit a new entry correctly",
  ),
  compareLog: {
    about: "the log comparison before a vote",
    wrong: "Votes aren't granted or denied correctly",
    section: 'raft.md, "RequestVote{term, last_index, l}"',
    word: "last_term",
  },
  continues: {
    about: "the check of prev_index and prev_term",
    wrong: "AppendEntries isn't accepted or rejected correctly",
    section: APPEND,
    word: "prev_term",
  },
  refuse: {
    about: "the rejection of entries",
    wrong: "AppendEntries isn't accepted or rejected correctly",
    section: APPEND,
    word: "prev_term",
  },
  "log.ts": { ...merged, about: "the storage and merging of log entries" },
  takeOver: merged,
  replicateToAll: state(
    "replicate",
    "a leader's messages to its peers",
    "AppendEntries is sent to the wrong nodes, too early or not at all",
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
