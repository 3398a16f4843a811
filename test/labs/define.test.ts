import { describe, expect, test } from "vitest";
import { magicOf } from "../../src/dumps/layout/layout.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { u32 } from "../../src/labs/parts/parameter_types.ts";
import type { Suite } from "../../src/labs/parts/suite.ts";
import { EMPTY_SUITE_DATA, suitesOf } from "../../src/labs/parts/suite_data.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { findLabIssues } from "../support/lab_issues.ts";

const [lab] = LABS;
const [suite] = lab.suites as readonly [Suite];
const [row] = lab.runbook;
const [bug] = lab.bugs;
const [event] = lab.events;
const parameter = {
  type: u32(1, 9),
  flag: "--extra",
  description: "",
  example: "3",
  required: false,
  default: "1",
  extension: true,
};
const ofDump = { id: "at-all", statement: "Something.", violations: () => [] };
if (row === undefined || bug === undefined || event === undefined) throw new Error("no lab");

test.each(LABS)("the definition of $id has no issues", (builtIn) => {
  expect(findLabIssues(builtIn)).toEqual([]);
});

test.each(REGISTRY)("the registry has the correct names for $id", async (entry) => {
  const { id, name, layout } = await entry.load();
  const { load: _, courseId: __, ...reported } = entry;
  expect({ id, name, magic: magicOf(layout) }).toEqual(reported);
});

test("a lab can be loaded before its suite has been searched for", () => {
  const suites = suitesOf([], EMPTY_SUITE_DATA);
  expect(findLabIssues({ ...lab, suites })).toEqual([]);
  expect(suites.map(({ id, is_published }) => [id, is_published])).toEqual([["catalogue", false]]);
});

describe("a lab is rejected", () => {
  test.each<[string, Partial<Lab>, string]>([
    ["with an invalid id", { id: "A B" }, 'its id is "A B"'],
    [
      "with a field that its layout declares twice",
      { layout: [...lab.layout, ...lab.layout] },
      "its layout: ",
    ],
    ["without a name for its steps", { step_name: " " }, "its step_name is empty"],
    [
      "with the name of an endpoint's parameter",
      { parameters: { ...lab.parameters, stride: parameter } },
      "parameter stride has a name reserved for the API or the web UI",
    ],
    [
      "with an invalid example for a parameter",
      { parameters: { ...lab.parameters, extra: { ...parameter, example: "10" } } },
      'parameter extra has the example "10"; expected a decimal integer 1 .. 9',
    ],
    [
      "with the same flag for two parameters",
      { parameters: { ...lab.parameters, extra: { ...parameter, flag: "--seed" } } },
      "flag --seed is declared twice",
    ],
    [
      "with a flag that already asks for output",
      { parameters: { ...lab.parameters, extra: { ...parameter, flag: "--dump" } } },
      "parameter extra has the flag --dump, which is reserved for output",
    ],
    ["without a suite", { suites: [] as unknown as Lab["suites"] }, "it has no suite"],
    [
      "with a suite without scenarios",
      { suites: [{ ...suite, scenarios: [], kills: {} }] },
      `suite ${suite.id} has no scenario`,
    ],
    ["with a duplicate suite", { suites: [suite, suite] }, `suite ${suite.id} is declared twice`],
    [
      "with a suite that names an unknown bug",
      { suites: [{ ...suite, kills: { "no-such": ["......"] } }] },
      `suite ${suite.id} names the unknown bug no-such`,
    ],
    [
      "with a suite's row that is too short",
      { suites: [{ ...suite, kills: { [bug.id]: Array(bug.variants).fill("a") } }] },
      `the rows for ${bug.id} in suite ${suite.id} must have length ${suite.scenarios.length},`,
    ],
    ["with a duplicate bug", { bugs: [bug, bug] }, `bug ${bug.id} is declared twice`],
    [
      "with a bug that names an unknown runbook row",
      { bugs: [{ ...bug, runbook: "nowhere" }] },
      `bug ${bug.id} names the unknown runbook row nowhere`,
    ],
    ["with a duplicate runbook row", { runbook: [row, row], bugs: [] }, `runbook row ${row.id} is`],
    [
      "with a duplicate invariant of dumps",
      { dump_invariants: [ofDump, ofDump] },
      "dump invariant at-all is declared twice",
    ],
    [
      "with two statements of the same invariant",
      {
        invariants: [{ id: "at-all", statement: "Something else." }],
        dump_invariants: [ofDump],
      },
      "invariant at-all has different statements in invariants and dump_invariants",
    ],
    [
      "with an unknown column as its state",
      { scope: { ...lab.scope, state: "mood" } },
      "its scope's state column mood doesn't exist",
    ],
    [
      "with a state column that doesn't list its values",
      {
        scope: { ...lab.scope, state: lab.scope.columns.find(({ values }) => !values)?.name ?? "" },
      },
      "must list its values",
    ],
    [
      "with an event of a kind that all labs have",
      { events: [{ ...event, kind: "timer" }] },
      "event kind timer is declared twice",
    ],
    [
      "with an event field that all events have",
      {
        events: [
          { ...event, members: [{ name: "tick", type: "integer" as const, description: "" }] },
        ],
      },
      `the ${event.kind} event's field tick is declared twice`,
    ],
  ])("%s", (_, change, words) => {
    const issues = findLabIssues({ ...lab, ...change });
    expect(issues.join("\n")).toContain(words);
  });
});
