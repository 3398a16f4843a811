import { CLUSTER_SAME_RULES, clusterPlaces, clusterRules } from "../cluster/cluster_places.ts";
import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const state = placesIn('paxos.md, "Node state"');
const PROMISE = 'paxos.md, "Promise{b, a}"';

export const brokenRules: BrokenRules = clusterRules({
  learn: "A node learns the wrong values",
  obey: "A node obeys a ballot wrongly",
  win: "A new leader proposes the wrong values again",
  propose: "A leader gives a new value the wrong slot",
  propose_at: "A leader proposes a value wrongly",
  try_decide: "A value is decided too early, too late or not at all",
  on_tick: "Heartbeats or elections don't begin when they are due",
  Prepare: "Ballots are promised or refused wrongly",
  Promise: "A candidate counts or merges promises wrongly",
  Accept: "Values are accepted or refused wrongly",
  Accepted: "A leader counts the acceptors of a value wrongly",
  Decided: "A node learns the wrong values",
  Heartbeat: "A follower handles heartbeats wrongly",
  CatchUp: "A node that lags behind is sent the wrong values",
  Nack: "A node that is refused steps down wrongly",
});

const merged: RulePlace = {
  about: "which accepted value wins when promises are merged",
  wrong: "A candidate counts or merges promises wrongly",
  section: PROMISE,
  word: "merged",
};
const repeated: RulePlace = {
  about: "which slots a leader proposes again",
  wrong: "A leader repeats the wrong Accepts",
  section: 'paxos.md, "on_tick"',
  word: "slot",
};
const granted: RulePlace = {
  about: "which ballots are obeyed",
  wrong: "Ballots are promised or refused wrongly",
  section: 'paxos.md, "Prepare{b}"',
  word: "promised",
};
const accepts = state(
  "accepts",
  "which accepted values are kept",
  "A node keeps the wrong accepted values",
);

export const places: Places = {
  ...clusterPlaces("paxos", 'paxos.md, "The network"', []),
  isPreferred: merged,
  mergedWith: merged,
  merge: merged,
  countPromise: {
    about: "how promises are counted",
    wrong: "A candidate counts or merges promises wrongly",
    section: PROMISE,
    word: "promises",
  },
  beat: {
    about: "what a leader does in a tick",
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
    "what happens when a value is decided",
    "A value is decided too early, too late or not at all",
  ),
  fillGap: state(
    "win",
    "what a new leader proposes for empty slots",
    "A new leader proposes the wrong values again",
  ),
  stepDown: state("obey", "when a node steps down", "A node steps down wrongly"),
  "accepts.ts": accepts,
  "pvalues.ts": accepts,
  "learned.ts": state("learn", "which values are learned", "A node learns the wrong values"),
  "proposals.ts": state(
    "try_decide",
    "how acceptors are counted",
    "A value is decided too early, too late or not at all",
  ),
  "ballots.ts": {
    about: "how ballots are compared",
    wrong: "Ballots are compared wrongly",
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
