import { describe, expect, test } from "vitest";
import { areEqual } from "../../src/base/bytes.ts";
import { hex } from "../../src/base/hex.ts";
import { encode } from "../../src/dumps/layout/encode.ts";
import { MisreadLoop } from "../../src/labs/cluster/cluster_misreadings.ts";
import {
  type ClusterParameters,
  resolveCluster,
} from "../../src/labs/cluster/cluster_parameters.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { layout as kvLayout } from "../../src/labs/kv/layout.ts";
import { MisreadCluster } from "../../src/labs/kv/misread_cluster.ts";
import { resolve as resolveKv } from "../../src/labs/kv/parameters.ts";
import { protocolBugs } from "../../src/labs/kv/protocol_bugs.ts";
import type { Replica } from "../../src/labs/kv/replica.ts";
import { RIGHT as KV } from "../../src/labs/kv/rules.ts";
import type { Lab, Run, Scenario } from "../../src/labs/lab.ts";
import { rulesWith } from "../../src/labs/parts/bug.ts";
import { diagnosticSuites } from "../../src/labs/parts/suite.ts";
import { Cluster as PaxosCluster } from "../../src/labs/paxos/cluster.ts";
import { layout as paxosLayout } from "../../src/labs/paxos/layout.ts";
import { CONTENT_WORDS as PAXOS_WORDS } from "../../src/labs/paxos/messages.ts";
import { RIGHT as PAXOS } from "../../src/labs/paxos/rules.ts";
import { Cluster as RaftCluster } from "../../src/labs/raft/cluster.ts";
import { layout as raftLayout } from "../../src/labs/raft/layout.ts";
import { CONTENT_WORDS as RAFT_WORDS } from "../../src/labs/raft/messages.ts";
import { RIGHT as RAFT } from "../../src/labs/raft/rules.ts";
import { Cluster as ZabCluster } from "../../src/labs/zab/cluster.ts";
import { layout as zabLayout } from "../../src/labs/zab/layout.ts";
import { CONTENT_WORDS as ZAB_WORDS } from "../../src/labs/zab/messages.ts";
import { RIGHT as ZAB } from "../../src/labs/zab/rules.ts";
import { integrationRows } from "../support/deep.ts";

/** Listed scenarios that run quickly, the quickest first. */
function shortScenarios(lab: Lab): Scenario[] {
  return diagnosticSuites(lab.suites)
    .flatMap(({ scenarios }) => scenarios.map((listed) => instantiateScenario(lab, listed)))
    .filter(({ steps }) => steps <= 5000)
    .toSorted((a, b) => a.weight - b.weight);
}

/** Whether two runs differ in their state after any step. */
function differ(runA: Run, runB: Run): boolean {
  for (let i = 0; i < runA.steps; i++) {
    runA.step();
    runB.step();
    if (!areEqual(runA.digestInput(), runB.digestInput())) return true;
  }
  return false;
}

describe.each(LABS)("the misreadings of $id", (lab) => {
  const scenarios = shortScenarios(lab);
  const misreadings = lab.misreadings ?? [];

  test("have unique ids and sentences", () => {
    expect(new Set(misreadings.map(({ id }) => id)).size).toBe(misreadings.length);
    expect(new Set(misreadings.map(({ sentence }) => sentence)).size).toBe(misreadings.length);
  });

  const isOfLargeRun = (id: string): boolean => id.startsWith("schedule-");
  const ids = misreadings.map(({ id }) => id);
  integrationRows(
    5,
    ids.filter((id) => !isOfLargeRun(id)),
  )("%s can be seen in a listed scenario", (misreading) => {
    const index = scenarios.findIndex((scenario) =>
      differ(scenario.start(), scenario.start({ misreading })),
    );
    expect(index).toBeGreaterThanOrEqual(0);
    // Try this scenario first next time: it likely reveals the next misreading too.
    scenarios.unshift(...scenarios.splice(index, 1));
  });

  test("that change the schedule are visible in the final dump of the large run", {
    tags: "deep",
  }, () => {
    if (lab.large === undefined) return expect(ids.filter(isOfLargeRun)).toEqual([]);
    const scenario = lab.scenario(lab.large);
    const right = runScenarioSync(scenario).dump();
    for (const misreading of ids.filter(isOfLargeRun)) {
      const dump = runScenarioSync(scenario, { misreading }).dump();
      expect(areEqual(dump, right), misreading).toBe(false);
    }
  });
});

/**
 * For each lab, runs its misreading simulation with no misreading enabled, and returns the final
 * dump.
 */
const RIGHT: Readonly<Record<string, (values: never) => Uint8Array>> = {
  zab(values) {
    const parameters = resolveCluster(values);
    const cluster = new ZabCluster(parameters);
    run(
      new MisreadLoop(cluster, parameters, { contentWords: ZAB_WORDS, rules: ZAB }, {}),
      parameters,
    );
    return encode(zabLayout, cluster);
  },
  raft(values) {
    const parameters = resolveCluster(values);
    const cluster = new RaftCluster(parameters);
    run(
      new MisreadLoop(cluster, parameters, { contentWords: RAFT_WORDS, rules: RAFT }, {}),
      parameters,
    );
    return encode(raftLayout, cluster);
  },
  paxos(values) {
    const parameters = resolveCluster(values);
    const cluster = new PaxosCluster(parameters);
    run(
      new MisreadLoop(cluster, parameters, { contentWords: PAXOS_WORDS, rules: PAXOS }, {}),
      parameters,
    );
    return encode(paxosLayout, cluster);
  },
  kv(values) {
    const parameters = resolveKv(values);
    const cluster = new MisreadCluster(parameters, {}, {});
    run(cluster, { rounds: parameters.ops });
    const { keys, log, replicas } = cluster;
    const replica = replicas[parameters.replica] as Replica;
    const { commit_index, current_term } = replica;
    return encode(kvLayout, { state: replica.state(), commit_index, current_term, keys, log });
  },
};

function run(steps: { step(): void }, { rounds }: Pick<ClusterParameters, "rounds">): void {
  for (let i = 0; i < rounds; i++) steps.step();
}

test.each(Object.keys(RIGHT))(
  "the simulation for misreadings of %s is correct when none is enabled",
  (id) => {
    for (const scenario of shortScenarios(findLab(id))) {
      const dump = RIGHT[id]?.(scenario.values as never) as Uint8Array;
      expect(hex(dump), scenario.flags).toBe(hex(runScenarioSync(scenario).dump()));
    }
  },
);

/**
 * Whether the bug is in the cluster itself. Other bugs change only the code that drives the
 * cluster, so they work with any cluster class.
 */
function isBugOfCluster({ id }) {
  const rules = rulesWith(KV, protocolBugs, [{ bug: id, variant: 0 }]);
  return rules.callsPropose && rules.healCopiesLog && rules.delRemovesKey;
}

const KV_BUGS = findLab("kv")
  .bugs.filter((bug) => bug.kind === "protocol" && isBugOfCluster(bug))
  .flatMap(({ id, variants }) => Array.from({ length: variants }, (_, variant) => [id, variant]));

test.each(KV_BUGS)(
  "the kv simulation for misreadings also supports the bug %s/%i",
  (id, variant) => {
    const bugs = [{ bug: id as string, variant: variant as number }];
    const rules = rulesWith(KV, protocolBugs, bugs);
    for (const scenario of shortScenarios(findLab("kv")).filter(({ steps }) => steps <= 500)) {
      const parameters = resolveKv(scenario.values as never);
      const cluster = new MisreadCluster(parameters, { rules }, {});
      const run = scenario.start({ bugs });
      for (let i = 0; i < parameters.ops; i++) {
        cluster.step();
        run.step();
      }
      const { keys, log, replicas } = cluster;
      const replica = replicas[parameters.replica] as Replica;
      const { current_term } = replica;
      const commit_index = rules.snapshotShowsCommit ? replica.commit_index : 0;
      const state = { state: replica.state(), commit_index, current_term, keys, log };
      expect(hex(encode(kvLayout, state)), scenario.flags).toBe(hex(run.dump()));
    }
  },
);
