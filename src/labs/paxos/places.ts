import { CLUSTER_SAME_RULES, clusterPlaces, clusterRules } from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('paxos.md, "Node state"');
const PROMISE = 'paxos.md, "Promise{b, a}"';

export const brokenRules: BrokenRules = clusterRules({
  learn: "A node doesn't learn the correct values",
  obey: "A node mishandles a ballot",
  win: "A new leader doesn't re-propose the correct values",
  propose: "A leader doesn't give a new value the correct slot",
  propose_at: "A leader doesn't propose values correctly",
  try_decide: "A value is decided too early, too late or not at all",
  on_tick: "Heartbeats or elections don't start on time",
  Prepare: "Ballots aren't promised or rejected correctly",
  Promise: "A candidate doesn't count or merge promises correctly",
  Accept: "Values aren't accepted or rejected correctly",
  Accepted: "A leader miscounts a value's acceptors",
  Decided: "A node doesn't learn the correct values",
  Heartbeat: "A follower mishandles heartbeats",
  CatchUp: "A lagging node isn't sent the correct values",
  Nack: "A node doesn't step down correctly after a Nack",
});

const merged: RulePlace = {
  about: "the choice of value when merging promises",
  wrong: "A candidate doesn't count or merge promises correctly",
  section: PROMISE,
  word: "merged",
};
const repeated: RulePlace = {
  about: "the choice of Accepts to resend",
  wrong: "A leader doesn't resend the correct Accepts",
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
  "A node doesn't keep the correct accepted values",
);

export const places: Places = {
  ...clusterPlaces("paxos", 'paxos.md, "The network"', []),
  isPreferred: merged,
  mergedWith: merged,
  merge: merged,
  countPromise: {
    about: "the counting of promises",
    wrong: "A candidate doesn't count or merge promises correctly",
    section: PROMISE,
    word: "promises",
  },
  beat: {
    about: "a leader's actions in a tick",
    wrong: "A leader doesn't send the correct heartbeats",
    section: 'paxos.md, "on_tick"',
    word: "Heartbeat",
  },
  repeatAccepts: repeated,
  isUndecided: repeated,
  isGranted: granted,
  refuse: granted,
  decide: state(
    "try_decide",
    "the handling of a decided value",
    "A value is decided too early, too late or not at all",
  ),
  fillGap: state(
    "win",
    "a new leader's proposals for empty slots",
    "A new leader doesn't re-propose the correct values",
  ),
  stepDown: state("obey", "the rule for stepping down", "A node doesn't step down correctly"),
  "accepts.ts": accepts,
  "pvalues.ts": accepts,
  "learned.ts": state(
    "learn",
    "the rule for learning values",
    "A node doesn't learn the correct values",
  ),
  "proposals.ts": state(
    "try_decide",
    "the counting of acceptors",
    "A value is decided too early, too late or not at all",
  ),
  "ballots.ts": {
    about: "the comparison of ballots",
    wrong: "Ballots aren't compared correctly",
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
