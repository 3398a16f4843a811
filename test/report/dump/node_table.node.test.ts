import { describe, expect, test } from "vitest";
import { verify } from "../../../src/engine/verify.ts";
import { caseLines } from "../../../src/exam/text/case_lines.ts";
import { afterStep } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { formatNodeIds } from "../../../src/report/dump/node_table_text.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { caseOf } from "../../exam/exams.ts";
import { dumpWith } from "../../support/bugs.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published, scenarioOfArguments } from "../../support/scenarios.ts";

const zab = findLab("zab");
const A = published(zab, "A");

/** Checks a dump without looking for a cause, unless `until` says otherwise. */
async function reportOn(scenario, dump, until = "alignment") {
  const report = await verify(await expectedOf(scenario), dump, { registry: REGISTRY, until });
  return reportSchema.parse(report);
}

/** The expected dump, with the first byte of some fields overwritten. */
function withValues(scenario, values: Record<string, number>): Uint8Array {
  const dump = simulate(scenario);
  const changed = dump.slice();
  const cursor = scenario.lab.field_map.cursor(dump);
  while (cursor.next()) changed[cursor.offset] = values[cursor.path()] ?? dump[cursor.offset];
  return changed;
}

const labelsOf = (text: string) => text.match(/(?<=^ {2})[a-z]+/gm);

describe("the table of nodes", () => {
  test("merges equal nodes, keeps the role, and drops the other correct columns", async () => {
    const report = await reportOn(A, simulate(afterStep(A, "100")));
    expect(report.nodes).toEqual({
      columns: ["role", "last_zxid", "last_committed", "history_len"],
      rows: [
        {
          ids: [0, 1],
          expected: ["Following", "1.5", "1.5", "5"],
          actual: ["Following", "0.0", "0.0", "0"],
        },
        {
          ids: [2],
          expected: ["Leading", "1.5", "1.5", "5"],
          actual: ["Leading", "0.0", "0.0", "0"],
        },
      ],
      nodes_left_out: 0,
    });
    const table = [
      "  nodes     id   role       last_zxid  last_committed  history_len",
      "            0-1  Following  0.0 (1.5)  0.0 (1.5)       0 (5)",
      "            2    Leading    0.0 (1.5)  0.0 (1.5)       0 (5)",
      "            Expected values are in parentheses.",
    ].join("\n");
    expect(renderText(report)).toContain(table);
    expect(caseLines(caseOf("zab/A", "failed", { report })).join("\n")).toContain(table);
  });

  test.each([
    ["raft", ["current_term", "voted_for", "role", "commit_index", "log_len"], "none"],
    ["paxos", ["promised", "role", "my_ballot", "accepts_len", "learned_len"], "0.0"],
  ])("takes its columns from the layout of %s", async (lab, columns, value) => {
    const scenario = published(findLab(lab), "A");
    const { nodes } = await reportOn(scenario, scenario.start().dump());
    expect(nodes.columns).toEqual(columns);
    expect(nodes.rows[0].actual).toContain(value);
  });

  test("shows five rows of a large cluster, including its leader", async () => {
    const scenario = scenarioOfArguments(zab, "--seed 1 --nodes 64 --rounds 60 --proposals 1");
    const wrongIds = [3, 10, 11, 20, 21, 22, 30];
    const values = wrongIds.map((id) => [`nodes[${id}].current_epoch`, 100 + id]);
    const report = await reportOn(scenario, withValues(scenario, Object.fromEntries(values)));
    const { rows, nodes_left_out } = report.nodes;
    expect(rows.filter(({ actual }) => actual[0] === "Leading")).toHaveLength(1);
    expect(rows.filter(({ actual }) => actual[0] !== "Leading").map(({ ids }) => ids)).toEqual([
      [3],
      [10],
      [11],
      [20],
    ]);
    expect(nodes_left_out).toBe(59);
    expect(renderText(report)).toContain("in parentheses. 59 more nodes are left out.\n");
  });

  test("shows a role that has no name as a number", async () => {
    const { nodes } = await reportOn(A, withValues(A, { "nodes[0].role": 9, "nodes[1].role": 9 }));
    expect(nodes.rows[0]).toEqual({ ids: [0, 1], expected: ["Following"], actual: ["9"] });
  });

  test.each([
    [[0, 1, 2, 3], "0-3"],
    [[0, 2, 3, 63], "0,2-3,63"],
    [[0, 2, 4, 6, 8, 9, 11], "0,2,4,6 and 3 more"],
  ])("writes the ids %j as %s", (ids, text) => {
    expect(formatNodeIds(ids)).toBe(text);
  });

  const midRun = afterStep(A, "500");
  const correct = simulate(A);
  test.each([
    ["only the headline's value is wrong", A, withValues(A, { "nodes[1].current_epoch": 7 })],
    ["only an entry is wrong", A, withValues(A, { "nodes[0].history[1].zxid.counter": 7 })],
    ["the ids are wrong", A, withValues(A, { "nodes[0].id": 2, "nodes[2].id": 0 })],
    ["the cluster is larger", A, simulate(published(zab, "B"))],
    ["the cluster is smaller", A, simulate(published(zab, "D"))],
    ["the fields have shifted", A, Uint8Array.of(...correct.slice(0, 17), 0, ...correct.slice(17))],
    ["the dump is truncated", A, A.start().dump().slice(0, -1)],
    ["the state isn't final", midRun, A.start().dump()],
    ["only a hash was sent", A, "0".repeat(64)],
    ["the dump matches", A, correct],
  ])("is left out if %s", async (_, scenario, dump) => {
    expect((await reportOn(scenario, dump)).nodes).toBeUndefined();
  });

  test("is left out of the text if the report names a cause", async () => {
    const dump = dumpWith(A, { bug: "counter-from-zero", variant: 0 });
    const report = await reportOn(A, dump, "bugs");
    expect(report.nodes.columns).toContain("last_zxid");
    expect(labelsOf(renderText(report))).not.toContain("nodes");
  });

  test("replaces the size, and an entry only if its whole list is missing", async () => {
    const labelsAfter = async (tick: string) =>
      labelsOf(renderText(await reportOn(A, simulate(afterStep(A, tick)))));
    expect(await labelsAfter("100")).toEqual(["nodes", "runbook"]);
    expect(await labelsAfter("400")).toEqual(["nodes", "entry", "runbook"]);
  });
});
