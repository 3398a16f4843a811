import { type RuleSteps, stepsIn } from "../parts/rule_steps.ts";

const steps = stepsIn("kv");

const machine = steps("State.c", "commit_to.a");

export const ruleSteps: RuleSteps = {
  fields: {
    // If the first difference is in a key, live_keys was correct, so blame the sort order.
    "entries[].key_len": steps("Snapshot.c"),
    "entries[].key": steps("Snapshot.c"),
    "entries[].value_len": steps("Workload.5"),
    "entries[].value": steps("Workload.5", "commit_to.a"),
    current_term: steps("State.c"),
    commit_index: steps("propose.6"),
    live_keys: machine,
    entries: machine,
  },
  events: {
    "proposed operation": steps("Workload.3", "Workload.5"),
    "proposed key": steps("Workload.4"),
    "proposed value": steps("Workload.5"),
    "proposed committed": steps("propose.5"),
    "partition()": steps("partition.a"),
    "heal()": steps("heal.3", "truncate_and_replay.1", "truncate_and_replay.2"),
  },
  places: {
    splitmix64: stepsIn("kernel")("splitmix64.b"),
    "ops/4": steps("Parameters.c"),
    "state machine": steps("State.c"),
    Quorum: steps("State.d"),
    "5 replicas": steps("State.d"),
    Draw: steps("Workload.2"),
    "% keys": steps("Workload.4"),
    r3: steps("Workload.5"),
    "Kind 3": steps("Workload.5"),
  },
  generator: stepsIn("kernel")("The-stateful-generator.b"),
};
