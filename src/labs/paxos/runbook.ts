import {
  CHECK_NETWORK,
  excess,
  matchKinds,
  nodeCountRow,
  nodeIdRow,
  tooManyElections,
  trailingBytesRow,
} from "../cluster/cluster_runbook.ts";
import type { RunbookRow } from "../lab.ts";
import { sharedRows } from "../parts/runbook.ts";

const LEADER = 2;
const isLeader = (bytes: Uint8Array): boolean => bytes.length === 1 && bytes[0] === LEADER;

const ROUNDS = matchKinds("nodes[].promised.round", "nodes[].my_ballot.round");
/** A round that is off by at most this much suggests that an election was mistimed. */
const FEW_ROUNDS = 8;

const LEARNED_FEWER =
  "If it is too low, check that Decided is broadcast, that CatchUp is sent and starts at the first gap, and that heartbeats resend undecided Accepts.";
const LEARNED_MORE =
  "If it is too high, check that deciding needs nodes/2 + 1 distinct acceptors of one ballot, and that followers learn only from Decided.";

/** The course has no runbook for this lab, so all rows are Assay's. Specific rows come first. */
export const runbook: readonly RunbookRow[] = [
  ...sharedRows,
  {
    id: "magic",
    where: "0x00-0x07, the magic",
    culprit: "The magic must be DSEPAX01, eight bytes without a NUL.",
    source: "assay",
    matches: matchKinds("magic"),
  },
  nodeCountRow("assay"),
  nodeIdRow,
  {
    id: "ballot-rounds",
    where: "the round of promised or of my_ballot, by a few",
    culprit: `Check the election timer: the splitmix64 constant, the test t >= deadline, and the resets (on Prepare, Accept and Heartbeat, but not Decided). ${CHECK_NETWORK}`,
    source: "assay",
    matches: (place) => {
      const difference = excess(place);
      return ROUNDS(place) && difference !== 0 && difference ** 2 <= FEW_ROUNDS ** 2;
    },
  },
  {
    id: "promised",
    where: "a node's promised",
    culprit: `Prepare or Accept doesn't check b >= promised, or doesn't raise promised. A Nack must raise it too, and nothing may lower it. ${CHECK_NETWORK}`,
    source: "assay",
    matches: matchKinds("nodes[].promised.round", "nodes[].promised.proposer"),
    exception: tooManyElections(
      `A round that is too high points to a wrong formula, or to extra elections caused by timers or heartbeats. ${CHECK_NETWORK}`,
      ROUNDS,
    ),
  },
  {
    id: "two-leaders",
    where: "a role that is Leader where it should not be",
    culprit:
      "A Heartbeat with a lower ballot isn't answered with Nack, or a leader doesn't step down for a Nack or a higher ballot.",
    source: "assay",
    matches: (place) =>
      place.kind === "nodes[].role" && isLeader(place.actual) && !isLeader(place.expected),
  },
  {
    id: "role",
    where: "a node's role",
    culprit:
      "Check the enum values: Follower = 0, Candidate = 1, Leader = 2. A leader that sees a higher ballot must step down.",
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "my_ballot",
    where: "a node's my_ballot",
    culprit:
      "The next round must be max(my_ballot.round, promised.round) + 1. Compare ballots by round, then by proposer.",
    source: "assay",
    matches: matchKinds("nodes[].my_ballot.round", "nodes[].my_ballot.proposer"),
  },
  {
    id: "accepts-more",
    where: "accepts_len, which is too high",
    condition: "it is too high",
    culprit:
      "After an election, next_slot must be 1 + the highest slot in merged. Values must go to the leader with the highest ballot, not the lowest id, which may be cut off.",
    source: "assay",
    matches: (place) => place.kind === "nodes[].accepts_len" && excess(place) > 0,
  },
  {
    id: "len-fewer",
    where: "accepts_len, which is too low",
    condition: "it is too low",
    culprit:
      "Values were dropped while there was no leader, the leader doesn't accept its own proposals, or a gap wasn't filled with a no-op.",
    source: "assay",
    matches: (place) => place.kind === "nodes[].accepts_len" && excess(place) < 0,
  },
  {
    id: "accepts_len",
    where: "a node's accepts_len",
    culprit: "Check the preceding fields and the field order: accepts come before learned.",
    source: "assay",
    matches: matchKinds("nodes[].accepts_len"),
  },
  {
    id: "slot",
    where: "the slot of an accept or of a learned value",
    culprit:
      "The slots aren't sorted (Go maps), or are sorted as strings. If a slot is skipped, the gap wasn't filled with a no-op.",
    source: "assay",
    matches: matchKinds("nodes[].accepts[].slot", "nodes[].learned[].slot"),
  },
  {
    id: "accept-ballot",
    where: "the ballot of an accept",
    culprit: "An Accept below promised was stored, or a recovered slot kept its old ballot.",
    source: "assay",
    matches: matchKinds("nodes[].accepts[].ballot.round", "nodes[].accepts[].ballot.proposer"),
  },
  {
    id: "no-op",
    where: "a value_len that is not 0 where a no-op stands",
    culprit: "This slot should hold a no-op, which is written as an empty value.",
    source: "assay",
    matches: (place) =>
      matchKinds("nodes[].accepts[].value_len", "nodes[].learned[].value_len")(place) &&
      place.expected.every((byte) => byte === 0),
  },
  {
    id: "accept-value",
    where: "the value of an accept",
    culprit: "Recovery didn't choose the value with the highest accepted ballot.",
    source: "assay",
    matches: matchKinds("nodes[].accepts[].value_len", "nodes[].accepts[].value"),
  },
  {
    id: "learned_len",
    where: "a node's learned_len",
    culprit: `${LEARNED_FEWER} ${LEARNED_MORE}`,
    source: "assay",
    matches: matchKinds("nodes[].learned_len"),
    culpritAt: (place) => (excess(place) > 0 ? LEARNED_MORE : LEARNED_FEWER),
  },
  {
    id: "learned-value",
    where: "a learned value",
    culprit:
      "The value was decided without a quorum of distinct acceptors for one ballot, or it was overwritten after being learned.",
    source: "assay",
    matches: matchKinds("nodes[].learned[].value_len", "nodes[].learned[].value"),
  },
  trailingBytesRow,
];
