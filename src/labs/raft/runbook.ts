import {
  matchKinds,
  nodeCountRow,
  nodeIdRow,
  trailingBytesRow,
} from "../cluster/cluster_runbook.ts";
import type { RunbookRow } from "../lab.ts";
import { sharedRows } from "../parts/runbook.ts";

/** This lab has no published runbook, so Assay supplies all rows. */
export const runbook: readonly RunbookRow[] = [
  ...sharedRows,
  {
    id: "magic",
    where: "0x00-0x07, the magic",
    culprit: "The magic must be DSERAFT1, eight bytes without a NUL.",
    source: "assay",
    matches: matchKinds("magic"),
  },
  nodeCountRow("assay"),
  {
    ...nodeIdRow,
    culprit:
      "The nodes aren't sorted by id (a map has its own order), or the bytes before them are too many or too few.",
  },
  {
    id: "current_term",
    where: "a node's current_term",
    culprit:
      "The election timer: it runs for 150 + splitmix64(seed ^ id ^ t) % 150 ticks, and is reset by a granted vote, by an AppendEntries and when stepping down. If nearly everything differs, check the generator: its first multiplier ends with E7B5, whatever the course's unit test says.",
    source: "assay",
    matches: matchKinds("nodes[].current_term"),
  },
  {
    id: "voted_for",
    where: "a node's voted_for",
    culprit:
      "No vote is the i64 -1, not 0, and become_follower clears the vote. Only a higher term does that, not an AppendEntries of the same term. A node that has only learned of a term hasn't voted in it.",
    source: "assay",
    matches: matchKinds("nodes[].voted_for"),
  },
  {
    id: "role",
    where: "a node's role",
    culprit:
      "The enum mapping: Follower = 0, Candidate = 1, Leader = 2. A node must step down on a higher term, even in a reply, and a candidate on an AppendEntries of its own term. Two leaders, or a leader and a candidate, are valid while one of them is cut off.",
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "commit_index",
    where: "a node's commit_index",
    culprit:
      "propose must call advance_commit (the n = 1 case). The majority for match_index includes the leader itself, and only entries of the current term count. Followers learn of a commit from the next AppendEntries, even one without entries.",
    source: "assay",
    matches: matchKinds("nodes[].commit_index"),
  },
  {
    id: "log_len",
    where: "a node's log_len",
    culprit:
      "Only truncate at the first conflict, then append the rest. An AppendEntries carries the entries from next_index on, also as a heartbeat. After a refusal, next_index is one less, and the entries are sent again at once; after a success it is match_index. If a leader has one entry too many or too few, check the no-op: it is appended at a heartbeat, and only if it is needed.",
    source: "assay",
    matches: matchKinds("nodes[].log_len"),
  },
  {
    id: "entry-term",
    where: "a log entry's term",
    culprit:
      "The check that a candidate's log is up to date in RequestVote, or the check of prev_term in AppendEntries.",
    source: "assay",
    matches: matchKinds("nodes[].log[].term"),
  },
  {
    id: "entry-payload",
    where: "a log entry's payload_len or payload",
    culprit:
      "The payload is cmd-<i>, not p<i> with two digits, and has no NUL. A no-op has an empty payload.",
    source: "assay",
    matches: matchKinds("nodes[].log[].payload_len", "nodes[].log[].payload"),
  },
  trailingBytesRow,
];
