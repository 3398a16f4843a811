import {
  CHECK_TIMING_FIRST,
  excess,
  LEADER_ROLE,
  matchKinds,
  nodeCountRow,
  nodeIdRow,
  tooManyElections,
  trailingBytesRow,
} from "../cluster/cluster_runbook.ts";
import type { RunbookRow } from "../lab.ts";
import { sharedRows } from "../parts/runbook.ts";

const isLeader = (bytes: Uint8Array): boolean => bytes.length === 1 && bytes[0] === LEADER_ROLE;

const ROUNDS = matchKinds("nodes[].promised.round", "nodes[].my_ballot.round");
/** A round that is off by at most this much suggests that an election was mistimed. */
const FEW_ROUNDS = 8;

const ENUM_VALUES = "Check the enum values: Follower = 0, Candidate = 1, Leader = 2.";
const SLOT_ORDER = "The first value goes in slot 0, and slots are written in numerical order.";
const NO_OP = "This slot should hold a no-op, which is an empty value.";
const VALUE = "The values are val-0, val-1 and so on, without a NUL.";
const LEARNED = "A slot is decided by nodes/2 + 1 distinct acceptors of one ballot.";
const LEARNED_FEWER =
  "If the count is too low, check Accepted, Decided, CatchUp (from the first gap), and that heartbeats resend undecided Accepts.";
const LEARNED_MORE =
  "If the count is too high, check that quorum, and that followers learn only from Decided.";

export const followerAdvice = {
  accepts:
    "Followers store an Accept if b >= promised, and heartbeats resend undecided ones. Check that Accept is sent, delivered and applied.",
  learned:
    "Followers learn only from Decided, and ask for what they lack with CatchUp (from the first gap). Check that those are sent, delivered and applied.",
};

/** The course has no runbook for this lab, so all rows are Assay's. Specific rows come first. */
export const runbook: readonly RunbookRow[] = [
  ...sharedRows,
  {
    id: "magic",
    where: "0x00-0x07, the magic",
    culprit: "The magic must be DSEPAX01, eight bytes without a NUL.",
    encoding: true,
    source: "assay",
    matches: matchKinds("magic"),
  },
  nodeCountRow("assay"),
  nodeIdRow,
  {
    id: "ballot-rounds",
    where: "the round of promised or of my_ballot, by a few",
    culprit:
      "Each election raises the round. Check splitmix64, the test t >= deadline, and the timer's resets (on Prepare, Accept and Heartbeat, but not Decided). Also check message delivery and, if nobody leads, how promises are counted.",
    source: "assay",
    matches: (place) => {
      const difference = excess(place);
      return ROUNDS(place) && difference !== 0 && difference ** 2 <= FEW_ROUNDS ** 2;
    },
  },
  {
    id: "promised",
    where: "a node's promised",
    culprit: `${CHECK_TIMING_FIRST} The bug may also be in start_election, Prepare, Accept, Heartbeat or Nack, which may raise promised but never lower it.`,
    source: "assay",
    matches: matchKinds("nodes[].promised.round", "nodes[].promised.proposer"),
    exception: tooManyElections(
      "A round that is too high can come from a wrong formula or from extra elections. Check the timer, heartbeats, message delivery and how promises are counted.",
      ROUNDS,
    ),
  },
  {
    id: "two-leaders",
    where: "a role that is Leader where it should not be",
    culprit:
      "A quorum of promises makes a node Leader (2), until it sees a Nack or a higher ballot. Check those steps, the timer, and that a stale Heartbeat gets a Nack.",
    source: "assay",
    matches: (place) =>
      place.kind === "nodes[].role" && isLeader(place.actual) && !isLeader(place.expected),
  },
  {
    id: "role",
    where: "a node's role",
    culprit: `${ENUM_VALUES} If they match, check the timer, how promises are counted, and stepping down for a higher ballot.`,
    encoding: ENUM_VALUES,
    source: "assay",
    matches: matchKinds("nodes[].role"),
  },
  {
    id: "my_ballot",
    where: "a node's my_ballot",
    culprit:
      "It is (0, 0) until start_election sets it to (max(my_ballot.round, promised.round) + 1, id). Check that formula, the timer, and that ballots compare by round, then proposer.",
    source: "assay",
    matches: matchKinds("nodes[].my_ballot.round", "nodes[].my_ballot.proposer"),
  },
  {
    id: "accepts-more",
    where: "accepts_len, which is too high",
    condition: "it is too high",
    culprit:
      "Each value takes one slot. Check the schedule, that values go once to the leader with the highest ballot, and that a new leader's next_slot is 1 + the highest slot in merged.",
    source: "assay",
    matches: (place) => place.kind === "nodes[].accepts_len" && excess(place) > 0,
  },
  {
    id: "len-fewer",
    where: "accepts_len, which is too low",
    condition: "it is too low",
    culprit:
      "Each value waits for a leader, which accepts it and broadcasts Accept. Check the schedule, how the loop finds the leader, Accept's delivery and handler, and that no-ops fill gaps.",
    source: "assay",
    matches: (place) => place.kind === "nodes[].accepts_len" && excess(place) < 0,
  },
  {
    id: "accepts_len",
    where: "a node's accepts_len",
    culprit: "Accepts come before learned slots. Check the field order and widths.",
    encoding: true,
    source: "assay",
    matches: matchKinds("nodes[].accepts_len"),
  },
  {
    id: "slot",
    where: "the slot of an accept or of a learned value",
    culprit: `${SLOT_ORDER} Check next_slot, the sorting (Go maps), lost messages, and that no-ops fill gaps.`,
    encoding: SLOT_ORDER,
    source: "assay",
    matches: matchKinds("nodes[].accepts[].slot", "nodes[].learned[].slot"),
  },
  {
    id: "accept-ballot",
    where: "the ballot of an accept",
    culprit:
      "An Accept stores its ballot if b >= promised, even for a recovered slot. Check that handler, recovery and the timing of elections.",
    source: "assay",
    matches: matchKinds("nodes[].accepts[].ballot.round", "nodes[].accepts[].ballot.proposer"),
  },
  {
    id: "no-op",
    where: "a value_len that is not 0 where a no-op stands",
    culprit: `${NO_OP} Check how a new leader fills gaps.`,
    encoding: NO_OP,
    source: "assay",
    matches: (place) =>
      matchKinds("nodes[].accepts[].value_len", "nodes[].learned[].value_len")(place) &&
      place.expected.every((byte) => byte === 0),
  },
  {
    id: "accept-value",
    where: "the value of an accept",
    culprit: `${VALUE} Check the schedule, and which leader gets the value. If the leader changed, check that recovery picks the value with the highest ballot.`,
    encoding: VALUE,
    source: "assay",
    matches: matchKinds("nodes[].accepts[].value_len", "nodes[].accepts[].value"),
  },
  {
    id: "learned_len",
    where: "a node's learned_len",
    culprit: `${LEARNED} ${LEARNED_FEWER} ${LEARNED_MORE}`,
    source: "assay",
    matches: matchKinds("nodes[].learned_len"),
    culpritAt: (place) => `${LEARNED} ${excess(place) > 0 ? LEARNED_MORE : LEARNED_FEWER}`,
  },
  {
    id: "learned-value",
    where: "a learned value",
    culprit:
      "A value is learned once a quorum accepts it under one ballot, and never changes. Check that quorum, and the slot and value in Decided.",
    source: "assay",
    matches: matchKinds("nodes[].learned[].value_len", "nodes[].learned[].value"),
  },
  trailingBytesRow,
];
