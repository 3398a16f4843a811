import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { declaration } from "../../../src/labs/cluster/cluster_parameters.ts";
import { STATE_VALUES_PER_NODE } from "../../../src/labs/cluster/dumped_state.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { variantsOf } from "../../../src/labs/parts/bug.ts";
import { readParameters } from "../../../src/labs/parts/parameter_types.ts";
import { Cluster } from "../../../src/labs/raft/cluster.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { InvariantChecker } from "../../../src/labs/raft/invariants.ts";
import { hasChanged } from "../../../src/labs/raft/layout.ts";
import { CANDIDATE, FOLLOWER, LEADER, type Node } from "../../../src/labs/raft/node.ts";
import { type RaftParameters, resolve } from "../../../src/labs/raft/parameters.ts";
import { sampled } from "../../support/deep.ts";
import { scenarioOfArguments } from "../../support/scenarios.ts";

/**
 * A cluster without faults must converge within this many ticks, which is far longer than any
 * series of elections seen.
 */
const PATIENCE = 30_000;
/** After this many ticks, every running timer has expired and its effects are over. */
const SETTLED_TICKS = 320;

function isConverged({ nodes, logs }: Cluster): boolean {
  const [first] = nodes as readonly [Node];
  const leaders = nodes.filter(({ role }) => role === LEADER);
  return (
    leaders.length === 1 &&
    nodes.every(
      ({ current_term, role, last_entry, commit_index }) =>
        current_term === first.current_term &&
        role !== CANDIDATE &&
        last_entry === first.last_entry &&
        commit_index === logs.index(last_entry),
    )
  );
}

/** Random scenarios without their permanent partition, so that all faults end. */
const faults: fc.Arbitrary<RaftParameters> = fc.nat(0xffff_ffff).map((seed) => {
  const given = raft.random(new Draws({ hi: 0, lo: seed }));
  const lasting = new Map([...given].filter(([name]) => name !== "partition"));
  return resolve(readParameters(declaration, lasting));
});

describe("under faults", () => {
  sampled(
    "the invariants always hold, and all nodes converge when the faults end",
    800,
    async (samples) => {
      await fc.assert(
        fc.property(faults, (parameters) => {
          const cluster = new Cluster(parameters);
          const checker = new InvariantChecker(cluster);
          const step = (): void => {
            cluster.step();
            const violations = checker.check();
            if (violations.length > 0)
              throw new Error(`after tick ${cluster.tick - 1}: ${violations}`);
          };
          const ends = Math.max(parameters.rounds, ...parameters.outage.map(({ until }) => until));
          while (cluster.tick < ends) step();
          const state = new Int32Array(parameters.nodes * STATE_VALUES_PER_NODE);
          hasChanged(cluster, state);
          for (let since = cluster.tick; ;) {
            if (cluster.tick > ends + PATIENCE) throw new Error("the cluster does not converge");
            if (isConverged(cluster) && cluster.tick - since > SETTLED_TICKS) break;
            step();
            if (hasChanged(cluster, state)) since = cluster.tick;
          }
          for (let i = 0; i < SETTLED_TICKS; i++) step();
          return !hasChanged(cluster, state);
        }),
        samples,
      );
    },
  );
});

describe("an unsafe bug breaks an invariant:", () => {
  /** A scenario for each unsafe bug, found by random search and then simplified. */
  const SCENARIOS: Readonly<Record<string, string>> = {
    "quorum-minus-one": "--seed 0 --nodes 2 --rounds 289 --proposals 0 --partition 0,1",
    "vote-ignores-log":
      "--seed 2012725951425888247 --nodes 3 --rounds 886 --proposals 14 --outage 654,942,2,0",
    "vote-by-length":
      "--seed 32 --nodes 3 --rounds 794 --proposals 10 --outage 267,545,1,0,267,545,1,2,267,545,0,1,267,545,2,1,545,945,0,1,545,945,0,2",
    "vote-by-last-term":
      "--seed 10 --nodes 3 --rounds 504 --proposals 6 --outage 250,726,2,1,318,726,2,0",
    "refusals-counted": "--seed 86 --nodes 9 --rounds 390 --proposals 1",
    "commit-not-max":
      "--seed 61 --nodes 3 --rounds 509 --proposals 12 --outage 206,644,2,0,235,644,2,1",
    "vote-ignores-voted-for": "--seed 98 --nodes 2 --rounds 207 --proposals 0",
    "vote-cleared-on-append": "--seed 0 --nodes 2 --rounds 167 --proposals 0",
    "step-down-keeps-role": "--seed 0 --nodes 4 --rounds 454 --proposals 0 --outage 276,596,0,3",
    "prev-term-unchecked":
      "--seed 78 --nodes 3 --rounds 1234 --proposals 170 --outage 210,530,1,2,210,530,2,0,210,530,2,1,534,854,1,2",
    "heartbeat-skips-check":
      "--seed 78 --nodes 3 --rounds 1234 --proposals 170 --outage 210,530,1,2,210,530,2,0,210,530,2,1,534,854,1,2",
    "truncate-always":
      "--seed 11636002039123606648 --nodes 3 --rounds 408 --proposals 5 --outage 274,420,1,0,274,420,2,1",
    "conflict-not-truncated":
      "--seed 73 --nodes 4 --rounds 690 --proposals 61 --outage 218,538,3,1",
    // Figure 8 of the Raft paper.
    "commit-any-term":
      "--seed 47796 --nodes 3 --rounds 1133 --proposals 3 --outage 244,566,0,1,244,566,0,2,566,764,2,0,566,764,2,1,764,1164,0,1,764,1164,0,2",
    "votes-kept-on-election": scenarioById(raft, "K02").flags,
    "commit-before-check": scenarioById(raft, "T20").flags,
    "match-from-length":
      "--seed 0 --nodes 3 --rounds 632 --proposals 1 --outage 317,637,0,1,317,637,0,2",
  };

  const unsafe = raft.bugs.filter(({ effect }) => effect.startsWith("Unsafe"));

  test.each(unsafe.flatMap(variantsOf))("$bug, variant $variant", (bugVariant) => {
    const scenario = scenarioOfArguments(raft, SCENARIOS[bugVariant.bug] as string);
    const right = scenario.start();
    const wrong = scenario.start({ bugs: [bugVariant] });
    const violations: string[] = [];
    while (right.step_index < right.steps) {
      right.step();
      wrong.step();
      expect(right.violations()).toEqual([]);
      violations.push(...wrong.violations().map(([broken]) => broken));
    }
    expect(violations.length).toBeGreaterThan(0);
  });
});

describe("the checker finds a violation of", () => {
  const seed = { hi: 0, lo: 42 };
  const parameters = { seed, nodes: 3, rounds: 1000, proposals: 5, partition: [], outage: [] };

  /** A cluster in which node 1 leads in term 1 and five commands are committed everywhere. */
  function stepped(): { cluster: Cluster; checker: InvariantChecker } {
    const cluster = new Cluster(parameters);
    const checker = new InvariantChecker(cluster);
    for (let t = 0; t < 1000; t++) {
      cluster.step();
      expect(checker.check()).toEqual([]);
    }
    return { cluster, checker };
  }

  const change = (node: Node | undefined, fields: Partial<Record<keyof Node, number>>) =>
    Object.assign(node as Node, fields);

  test.each<[string, (cluster: Cluster) => void]>([
    ["one-leader-per-term", ({ nodes: [first] }) => change(first, { role: LEADER })],
    ["one-vote-per-term", ({ nodes: [first] }) => change(first, { voted_for: 2 })],
    [
      "leader-appends-only",
      ({ nodes: [, leader], logs }) =>
        change(leader, { last_entry: logs.at(leader?.last_entry ?? 0, 4) }),
    ],
    [
      "terms-ascend",
      ({ nodes: [first], logs }) =>
        change(first, { last_entry: logs.append(first?.last_entry ?? 0, 0, 5) }),
    ],
    [
      "terms-ascend",
      ({ nodes: [first], logs }) =>
        change(first, { last_entry: logs.append(first?.last_entry ?? 0, 2, 5) }),
    ],
    [
      "logs-match",
      ({ nodes: [first], logs }) => {
        const before = logs.at(first?.last_entry ?? 0, 4);
        change(first, { last_entry: logs.append(before, 1, 9) });
      },
    ],
    [
      "leader-complete",
      ({ nodes: [, leader, last], logs }) => {
        change(leader, { role: FOLLOWER });
        const last_entry = logs.append(logs.at(last?.last_entry ?? 0, 4), 2, 9);
        change(last, { role: LEADER, current_term: 2, last_entry });
      },
    ],
    [
      "committed-prefixes-agree",
      ({ nodes: [first], logs }) => {
        const last_entry = logs.append(logs.at(first?.last_entry ?? 0, 4), 1, 9);
        change(first, { last_entry });
      },
    ],
    ["committed-within-log", ({ nodes: [first] }) => change(first, { commit_index: 6 })],
    ["nothing-goes-down", ({ nodes: [first] }) => change(first, { commit_index: 4 })],
    ["nothing-goes-down", ({ nodes: [first] }) => change(first, { current_term: 0 })],
  ])("%s", (id, damage) => {
    const { cluster, checker } = stepped();
    damage(cluster);
    expect(checker.check().join()).toContain(id);
  });
});
