import {
  CHECK_NETWORK,
  matchKinds,
  nodeCountRow,
  nodeIdRow,
  trailingBytesRow,
} from "../cluster/cluster_runbook.ts";
import type { RunbookRow } from "../lab.ts";
import { sharedRows } from "../parts/runbook.ts";

/** The course has no runbook for this lab, so all rows are Assay's. */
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
      "The nodes aren't sorted by id (check for map iteration), or an earlier field is missing, extra or the wrong size.",
  },
  {
    id: "current_term",
    where: "a node's current_term",
    culprit:
      "The election timer must run for 150 + splitmix64(seed ^ id ^ t) % 150 ticks. Reset it on a granted vote, on AppendEntries and when stepping down. If nearly everything differs, check that the first multiplier of splitmix64 ends in E7B5, despite the course's unit test.",
    source: "assay",
    matches: matchKinds("nodes[].current_term"),
  },
  {
    id: "voted_for",
    where: "a node's voted_for",
    culprit: `Write the i64 -1, not 0, if the node hasn't voted. Clear the vote on a higher term (become_follower), but not on an AppendEntries of the same term. Learning of a term doesn't count as voting in it. ${CHECK_NETWORK}`,
    source: "assay",
    matches: matchKinds("nodes[].voted_for"),
  },
  {
    id: "role",
    where: "a node's role",
    culprit:
      "Check the enum values: Follower = 0, Candidate = 1, Leader = 2. A node must step down on a higher term, even in a reply. So must a candidate that gets an AppendEntries of its own term. Two leaders, or a leader and a candidate, are valid while one of them is cut off.",
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "commit_index",
    where: "a node's commit_index",
    culprit:
      "propose must call advance_commit (for a single node). The majority includes the leader, and only entries of the current term count. Followers learn of a commit from the next AppendEntries, even one without entries.",
    source: "assay",
    matches: matchKinds("nodes[].commit_index"),
  },
  {
    id: "log_len",
    where: "a node's log_len",
    culprit:
      "Truncate only at the first conflict, then append the rest. Every AppendEntries, even a heartbeat, carries the entries from next_index on. After a rejection, decrement next_index and resend at once. After a success, set it to match_index. If a leader's log is off by one entry, check that the no-op is appended at a heartbeat, and only when needed.",
    source: "assay",
    matches: matchKinds("nodes[].log_len"),
  },
  {
    id: "entry-term",
    where: "a log entry's term",
    culprit:
      "RequestVote must check that the candidate's log is up to date, and AppendEntries must check prev_term.",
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
