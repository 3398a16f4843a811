import { describe, expect, test, vi } from "vitest";
import { finished } from "../../src/base/work.ts";
import { diffTrees } from "../../src/trees/differ.ts";
import { pathText } from "../../src/trees/path.ts";
import { parseSelectionRule } from "../../src/trees/selection.ts";
import { suggestPath } from "../../src/trees/suggest_path.ts";
import { describeJsonDiff, jsonDiff, jsonTrees } from "../support/json_diff.ts";

const json = JSON.stringify;

const units = (count: number) => Array.from({ length: count }, (_, i) => ({ id: 100 + i, hp: 9 }));

test("a difference has both values and both offsets", () => {
  expect(jsonDiff('{"a":1,"b":[2]}', '{"a": 10, "b": []}').differences).toMatchObject([
    { what: "changed", expected: { text: "1" }, actual: { text: "10" }, offsets: [5, 6] },
    { what: "missing", expected: { text: "2" }, actual: null, offsets: [12, 15] },
  ]);
});

test.each([6, 10, 5000])(
  "a missing element doesn't hide a change in the next one, in a list of %i",
  (count) => {
    const actual = units(count).toSpliced(4, 2, { id: 105, hp: 1 });
    expect(describeJsonDiff(json(units(count)), json(actual))).toEqual([
      "missing [id=104]",
      "changed [id=105].hp",
    ]);
  },
);

test("indexes and counts include the equal ends that were skipped", () => {
  const actual = units(5000).map((unit, i) =>
    i === 2000 || i === 2500 ? { ...unit, hp: i } : unit,
  );
  expect(jsonDiff(json(units(5000)), json(actual)).differences).toMatchObject([
    {
      path: [{ index: 2000 }, { name: "hp" }],
      count: 2,
      isUniform: false,
      listSize: { elements: 5000 },
    },
  ]);
});

test.each([
  ["[1,2,3]", "[1,2,34]", "changed [2]"],
  ["[1,2,3]", "[41,2,3]", "changed [0]"],
  ["[1,1,1]", "[1,1]", "missing [2]"],
])(
  "skipping the equal ends of %s and %s never splits an element",
  (expected, actual, difference) => {
    expect(describeJsonDiff(expected, actual)).toEqual([difference]);
  },
);

test("a long last element isn't rescanned for each element added after it", () => {
  const long = "x".repeat(1000);
  const [expected, actual] = jsonTrees(json([long]), json([long, ...Array(500).fill(1)])).trees;
  const end = vi.spyOn(expected, "end");
  expect(finished(diffTrees(expected, actual)).differences).toMatchObject([
    { what: "added", count: 500 },
  ]);
  expect(end.mock.calls.length).toBeLessThan(50);
});

test("paths number duplicate field names correctly, even in a long record", () => {
  const record = (value: (i: number) => number) =>
    `{${Array.from({ length: 100 }, (_, i) => `"k${i % 40}":${value(i)}`).join()}}`;
  const actual = record((i) => Number([35, 41, 99].includes(i)));
  expect(
    jsonDiff(
      record(() => 0),
      actual,
    ).differences.map(({ path }) => path),
  ).toEqual([[{ name: "k35" }], [{ name: "k1", repeat: 1 }], [{ name: "k19", repeat: 2 }]]);
});

test("wrong values come first, then added fields, spellings and field order", () => {
  expect(describeJsonDiff('{"a":1,"b":1,"v":1}', '{"b":1.0,"a":1,"x":0,"v":2}')).toEqual([
    "changed v",
    "added x",
    "respelled b",
    "moved ",
  ]);
});

test("white space is insignificant at any depth", () => {
  const nested = (inner: string) => "[".repeat(5000) + inner + "]".repeat(5000);
  expect(jsonDiff(nested("1,2"), nested("1, 2")).isSame).toBe(true);
  expect(jsonDiff(nested('"a b"'), nested('"ab"')).isSame).toBe(false);
});

describe("a printed path is accepted as input", () => {
  test.each([
    ['{"a,b":1,"c":1}', '{"a,b":2,"c":1}'],
    [String.raw`{"a\"\\":1}`, String.raw`{"a\"\\":2}`],
    ['{"a":1,"a":2}', '{"a":1,"a":3}'],
    ["[1,2,3]", "[1,2]"],
    [json(units(5)), json(units(5).toSpliced(1, 2, { id: 102, hp: 1 }))],
    ['[{"n":"a]"},{"n":"b"},{"n":"c"}]', '[{"n":"b"},{"n":"c"}]'],
    ['{"g":1}\n\n{"g":2}\n', '{"g":1}\n\n{"g":3}\n'],
  ])("%s and %s", (expected, actual) => {
    const paths = jsonDiff(expected, actual).differences.map(({ path }) => pathText(path));
    expect(paths).not.toEqual([]);
    expect(describeJsonDiff(expected, actual, { ignoredPaths: paths })).toEqual([]);
    for (const path of paths)
      expect(describeJsonDiff(expected, actual, { only: [path] })).toHaveLength(1);
  });
});

test.each([
  [{ only: ["a"], ignoredPaths: [".a"] }, ["a"]],
  [{ only: ["u[0].hp"], ignoredPaths: ["u[]"] }, ["u[0].hp"]],
  [{ only: ["b"] }, ["b"]],
  [{ only: ["a", "b", "u[id=100]"] }, ["b"]],
])("the selection %j reports that %j compares nothing", (names, idle) => {
  const text = (a: number) => json({ a, u: units(1) });
  const { trees, selection } = jsonTrees(text(1), text(2), names);
  expect(finished(selection.uncompared(trees)).map((rule) => rule.text)).toEqual(idle);
});

test("an index selects by position, even if an earlier element is missing", () => {
  const all = [...Array(500).keys()];
  expect(describeJsonDiff(json(all), json(all.slice(1)), { only: ["[300]"] })).toEqual([
    "changed [300]",
  ]);
});

test("ignoring all elements doesn't hide a different element count", () => {
  expect(describeJsonDiff("[1,2]", "[3,4]", { ignoredPaths: ["[]"] })).toEqual([]);
  expect(describeJsonDiff("[1,2]", "[3]", { ignoredPaths: ["[]"] })).toEqual(["missing [1]"]);
});

test.each([
  ["t", '{"t":1}\n{"t":1}\n', "line[].t"],
  ["http.ms", '{"http.ms":1}', '["http.ms"]'],
  ["x", '{"t":1}', null],
])("for the name %s, which %j lacks, the suggested path is %s", (name, text, near) => {
  expect(suggestPath(jsonTrees(text, text).trees, parseSelectionRule(name))).toBe(near);
});

describe("lines of text among JSON lines", () => {
  const LINES = '{"t":1,"a":1}\n{"t":1,"a":2}\n';
  const later = LINES.replaceAll('"t":1', '"t":2');
  test.each([
    [later.slice(0, -6), ["changed line[2]"]],
    [`starting:\n${later}`, ["added line[1]"]],
    [later.replace("\n", '\n{"t":\n'), ["added line[2]"]],
  ])("don't prevent --ignore from applying: %j", (actual, differences) => {
    expect(describeJsonDiff(LINES, actual, { ignoredPaths: ["line[].t"] })).toEqual(differences);
  });
});

test("a top-level string is parsed as JSON if value spelling is ignored", () => {
  expect(jsonDiff('"\\u0061"', '"a"', { ignoredPaths: ["value spelling"] }).isSame).toBe(true);
});

describe("floats", () => {
  const texts = ['{"y":[0.3,100.5,2],"n":1}', '{"y":[0.30000000000000004,101,2],"n":1}'] as const;

  test("are counted and measured without a tolerance", () => {
    expect(jsonDiff(...texts).floats).toEqual({
      count: 2,
      max: { absolute: 0.5, relative: 0.5 / 101, ulp: 2 ** 45 },
      path: [{ name: "y" }, { index: 1 }],
    });
  });

  test.each([
    [{ ulp: 1 }, ["changed y[1]"]],
    [{ absolute: 0.5 }, []],
    [{ absolute: 0.4 }, ["changed y[1]"]],
    [{ relative: 0.005 }, []],
    [{ relative: 1e-20 }, ["changed y[0] x2"]],
    [{ relative: 1e-20, absolute: 1 }, []],
  ])("agree only if they are within %j", (tolerance, differences) => {
    expect(describeJsonDiff(...texts, { tolerance })).toEqual(differences);
  });

  test.each([
    ["[1000000]", "[1000001]", false],
    ["[9007199254740993]", "[9007199254740992]", false],
    ['["1.0"]', '["1.0000001"]', false],
    ["[1]", "[1.0]", true],
    ["[1,1.0000001]", "[1.0000001,1]", true],
  ])("with a tolerance, %s and %s agree: %s", (expected, actual, isSame) => {
    expect(jsonDiff(expected, actual, { tolerance: { relative: 1e-3 } }).isSame).toBe(isSame);
  });

  test("that differ within a tolerance don't hide which element is missing", () => {
    const [expected, actual] = [1.5, 1.5001].map((hp) => units(9).map((unit) => ({ ...unit, hp })));
    const tolerance = { absolute: 0.01 };
    expect(describeJsonDiff(json(expected), json(actual?.toSpliced(3, 1)), { tolerance })).toEqual([
      "missing [id=103]",
    ]);
  });
});
