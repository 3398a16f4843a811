import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { instantiateScenario, scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { listDumpedSteps, readDumpedRows } from "../../../src/labs/trace/dumped_rows.ts";

const TRACED_LABS = LABS.filter((lab) => lab.dump_trace !== undefined);

test("the labs with elections can be traced from dumps", () => {
  expect(TRACED_LABS.map(({ id }) => id).sort()).toEqual(["paxos", "raft", "zab"]);
});

test.each([
  [0, 3, 1, [0, 1, 2]],
  [5, 7, 1, [4, 5, 6]],
  [0, 5, 2, [0, 1, 2, 3, 4]],
  [0, 21, 10, [0, 9, 10, 19, 20]],
  [3, 13, 10, [2, 3]],
  [4, 4, 1, []],
])("a trace from %i until %i by %i needs the dumps after %j", (from, until, stride, steps) => {
  expect(listDumpedSteps({ from, until, stride })).toEqual(steps);
});

describe.each(TRACED_LABS)("$id", (lab) => {
  const trace = lab.dump_trace;
  const faults = "--partition 0,1 --outage 300,700,2,0,300,700,2,1,300,700,1,2,300,700,0,2";
  const scenario = scenarioOfFlags(lab, `--seed 5 --nodes 3 --rounds 900 --proposals 9 ${faults}`);

  test("every dump gives the simulation's own values", () => {
    const indexes = trace.columns.map((column) => lab.scope.columns.indexOf(column));
    const changing = lab.suites.flatMap((suite) => suite.scenarios.slice(0, 4));
    for (const each of [scenario, ...changing.map((listed) => instantiateScenario(lab, listed))]) {
      const run = each.start();
      while (run.step_index < Math.min(run.steps, 2000)) {
        run.step();
        if (run.step_index % 50 !== 0) continue;
        const rows = run.scope().map((row) => indexes.map((i) => row[i]));
        expect(readDumpedRows(lab, trace, run.dump(), rows.length)).toEqual({ rows });
      }
    }
  });

  test("a rerun keeps the faults, and has no commands", () => {
    const requested = scenarioOfFlags(lab, `${scenario.flags} --request 3`);
    expect(trace.rerun(requested, 7).flags).toBe(
      `--seed 5 --nodes 3 --rounds 7 --proposals 0 ${faults}`,
    );
  });

  test("every published scenario can be traced whole", () => {
    for (const { id } of lab.scenarios) {
      expect(scenarioById(lab, id).steps).toBeLessThanOrEqual(LIMITS.trace_runs);
    }
  });
});

describe("an unusual dump", () => {
  const zab = findLab("zab");
  /** Three nodes of 33 bytes each, from byte 12. Each starts with its id, then its role. */
  const dump = simulate(scenarioById(zab, "C"));
  const read = (bytes, nodes = 3) => readDumpedRows(zab, zab.dump_trace, bytes, nodes);
  const roles = (bytes) => read(bytes).rows.map(([role]) => role);

  test("shows a role without a name as its number", () => {
    expect(roles(dump.with(16, 7))).toEqual(["7", "Following", "Leading"]);
  });

  test("has its nodes sorted by id", () => {
    expect(roles(dump.with(12, 2).with(78, 0))).toEqual(["Leading", "Following", "Following"]);
  });

  test("keeps every digit of a 64-bit value", () => {
    const raft = findLab("raft");
    const bytes = simulate(scenarioById(raft, "D")).slice().fill(0xff, 16, 24);
    expect(readDumpedRows(raft, raft.dump_trace, bytes, 1).rows[0][1]).toBe("18446744073709551615");
  });

  test.each([
    ["it doesn't start with DSEZAB01", simulate(scenarioById(findLab("raft"), "C")), 3],
    ["nodes[].history_len at byte 107 overruns the dump", dump.subarray(0, -1), 3],
    ["it has 3 nodes, but the scenario has 5", dump, 5],
    ["it has no node with id 0", dump.with(12, 1), 3],
  ])("is unreadable if %s", (parseError, bytes, nodes) => {
    expect(read(bytes, nodes)).toEqual({ parseError });
  });
});

test("every published ZAB scenario ends with the highest id leading epoch 1, as course.md says", () => {
  const zab = findLab("zab");
  for (const { id } of zab.scenarios) {
    const scenario = scenarioById(zab, id);
    const nodes = scenario.parameters["nodes"];
    const { rows } = readDumpedRows(zab, zab.dump_trace, simulate(scenario), nodes);
    const leaders = rows.flatMap(([role, epoch], node) =>
      role === "Leading" ? { node, epoch } : [],
    );
    expect(leaders).toEqual([{ node: nodes - 1, epoch: 1 }]);
  }
});
