import { CLUSTER_SAME_RULES, clusterPlaces, clusterRules } from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('paxos.md, "Node state"');
const PROMISE = 'paxos.md, "Promise{b, a}"';

export const brokenRules: BrokenRules = clusterRules({
  learn: "A node doesn't learn values or compute first_unlearned correctly",
  obey: "A node mishandles a ballot",
  win: "A candidate doesn't take over as leader correctly",
  propose: "A leader doesn't propose a new value in the correct slot",
  propose_at: "A leader doesn't propose values correctly",
  try_decide: "A leader doesn't decide values or announce decisions correctly",
  on_tick: "Heartbeats or elections don't start on time",
  Prepare: "Ballots aren't promised or rejected correctly",
  Promise: "Promises aren't counted, merged or acted on correctly",
  Accept: "A node mishandles Accept",
  Accepted: "Accepted replies aren't counted or acted on correctly",
  Decided: "A node doesn't learn values or compute first_unlearned correctly",
  Heartbeat: "A follower mishandles heartbeats",
  CatchUp: "A lagging node isn't sent the correct values in the correct order",
  Nack: "A node doesn't step down or update promised correctly after a Nack",
});

const merged: RulePlace = {
  about: "the choice of value when merging promises",
  wrong: "Promises aren't counted, merged or acted on correctly",
  section: PROMISE,
  word: "merged",
};
const repeated: RulePlace = {
  about: "the resending of Accepts",
  wrong: "A leader doesn't resend the correct Accepts in the correct order",
  section: 'paxos.md, "on_tick"',
  word: "slot",
};
const granted: RulePlace = {
  about: "the check of incoming ballots",
  wrong: "Ballots aren't promised or rejected correctly",
  section: 'paxos.md, "Prepare{b}"',
  word: "promised",
};
const accepts = state(
  "accepts",
  "the storage of accepted values",
  "A node doesn't store or report its accepted values correctly",
);

export const places: Places = {
  ...clusterPlaces("paxos", 'paxos.md, "The network"', []),
  isPreferred: merged,
  mergedWith: merged,
  merge: merged,
  countPromise: {
    about: "the recording of promises",
    wrong: "Promises aren't counted, merged or acted on correctly",
    section: PROMISE,
    word: "promises",
  },
  beat: {
    about: "a leader's actions in a tick",
    wrong: "A leader's heartbeats are wrong, mistimed or missing",
    section: 'paxos.md, "on_tick"',
    word: "Heartbeat",
  },
  repeatAccepts: repeated,
  isUndecided: repeated,
  isGranted: granted,
  refuse: { ...granted, about: "the reply to a lower ballot" },
  decide: state(
    "try_decide",
    "the handling of a decided value",
    "A leader doesn't decide values or announce decisions correctly",
  ),
  fillGap: state(
    "win",
    "a new leader's proposals for empty slots",
    "A candidate doesn't take over as leader correctly",
  ),
  stepDown: state("obey", "the rule for stepping down", "A node doesn't step down correctly"),
  "accepts.ts": accepts,
  "pvalues.ts": accepts,
  "learned.ts": state(
    "learn",
    "the tracking of learned slots",
    "A node doesn't learn values or compute first_unlearned correctly",
  ),
  "proposals.ts": state(
    "try_decide",
    "the tracking of proposals and their acceptors",
    "A leader doesn't decide values or announce decisions correctly",
  ),
  "ballots.ts": {
    about: "a ballot's round or proposer",
    wrong: "Ballots aren't built, read or compared correctly",
    section: 'paxos.md, "Canonical dump"',
    word: "_ballot_",
  },
};

export const sameRules: SameRules = [
  ...CLUSTER_SAME_RULES,
  ["learn", "Decided", "learned.ts"],
  ["win", "fillGap"],
  ["try_decide", "decide", "proposals.ts"],
  ["Prepare", "isGranted", "refuse"],
  ["Promise", "isPreferred", "mergedWith", "merge", "countPromise"],
  ["repeatAccepts", "isUndecided"],
  ["accepts.ts", "pvalues.ts"],
];
