import {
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
/** If a round differs by no more than this, an election probably came at another time. */
const FEW_ROUNDS = 8;

const LEARNED_FEWER =
  "If it is too low: Decided is not broadcast, CatchUp is missing or counts the learned slots instead of finding the first gap, or a Heartbeat does not repeat the undecided Accepts.";
const LEARNED_MORE =
  "If it is too high: a quorum is nodes/2 + 1 distinct acceptors of one ballot, and a follower learns by Decided, not by accepting.";

/** This lab has no published runbook, so Assay supplies all rows. The more specific ones come first. */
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
    culprit:
      "A timer: check the constant of splitmix64, each reset_timer (Prepare, Accept and Heartbeat reset it, Decided doesn't), and t >= deadline.",
    source: "assay",
    matches: (place) => {
      const difference = excess(place);
      return ROUNDS(place) && difference !== 0 && difference ** 2 <= FEW_ROUNDS ** 2;
    },
  },
  {
    id: "promised",
    where: "a node's promised",
    culprit:
      "Prepare or Accept doesn't check b >= promised, or doesn't raise promised. promised never goes down. A Nack raises it too.",
    source: "assay",
    matches: matchKinds("nodes[].promised.round", "nodes[].promised.proposer"),
    exception: tooManyElections("A round", ROUNDS),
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
      "The enum mapping: Follower = 0, Candidate = 1, Leader = 2. A leader that sees a higher ballot must step down.",
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "my_ballot",
    where: "a node's my_ballot",
    culprit:
      "The next round must be max(my_ballot.round, promised.round) + 1. Ballots compare by round first, then by proposer.",
    source: "assay",
    matches: matchKinds("nodes[].my_ballot.round", "nodes[].my_ballot.proposer"),
  },
  {
    id: "accepts-more",
    where: "accepts_len, which is too high",
    condition: "it is too high",
    culprit:
      "After an election, next_slot isn't 1 + the highest slot in merged. Or a leader that is cut off got the values: they go to the leader with the highest ballot, not the lowest id.",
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
    culprit:
      "The fields before it are wrong, or the order of the fields: accepts come before learned.",
    source: "assay",
    matches: matchKinds("nodes[].accepts_len"),
  },
  {
    id: "slot",
    where: "the slot of an accept or of a learned value",
    culprit:
      "The slots aren't sorted (Go maps), or sorted as text instead of as numbers. If a slot below others is missing, its gap wasn't filled with a no-op.",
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
    culprit:
      "A no-op must be the empty value, not a text. Or this slot has a value where it should have a no-op.",
    source: "assay",
    matches: (place) =>
      matchKinds("nodes[].accepts[].value_len", "nodes[].learned[].value_len")(place) &&
      place.expected.every((byte) => byte === 0),
  },
  {
    id: "accept-value",
    where: "the value of an accept",
    culprit: "Recovery did not take the value of the highest accepted ballot.",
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
      "It was decided by less than a quorum of distinct acceptors of this ballot, or it was overwritten. A learned value never changes.",
    source: "assay",
    matches: matchKinds("nodes[].learned[].value_len", "nodes[].learned[].value"),
  },
  trailingBytesRow,
];
