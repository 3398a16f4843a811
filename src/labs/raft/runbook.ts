import {
  CHECK_TIMING_FIRST,
  matchKinds,
  nodeCountRow,
  nodeIdRow,
  trailingBytesRow,
} from "../cluster/cluster_runbook.ts";
import type { RunbookRow } from "../lab.ts";
import { sharedRows } from "../parts/runbook.ts";

const NO_VOTE = "Write the i64 -1, not 0, if the node hasn't voted.";
const ENUM_VALUES = "Check the enum values (Follower = 0, Candidate = 1, Leader = 2)";
const PAYLOAD =
  "The payloads are cmd-0, cmd-1 and so on (not p00), without a NUL; a no-op's is empty.";

export const followerAdvice = {
  commit_index:
    "Followers learn of it from the next AppendEntries, even an empty one. Check that it is sent, delivered and applied. If their logs are wrong too, start with replication.",
  log: "Every AppendEntries, even a heartbeat, carries the entries after next_index. Followers check prev_term, and truncate only at a conflict. A success sets next_index to match_index; a rejection decrements it and resends at once.",
};

/** The course has no runbook for this lab, so all rows are Assay's. */
export const runbook: readonly RunbookRow[] = [
  ...sharedRows,
  {
    id: "magic",
    where: "0x00-0x07, the magic",
    culprit: "The magic must be DSERAFT1, eight bytes without a NUL.",
    encoding: true,
    source: "assay",
    matches: matchKinds("magic"),
  },
  nodeCountRow("assay"),
  nodeIdRow,
  {
    id: "current_term",
    where: "a node's current_term",
    culprit:
      "Each election raises the term, so check the heartbeats and the timer: 150 + splitmix64(seed ^ id ^ t) % 150 ticks, reset by an election, a granted vote, AppendEntries or a higher term. If nobody leads, check how votes are granted, counted and delivered. If nearly everything differs, check that splitmix64's first multiplier ends in E7B5, despite the course's unit test.",
    source: "assay",
    matches: matchKinds("nodes[].current_term"),
  },
  {
    id: "voted_for",
    where: "a node's voted_for",
    culprit: `${CHECK_TIMING_FIRST} The bug may also be in RequestVote, or in clearing the vote, which only a higher term does. ${NO_VOTE}`,
    encoding: NO_VOTE,
    source: "assay",
    matches: matchKinds("nodes[].voted_for"),
  },
  {
    id: "role",
    where: "a node's role",
    culprit: `${ENUM_VALUES}, the timer, and how votes are delivered and counted. A node steps down on a higher term, even in a reply, and a candidate also on AppendEntries of its own term. Two leaders are valid while one is cut off.`,
    encoding: `${ENUM_VALUES}.`,
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "commit_index",
    where: "a node's commit_index",
    culprit:
      "After propose and each successful reply, advance_commit commits up to the last current-term entry that a majority (counting the leader) has. Followers learn of it from the next AppendEntries, even an empty one. If the logs are wrong too, start with the schedule, how the loop finds the leader, and replication.",
    source: "assay",
    matches: matchKinds("nodes[].commit_index"),
  },
  {
    id: "log_len",
    where: "a node's log_len",
    culprit:
      "Check the schedule, that commands wait for a leader, and that it adds a no-op only when needed. Every AppendEntries, even a heartbeat, carries the entries after next_index, and followers truncate only at a conflict. A success sets next_index to match_index; a rejection decrements it and resends at once.",
    source: "assay",
    matches: matchKinds("nodes[].log_len"),
  },
  {
    id: "entry-term",
    where: "a log entry's term",
    culprit:
      "An entry keeps the term of the leader that created it. Check the timing of elections and commands, that RequestVote compares logs, and that AppendEntries checks prev_term and replaces conflicts.",
    source: "assay",
    matches: matchKinds("nodes[].log[].term"),
  },
  {
    id: "entry-payload",
    where: "a log entry's payload_len or payload",
    culprit: `${PAYLOAD} Check the schedule, and whether a command was lost or repeated.`,
    encoding: PAYLOAD,
    source: "assay",
    matches: matchKinds("nodes[].log[].payload_len", "nodes[].log[].payload"),
  },
  trailingBytesRow,
];
