import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const operations = placesIn('kv.md, "Operations"');
const workload = placesIn('kv.md, "Workload"');
const state = placesIn('kv.md, "State"');
const cut: RulePlace = {
  about: "the partition's replicas or timing",
  wrong: "The partition is missing, or has the wrong replicas or timing",
  section: 'kv.md, "Parameters"',
  word: "ops/4",
};

export const brokenRules: BrokenRules = {
  try_append: "A follower doesn't append entries correctly",
  commit_to: "A replica doesn't commit the correct entries",
  truncate_and_replay: "A replica doesn't replay the leader's log correctly",
  propose: "The leader doesn't append, replicate or commit an operation correctly",
  heal: "Replicas that were cut off aren't healed correctly",
  current_term: "Replicas start with the wrong current_term",
  commit_index: "Replicas start with the wrong commit_index",
};

const stateMachine = state(
  "state machine",
  "the state machine",
  "Committed operations aren't applied correctly",
);
const value = workload("r3", "the generation of values", "The wrong values are generated");
const drawn = workload(
  "Draw",
  "the workload loop",
  "The workload has the wrong operations or partition timing",
);
const acknowledged = operations(
  "propose",
  "the replication of an operation",
  "An operation isn't stored or acknowledged by the correct replicas",
);

export const places: Places = {
  "splitmix64.ts": {
    about: "the splitmix64 function",
    wrong: "splitmix64 returns wrong numbers",
    section: 'kernel.md, "splitmix64"',
    word: "splitmix64",
  },
  "u64.ts": workload("% keys", "the modulo operation", "The wrong keys or values are generated"),
  "state_machine.ts": stateMachine,
  "operation_log.ts": { ...stateMachine, about: "the state machine or the storage of the log" },
  "memory.ts": { ...stateMachine, about: "the storage of the log or the state machine" },
  state: stateMachine,
  hold: stateMachine,
  Replica: { ...stateMachine, about: "a replica's initial state" },
  "parameters.ts": cut,
  QUORUM: state("Quorum", "the quorum size", "The quorum has the wrong size"),
  REPLICAS: state("5 replicas", "the number of replicas", "The number of replicas is wrong"),
  VALUES: value,
  valueOf: value,
  step: drawn,
  op_index: drawn,
  Cluster: { ...drawn, about: "the seeding of splitmix64" },
  firstDeletingKind: workload(
    "Kind 3",
    "the choice between Put and Del",
    "The choice between Put and Del is wrong",
  ),
  isHeard: acknowledged,
  acknowledges: acknowledged,
};

export const sameRules: SameRules = [
  ["state", "state_machine.ts", "operation_log.ts", "memory.ts", "hold", "Replica"],
  ["VALUES", "valueOf"],
  ["step", "op_index", "Cluster"],
  ["isHeard", "acknowledges"],
];
