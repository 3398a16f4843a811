import { expect, test } from "vitest";
import type { Files } from "./input_lab.ts";
import { openLab } from "./suite_lab.ts";

/** Tests that a suite never gets smaller silently. */

const ONE = { in: "1", out: "1" };
const open = (config: string, suite: unknown, files: Files = {}) =>
  openLab(`files: "*.json"\ninput: in\nexpected: out\n${config}`, {
    "s.json": JSON.stringify(suite),
    ...files,
  });

test.each<[string, unknown, Files, string, string]>([
  ['cases: "[][]"', { ok: [ONE], "Must Fail": ["x"] }, {}, "only scalars here", "s/must-fail/*"],
  ['cases: "[][]"', { ok: [ONE], bad: { a: "x" } }, {}, "only scalars here", "s/bad/*"],
  ['cases: "[].tests[]"', [{ tests: [ONE] }, { tests: ["x"] }], {}, "only scalars", "s/1/*"],
  ["cases: tests[]", { tests: [ONE] }, { "t.json": '{"tests": ["x"]}' }, "only scalars", "t/*"],
  [
    "cases: a[] | b[]",
    { a: [ONE], b: [ONE] },
    { "t.json": JSON.stringify({ b: [ONE] }) },
    'the cases path "b[]" selects cases too, but | takes only the first path; use sections',
    "s/b/*",
  ],
  [
    'cases: "[]"\nwhere: in=1',
    [ONE],
    { "t.json": '[{"in": "2"}]' },
    "t.json:1:1: where holds for no case",
    "t.json",
  ],
  [
    'sections: {a: {cases: "[].a[]"}, b: {cases: "[].b[]"}}',
    { x: { a: [ONE] }, y: { b: [ONE] }, z: { c: [ONE] } },
    {},
    "no cases under a here",
    "s/z/*",
  ],
  ['cases: "[]"', [ONE, { in: "\ud800", out: "" }], {}, "isn't a Unicode string", "s/83d544cc"],
])(
  "%j with %j is refused, unless skip is as advised",
  async (config, suite, files, issue, skip) => {
    const error = await open(config, suite, files).catch((thrown) => thrown);
    expect(error.message).toContain(issue);
    expect(error.message).toContain(`, or add ${skip} to skip`);
    expect((await open(`${config}\nskip: ${skip}`, suite, files)).warnings).toEqual([]);
  },
);

test("if rejected marks every case, the error points to it", async () => {
  const opened = open('cases: "[]"\nrejected: error', [{ ...ONE, error: "-" }]);
  await expect(opened).rejects.toThrow('"out" is never used, because rejected marks every case');
  const files = { "s.json": '[{"in": "", "error": ""}]' };
  const recorded = await openLab('files: s.json\ncases: "[]"\ninput: in\nrejected: error', files);
  expect(recorded.missingInputs).toEqual([expect.stringContaining("check rejected")]);
});

test.each<[string, unknown, leftOut: number, unused: number]>([
  ["cases: tests[]", { title: "t", tests: [{ ...ONE, tags: [1, 2] }] }, 0, 0],
  ['cases: "[][]"', { title: "t", tests: [ONE], none: [] }, 0, 0],
  ["cases: tests[]", { tests: [ONE, "x"], errors: [1, 2], more: { a: 1 } }, 0, 4],
  ["cases: tests[]\nskip: s/errors/*", { tests: [ONE], errors: [1, 2], more: { a: 1 } }, 0, 1],
  ["cases: tests[]", { in: "1", tests: { a: { out: "1" }, b: "x" } }, 0, 1],
  ['cases: "[in=1]"', [ONE, { in: "2" }], 0, 1],
  ['cases: "[]"\nwhere: out', [ONE, { in: "2" }], 1, 0],
  [
    'cases: "[]"\nsections: {a: {where: in=1}, b: {where: in=2}}',
    [ONE, { ...ONE, in: "2" }, {}],
    1,
    0,
  ],
  ['sections: {a: {cases: "a[]"}, b: {cases: "b[]"}}', { a: [ONE], b: [ONE] }, 0, 0],
])(
  "%j with %j leaves out %d cases and %d entries",
  async (config, suite, leftOut, unusedEntries) => {
    expect(await open(config, suite)).toMatchObject({ leftOut, unusedEntries, warnings: [] });
  },
);

test.each([
  ["untaken cases", "[].tests[]", { tests: [{ in: "2" }, { in: "3" }, ONE] }, 2],
  ["only taken cases", "[].tests[]", { tests: [ONE] }, 0],
  ["deeper cases", "[].tests[][]", { tests: [[{ in: "2" }, ONE], [{ in: "3" }]] }, 2],
  ["its input and answer", "[][]", { in: { a: 1 }, out: { b: 2 }, more: ONE }, 0],
])("a taken case that holds %s leaves out the right number", async (_, cases, group, leftOut) => {
  const sections = `sections: {top: {cases: "[]"}, deep: {cases: "${cases}"}}`;
  const config = `files: s.json\ninput: [in]\nexpected: [out]\nwhere: out\n${sections}`;
  const lab = await openLab(config, { "s.json": JSON.stringify([{ ...ONE, ...group }]) });
  expect(lab).toMatchObject({ leftOut, unusedEntries: 0 });
});

test("lab.yaml isn't counted as a skipped file of cases", async () => {
  const config = 'files: "*.yaml"\ncases: .\ninput: in';
  expect(await openLab(config, { "s.yaml": "in: a" })).toMatchObject({ leftOut: 0 });
});

const SUITE = 'files: "**/*.json"\ncases: .\ninput: in';
const suiteFiles = (...stems: string[]) =>
  Object.fromEntries(stems.map((stem) => [`${stem}.json`, '{"in": "1"}']));

test.each<[string, Files, string, string[]]>([
  [SUITE, suiteFiles("a", "b"), "lab/a/6b86b273", ["b/6b86b273"]],
  [SUITE, suiteFiles("a", "b"), "lab/a/*", ["b/6b86b273"]],
  [SUITE, suiteFiles("lab", "b"), "lab/b/6b86b273", ["lab/6b86b273"]],
  // These patterns are meant for files that are named like the lab.
  [SUITE, suiteFiles("lab", "b"), "lab/**", ["b/6b86b273"]],
  ['input: "**/*.in"', { "lab/a.in": "", "a.in": "" }, "lab/a", ["a"]],
  ['input: "**/*.in"', { "a.in": "", "b.in": "" }, "lab/a", ["b"]],
])("in a lab named lab, %j with %j and skip: %s keeps %j", async (config, files, skip, names) => {
  const { cases, warnings } = await openLab(`${config}\nskip: ${skip}`, files, "lab");
  expect(cases.map(({ name }) => name)).toEqual(names);
  expect(warnings).toEqual([]);
});

test.each<[string, Files, string]>([
  [SUITE, suiteFiles("a", "b"), "a.json, a, a/*"],
  ['input: "*.in"', { "a.in": "", "b.in": "" }, "a.in, a"],
])("%j warns only of a skip pattern that matches nothing", async (config, files, skip) => {
  const { warnings } = await openLab(`${config}\nskip: [${skip}, typo]`, files);
  expect(warnings).toEqual(['lab.yaml: skip has "typo", which matches no case or file']);
});

test.each<[unknown[], number]>([
  [[{ out: ["a"] }, { out: ["b"] }, { out: ["c"] }], 1],
  [[{ out: ["a"] }, { error: true }], 1],
  [[{ out: ["a", "b"] }, { out: ["b", "c"] }], 0],
  [[{ out: ["a"] }, { in: "other", out: ["b"] }], 0],
  [[{ error: true }, { error: true }], 0],
])("equal inputs with %j give %d warnings", async (tests, count) => {
  const config = "files: s.json\ncases: tests[]\ninput: in\nexpected: out[]\nrejected: error";
  const suite = { in: "1", tests: [...tests, { in: "2", out: [""], error: false }] };
  const { warnings } = await openLab(config, { "s.json": JSON.stringify(suite) });
  const pair = "no answer in common, such as s/6b86b273 and s/6b86b273-2";
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining(pair)));
});
