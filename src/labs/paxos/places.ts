import { CLUSTER_SAME_RULES, clusterPlaces, clusterRules } from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('paxos.md, "Node state"');
const PROMISE = 'paxos.md, "Promise{b, a}"';

export const brokenRules: BrokenRules = clusterRules({
  learn: "A node learns the wrong values",
  obey: "A node handles a ballot incorrectly",
  win: "A new leader re-proposes the wrong values",
  propose: "A leader gives a new value the wrong slot",
  propose_at: "A leader proposes a value incorrectly",
  try_decide: "A value is decided too early, too late or not at all",
  on_tick: "Heartbeats or elections don't start on time",
  Prepare: "The wrong ballots are promised or rejected",
  Promise: "A candidate counts or merges promises incorrectly",
  Accept: "The wrong values are accepted or rejected",
  Accepted: "A leader miscounts a value's acceptors",
  Decided: "A node learns the wrong values",
  Heartbeat: "A follower mishandles heartbeats",
  CatchUp: "A lagging node is sent the wrong values",
  Nack: "A node steps down incorrectly after a Nack",
});

const merged: RulePlace = {
  about: "the choice of value when merging promises",
  wrong: "A candidate counts or merges promises incorrectly",
  section: PROMISE,
  word: "merged",
};
const repeated: RulePlace = {
  about: "the choice of Accepts to resend",
  wrong: "A leader resends the wrong Accepts",
  section: 'paxos.md, "on_tick"',
  word: "slot",
};
const granted: RulePlace = {
  about: "the check of incoming ballots",
  wrong: "The wrong ballots are promised or rejected",
  section: 'paxos.md, "Prepare{b}"',
  word: "promised",
};
const accepts = state(
  "accepts",
  "the storage of accepted values",
  "A node keeps the wrong accepted values",
);

export const places: Places = {
  ...clusterPlaces("paxos", 'paxos.md, "The network"', []),
  isPreferred: merged,
  mergedWith: merged,
  merge: merged,
  countPromise: {
    about: "the counting of promises",
    wrong: "A candidate counts or merges promises incorrectly",
    section: PROMISE,
    word: "promises",
  },
  beat: {
    about: "a leader's actions in a tick",
    wrong: "A leader sends the wrong heartbeats",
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
    "A new leader re-proposes the wrong values",
  ),
  stepDown: state("obey", "the rule for stepping down", "A node steps down incorrectly"),
  "accepts.ts": accepts,
  "pvalues.ts": accepts,
  "learned.ts": state("learn", "the rule for learning values", "A node learns the wrong values"),
  "proposals.ts": state(
    "try_decide",
    "the counting of acceptors",
    "A value is decided too early, too late or not at all",
  ),
  "ballots.ts": {
    about: "the comparison of ballots",
    wrong: "Ballots are compared incorrectly",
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
