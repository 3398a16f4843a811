import type { BrokenRules, Places, RulePlace, SameRules } from "../parts/places.ts";
import { placesIn } from "../parts/places.ts";

const operations = placesIn('kv.md, "Operations"');
const workload = placesIn('kv.md, "Workload"');
const state = placesIn('kv.md, "State"');
const cut: RulePlace = {
  about: "when replicas are cut off",
  wrong: "The wrong replicas are cut off, or for the wrong operations",
  section: 'kv.md, "Parameters"',
  word: "ops/4",
};

export const brokenRules: BrokenRules = {
  try_append: "A follower appends an entry wrongly",
  commit_to: "A replica commits the wrong entries",
  truncate_and_replay: "A replica takes over the leader's log wrongly",
  propose: "The leader counts acknowledgements wrongly, or commits too early or late",
  heal: "Replicas that were cut off are healed wrongly",
  current_term: "Replicas begin with a wrong current_term",
  commit_index: "Replicas begin with a wrong commit_index",
};

const stateMachine = state(
  "state machine",
  "how operations are applied",
  "Committed operations are applied wrongly",
);
const value = workload("r3", "how a value is drawn", "Wrong values are drawn");
const drawn = workload("Draw", "what an operation is", "Wrong operations are drawn");
const acknowledged = operations(
  "propose",
  "which replicas acknowledge an operation",
  "The wrong replicas acknowledge an operation",
);

export const places: Places = {
  "splitmix64.ts": {
    about: "how splitmix64 is computed",
    wrong: "splitmix64 gives wrong numbers",
    section: 'kernel.md, "splitmix64"',
    word: "splitmix64",
  },
  "u64.ts": workload("% keys", "how a remainder is computed", "Wrong keys or values are drawn"),
  "state_machine.ts": stateMachine,
  "operation_log.ts": stateMachine,
  "memory.ts": stateMachine,
  state: stateMachine,
  hold: stateMachine,
  Replica: stateMachine,
  "parameters.ts": cut,
  QUORUM: state("Quorum", "the size of a quorum", "The quorum has the wrong size"),
  REPLICAS: state("5 replicas", "the number of replicas", "The number of replicas is wrong"),
  VALUES: value,
  valueOf: value,
  step: drawn,
  op_index: drawn,
  Cluster: drawn,
  firstDeletingKind: workload("Kind 3", "which kinds are Del", "The wrong operations are Del"),
  isHeard: acknowledged,
  acknowledges: acknowledged,
};

export const sameRules: SameRules = [
  ["state", "state_machine.ts", "operation_log.ts", "memory.ts", "hold", "Replica"],
  ["VALUES", "valueOf"],
  ["step", "op_index", "Cluster"],
  ["isHeard", "acknowledges"],
];
