import basic from "../../../data/kv/basic.json" with { type: "json" };
import suites from "../../../data/kv/suites.json" with { type: "json" };
import { defineLab } from "../define.ts";
import { knownBugs } from "../parts/bug.ts";
import type { PublishedScenario } from "../parts/suite.ts";
import { suitesOf } from "../parts/suite_data.ts";
import { catchUp } from "./catch_up.ts";
import { cuts } from "./cuts.ts";
import { dumpInvariants } from "./dump_invariants.ts";
import { encodingBugs } from "./encoding_bugs.ts";
import { eventRules, events } from "./events.ts";
import { invariants } from "./invariants.ts";
import { layout } from "./layout.ts";
import { layoutChanges } from "./map_orders.ts";
import { misreadings } from "./misreadings.ts";
import { narration, tracking } from "./narration.ts";
import { declaration, type KvParameters, REPLICAS, resolve, stepsOf } from "./parameters.ts";
import { brokenRules, places, sameRules } from "./places.ts";
import { protocolBugs } from "./protocol_bugs.ts";
import { directedScenario, randomScenario } from "./random.ts";
import { start } from "./run.ts";
import { runbook } from "./runbook.ts";
import { scope } from "./scope.ts";
import { shortening } from "./shorter_run.ts";
import { findValueSource } from "./value_source_messages.ts";

/**
 * The published scenarios (docs/specification/kv.md). Their hashes only verify the simulation;
 * expected dumps are always computed.
 */
const scenarios: readonly PublishedScenario[] = [
  {
    id: "A",
    title: "Thirty-two keys, no partition",
    parameters: { seed: "42", ops: "500", keys: "32", workload: "default" },
    sha256: "1febc1252f87f873c315526e9d9c78a622131d700dccca84a6e089244930252b",
    size_bytes: 494,
  },
  {
    id: "B",
    title: "Replicas 3 and 4 cut off in the middle",
    parameters: { seed: "7", ops: "2000", keys: "128", workload: "partition" },
    sha256: "272af5b41b729896a7195a6ea72d19111a96a50b29d5d4cdfaac03a058e1a2dc",
    size_bytes: 1887,
  },
];

/** Sorts the replicas in the cut, since their order doesn't matter. */
function normalize(parameters: KvParameters): KvParameters {
  return { ...parameters, cut: parameters.cut?.toSorted((a, b) => a.id - b.id) };
}

export const kv = defineLab({
  id: "kv",
  name: "Key/value store",
  title: "a replicated key/value cluster",
  summary:
    "Five replicas with a fixed leader apply a seeded workload, with a partition in the middle; " +
    "the dump is one replica's snapshot.",
  specification: "kv-1",
  step_name: "operation",
  program: "kvctl",
  course_command: "clusterctl workload",
  parameters: declaration,
  resolve,
  normalize,
  steps: stepsOf,
  start,
  shortening,
  findValueSource,
  // Each operation needs memory for a log entry, a key and an entry of the snapshot. A run with
  // many distinct keys gets a margin, because it doesn't fit beside the very largest transfers.
  weigh: ({ ops, keys }) => ops * 50 + Math.min(ops, keys) * 5,
  views: ({ replica }) =>
    Array.from({ length: REPLICAS }, (_, id) => id)
      .filter((id) => id !== replica)
      .map((id) => ({ what: `replica ${id}, of the same run`, changes: { replica: String(id) } })),
  suites: suitesOf(scenarios, suites, basic),
  random: randomScenario,
  directed: directedScenario,
  layout,
  scope,
  events,
  event_rules: eventRules,
  places,
  broken_rules: brokenRules,
  same_rules: sameRules,
  layout_changes: layoutChanges,
  layout_section: 'kv.md, "Snapshot"',
  narration,
  tracking,
  cuts,
  catch_up: catchUp,
  operations: {
    section: 'kv.md, "Operations"',
    undrawn_fields: ["magic", "commit_index", "current_term", "entries[].value_len"],
  },
  runbook,
  ...knownBugs(protocolBugs, encodingBugs),
  misreadings,
  invariants,
  dump_invariants: dumpInvariants,
  shown_parameters: [
    { name: "ops", is_lower_bound: true, offset: 8 },
    { name: "keys", is_lower_bound: true, prefix: "k" },
  ],
  course: { fixes: "published-flags", may_break: [] },
  not_pinned: [
    "Which replicas are cut off, and when. The course says only that heal() runs at ops*3/4; Assay chose cut and cut_from.",
    "That heal() replays the followers. If it doesn't, the next proposal repairs them, so only --stop heal shows the difference.",
    "The followers' snapshots. Both published hashes cover only replica 0.",
  ],
});
