import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { NothingCompared } from "../../../src/files/diff/format_diff.ts";
import { differenceRows } from "../../../src/files/report/difference_rows.ts";
import { describeJsonDiff, jsonDiff } from "../../support/json_diff.ts";
import { reportLines } from "../../support/reported.ts";

const MAP = "; if they come from a hash map, sort them in both programs";
const ORDER_NOTE =
  "note      sort the fields the same way in both programs, or pass --ignore 'member order'";
const SAME = "everything that is compared agrees";
const STATE = {
  tick: 9,
  units: [
    { id: 7, hp: 1.5 },
    { id: 3, hp: 2 },
    { id: 12, hp: 4 },
  ],
};
const text = JSON.stringify(STATE);

test("a key is quoted unless its name is a plain word", async () => {
  const units = [1, 2, 3].map((id) => ({ "unit id": id, hp: 9 }));
  const texts = [units, units.slice(1)].map((all) => JSON.stringify({ units: all }));
  expect(await reportLines(texts[0] as string, texts[1] as string)).toEqual([
    'units["unit id"=1] is missing',
  ]);
});

test.each([
  ["a value", text.replace("1.5", "1.25"), ["units[0].hp is 1.25, expected 1.5"]],
  [
    "several",
    text.replace("9", "10").replace("1.5", "null"),
    ["tick is 10, expected 9", "besides   units[0].hp is null, expected 1.5"],
  ],
  ["a missing field", text.replace('"tick":9,', ""), ["tick is missing"]],
  [
    "an additional field",
    text.replace("9,", '9,"the wind":[1],'),
    ['["the wind"] is there, but not expected'],
  ],
  ["a missing element", text.replace('{"id":7,"hp":1.5},', ""), ["units[id=7] is missing"]],
  [
    "fields in another order",
    text.replace('"id":3,"hp":2', '"hp":2,"id":3'),
    [
      'the values are the same, but the fields of units[1] are in another order: "id" should come before "hp"',
      ORDER_NOTE,
    ],
  ],
  [
    "elements in another order",
    JSON.stringify({ ...STATE, units: STATE.units.toReversed() }),
    [`units has the same 3 elements in another order${MAP}`],
  ],
  [
    "elements in another order, and white space in them",
    JSON.stringify({ ...STATE, units: STATE.units.toReversed() }, null, 2),
    [`units has the same 3 elements in another order${MAP}`],
  ],
  [
    "elements in another order, one of them different",
    JSON.stringify({ ...STATE, units: STATE.units.toReversed() }).replace("1.5", "1"),
    [
      "units[id=7].hp is 1, expected 1.5",
      `besides   the elements of units are in another order${MAP}`,
    ],
  ],
  [
    "white space",
    JSON.stringify(STATE, null, 2),
    ["only the whitespace between JSON values differs"],
  ],
])("JSON is compared by its values: %s", async (_, actual, lines) => {
  expect(await reportLines(text, actual)).toEqual(lines);
});

test("lists of any length are compared by their values", { tags: "deep" }, async () => {
  const hp = new Array(150_000).fill(0);
  expect(await reportLines(JSON.stringify({ hp }), JSON.stringify({ hp: hp.with(5, 7) }))).toEqual([
    "hp[5] is 7, expected 0",
  ]);
  expect(await reportLines(JSON.stringify(hp), JSON.stringify([1, ...hp.with(99, 2)]))).toEqual([
    "[0] is 1, expected 0",
    "besides   [100] is there, but not expected: 2",
  ]);
});

const STEPS = [1, 2, 3].map((pc) => `{"pc":${pc},"gas":"0x${pc}","refund":0}\n`).join("");

test.each([
  ["a missing field", /,"refund":0/g, "", "line[].refund is missing in all 3 lines"],
  [
    "an added field",
    /"gas"/g,
    '"op":1,"gas"',
    "line[].op is there, but not expected, in all 3 lines",
  ],
  ["the same value", /"refund":0/g, '"refund":1', "line[].refund is 1, expected 0, in all 3 lines"],
  [
    "numbers as text",
    /"0x(\d)"/g,
    "$1",
    'line[1].gas is 1, expected "0x1"; line[].gas differs in all 3 lines',
  ],
])("a difference that recurs is reported once: %s", async (_, part, other, sentence) => {
  expect(await reportLines(STEPS, STEPS.replace(part, other))).toEqual([sentence]);
});

test("a wrong value is reported before field order, and the advice is given once", async () => {
  expect(await reportLines('{"v":1,"a":{"y":1,"x":2}}', '{"a":{"x":2,"y":1},"v":2}')).toEqual([
    "v is 2, expected 1",
    `besides   the fields of the file are in another order: "v" should come before "a"${MAP}`,
    'a has the same 2 fields in another order: "y" should come before "x"',
  ]);
});

test("if only the field order differs, the verdict says that the values are the same", async () => {
  expect(await reportLines(STEPS, STEPS.replace(/("pc":.),("gas":"...")/g, "$2,$1"))).toEqual([
    'the values are the same, but fields are in another order in all 3 lines: in line[1], "pc" should come before "gas"',
    ORDER_NOTE,
  ]);
});

test("an added field is reported before field order", async () => {
  expect((await reportLines('{"a":1,"b":2}', '{"b":2,"a":1,"c":3}'))[0]).toBe(
    "c is there, but not expected",
  );
});

test("reordered fields in many objects don't crowd out a wrong value", async () => {
  const textOf = (inner: string, v: number) =>
    `{${Array.from({ length: 30 }, (_, i) => `"o${i}":${inner}`)},"v":${v}}`;
  const [first] = await reportLines(textOf('{"a":1,"b":2}', 1), textOf('{"b":2,"a":1}', 5));
  expect(first).toBe("v is 5, expected 1");
});

test.each([
  ['{"l":[{"y":2,"x":1},3],"a":1}', SAME],
  ['{"l":[{"y":2,"x":5},3],"a":1}', "l[0].x is 5, expected 1"],
  ['{"l":[3,{"y":2,"x":1}],"a":1}', `l has the same 2 elements in another order${MAP}`],
])("ignoring field order hides nothing else: %s", async (actual, first) => {
  const lines = await reportLines('{"a":1,"l":[{"x":1,"y":2},3]}', actual, {
    ignoredPaths: ["member order"],
  });
  expect(lines[0]).toBe(first);
  expect(lines.join()).not.toMatch(/fields|neither/);
});

test("a missing line is found even if all other lines lack a field", async () => {
  const actual = STEPS.replaceAll(',"refund":0', "").replace(/.*"pc":2.*\n/, "");
  expect(await reportLines(STEPS, actual)).toEqual([
    "line[].refund is missing in all 2 lines",
    'besides   line[2] is missing: {"pc":2,"gas":"0x2","refund":0}',
  ]);
});

describe("--only and --ignore select what is compared", () => {
  const actual = STEPS.replaceAll('"refund":0', '"refund":9').replace('"pc":2', '"pc": 7');
  const DIFFERS = "line[2].pc is 7, expected 2";
  test.each([
    [{ ignoredPaths: ["line[].refund"] }, [DIFFERS, "ignored   line[].refund differs (--ignore)"]],
    [{ only: ["line[].pc"] }, [DIFFERS, "ignored   the rest differs (--only)"]],
    [{ only: ["line[].gas"] }, [SAME, "ignored   the rest differs (--only)"]],
    [
      { ignoredPaths: ["line[].refund", "line[2].pc"] },
      [SAME, "ignored   line[].refund differs (--ignore)", "line[2].pc differs (--ignore)"],
    ],
    [
      { ignoredPaths: ["line[].refnd"], only: ["line[].refund"] },
      [
        "line[].refund is 9, expected 0, in all 3 lines",
        "ignored   the rest differs (--only)",
        "note      neither file has line[].refnd",
      ],
    ],
  ])("%j", async (names, lines) => {
    expect(await reportLines(STEPS, actual, names)).toEqual(lines);
  });

  test("a selection that compares nothing is rejected", async () => {
    await expect(reportLines(STEPS, actual, { only: ["line[].pcc"] })).rejects.toThrow(
      NothingCompared,
    );
  });

  const LINES = '{"g":1}\n\n{"g":2}\n{"g":3}\n';
  const LISTED = '{"line":[{"x":1}],"x":3}';
  test.each([
    [{ ignoredPaths: ["line[1].g"] }, LINES, "2", ["changed line[3].g"]],
    [{ ignoredPaths: ["line[3].g"] }, LINES, "2", []],
    [{ ignoredPaths: ["line[3]"] }, LINES, "2", []],
    [{ only: ["line[3].g"] }, LINES, "1", []],
    [{ only: ["line[3].g"] }, LINES, "2", ["changed line[3].g"]],
    [{ ignoredPaths: ["line[5].g"] }, '{"g":1}', "1", ["changed g"]],
    [{ ignoredPaths: ["line[1].g"] }, '{"g":1}', "1", []],
    [{ ignoredPaths: ["line[].g"] }, '{"line":4,"g":1}', "1", []],
    [{ only: ["line[].x"] }, LISTED, "1", ["changed line[0].x"]],
    [{ ignoredPaths: ["line[].x"] }, LISTED, "3", ["changed x"]],
    [{ ignoredPaths: ['[""]'] }, '{"":2,"g":1}', "1", ["changed g"]],
  ])("%j selects no other part of %j, if %s is wrong", (names, text, value, differences) => {
    expect(describeJsonDiff(text, text.replace(value, "9"), names)).toEqual(differences);
  });

  test("line[] also applies to a file with a single line", async () => {
    const [first = ""] = STEPS.split("\n");
    const names = { ignoredPaths: ["line[].refund"] };
    expect(await reportLines(first, first.replace("0}", "1}"), names)).toContain(SAME);
  });
});

test("each value of a duplicate field name is compared", async () => {
  expect(await reportLines('{"a":1,"a":2}', '{"a":1,"a":3}')).toEqual(["a (2nd) is 3, expected 2"]);
});

test("an escaped name equals its unescaped form", async () => {
  expect(await reportLines('{"Zoë": 1, "b": 2}', '{"Zo\\u00eb": 1, "b": 3}')).toEqual([
    "b is 3, expected 2",
    'besides   ["Zoë"] has the same name, but its spelling is "Zo\\u00eb", expected "Zoë"',
  ]);
});

describe("another spelling of the same value", () => {
  const IGNORED = { ignoredPaths: ["value spelling"] };

  test.each([
    ['"a<b"', String.raw`"a\u003cb"`],
    ['"a/b"', String.raw`"a\/b"`],
    ['"é€"', String.raw`"\u00e9\u20AC"`],
    ['"😀"', String.raw`"\ud83d\ude00"`],
    [String.raw`"\n\"\\"`, String.raw`"\u000a\u0022\u005c"`],
    [String.raw`"\ud83d"`, String.raw`"\uD83D"`],
    ["1", "1.0"],
    ["1000", "1e3"],
    ["0.00001", "1E-05"],
    ["-120.50", "-1.205e+2"],
    ["0", "0.0e7"],
    ["-0", "-0.0"],
    ["9007199254740993", "9.007199254740993e15"],
  ])("is a mismatch unless it is ignored: %s and %s", (right, wrong) => {
    const texts = [`{"v":${right}}`, `{"v":${wrong}}`] as const;
    expect(describeJsonDiff(...texts)).toEqual(["respelled v"]);
    expect(jsonDiff(...texts, IGNORED)).toMatchObject({
      isSame: true,
      ignored: [{ name: "value spelling" }],
    });
  });

  test("is reported with advice", async () => {
    expect(await reportLines('{"v":1}', '{"v":1.0}')).toEqual([
      "the values are the same, but the spelling of v is 1.0, expected 1",
      "note      write values the same way in both programs, or pass --ignore 'value spelling'",
    ]);
  });

  test.each([
    ["9007199254740993", "9007199254740992.0"],
    ["0.1", "0.10000000000000001"],
    ["0", "-0"],
    ["10", "1"],
    ["101", "11"],
    ["1e400", "1e401"],
    ["1e4294967296", "1"],
    ["1", '"1"'],
    ['"é"', String.raw`"e\u0301"`],
    ['"\ufffd"', String.raw`"\ud83d"`],
    [String.raw`"\\u0041"`, String.raw`"\u0041"`],
    // In the remaining rows, the second value is invalid JSON, though some programs write it.
    ...["01", "+1", "1.", "1e", ".1e1", "1e0e0"].map((wrong) => ["1", wrong]),
    [String.raw`"\t"`, '"\t"'],
    [String.raw`"\\x"`, String.raw`"\x"`],
    ['"x"', String.raw`"\x"`],
  ])("is never confused with a different value: %s and %s", (right, wrong) => {
    expect(describeJsonDiff(`{"v":${right}}`, `{"v":${wrong}}`, IGNORED)).toEqual(["changed v"]);
  });

  test("is recognised for any string", async () => {
    const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
    const code = fc.oneof(...[0x7f, 0x7ff, 0xffff, 0x10ffff].map((max) => fc.nat(max)));
    await fc.assert(
      fc.property(fc.array(code), (codes) => {
        const decoded = String.fromCodePoint(...codes);
        const [expected, actual] = [
          JSON.stringify(decoded),
          `"${decoded.replace(/./gs, escaped)}"`,
        ];
        const whats = jsonDiff(`[${expected}]`, `[${actual}]`).differences.map(({ what }) => what);
        expect(whats).toEqual(expected === actual ? [] : ["respelled"]);
      }),
    );
  });

  test("doesn't hide a wrong value of the same field", async () => {
    expect(
      await reportLines('[{"r":1},{"r":2},{"r":3}]', '[{"r":1.0},{"r":2.0},{"r":5.0}]'),
    ).toEqual([
      "[2].r is 5.0, expected 3",
      "besides   [0].r has the same value, but its spelling is 1.0, expected 1; the spelling differs in 2 of 3 elements",
    ]);
  });

  test("in many places doesn't crowd out a wrong value", async () => {
    const textOf = (filler: string, v: number) =>
      `{${Array.from({ length: 30 }, (_, i) => `"o${i}":${filler}`)},"v":${v}}`;
    expect((await reportLines(textOf("1", 1), textOf("1.0", 5)))[0]).toBe("v is 5, expected 1");
  });

  test("doesn't hide which element is missing", async () => {
    expect((await reportLines("[1,2,3,4]", "[1.0,3.0,4.0]"))[0]).toBe("[1] is missing: 2");
  });

  test("is ignored in field names too, independently of field order", async () => {
    expect(await reportLines('{"<":1,"b":2}', String.raw`{"b":2,"\u003c":1}`, IGNORED)).toEqual([
      'the values are the same, but the fields of the file are in another order: "<" should come before "b"',
      "ignored   value spelling differs (--ignore)",
      ORDER_NOTE,
    ]);
  });
});

test("a difference in the top-level value is reported for 'the file'", async () => {
  expect(await reportLines('{"a":1}', "[1]")).toEqual(['the file is [1], expected {"a":1}']);
});

test("a name that no file has gets a suggestion", async () => {
  expect(await reportLines(STEPS, STEPS.replace("1", "7"), { ignoredPaths: ["pc"] })).toContain(
    "note      neither file has pc; did you mean line[].pc?",
  );
});

test("float differences are summarised as bounds that work as a tolerance", async () => {
  const texts = ["[0.3,1,9.5]", "[0.30000000000000004,1.0000001,9.5]"] as const;
  const bounds = "by at most abs=1.1e-7, rel=1e-7; largest at [1]";
  expect(await reportLines(...texts)).toContain(`note      2 floats differ, ${bounds}`);
  expect(await reportLines(...texts, { tolerance: { absolute: 1.1e-7 } })).toEqual([
    SAME,
    "ignored   [] differs (--tolerance)",
    `note      2 floats differ within the tolerance, ${bounds}`,
  ]);
});

test("lines of JSON are compared by their values", async () => {
  const lines = '{"tick":1}\n{"tick":2,"hp":3}\n';
  expect(await reportLines(lines, lines.replace("3", "4"))).toEqual([
    "line[2].hp is 4, expected 3",
  ]);
});

test("two JSON documents differ if and only if their values or field order differ", async () => {
  const value = fc.jsonValue({ maxDepth: 3 }).map((inner) => ({ inner }));
  await fc.assert(
    fc.property(value, value, fc.boolean(), (a, b, isSame) => {
      const texts = [JSON.stringify(a), JSON.stringify(isSame ? a : b, null, 1)] as const;
      expect(jsonDiff(...texts).isSame).toBe(texts[0] === JSON.stringify(isSame ? a : b));
    }),
  );
});

const MARK =
  "the text starts with an unexpected byte order mark (BOM); to ignore this, pass --ignore 'text encoding'";

test.each([
  ['\ufeff{"a":1,"b":3}', [], ["b is 3, expected 2", `besides   ${MARK}`]],
  ['\ufeff{"a":1,"b":2}', [], [MARK]],
  ['\ufeff{"a":7,"b":2}', ["a"], expect.arrayContaining([MARK])],
])("JSON is read after a byte order mark: %j", async (actual, fields, lines) => {
  expect(await reportLines('{"a":1,"b":2}', actual, { ignoredPaths: fields })).toEqual(lines);
});

const INVALID = "the file is not valid JSON:";

test.each([
  ['{"a": [1, 2]}', '{"a":[1,2,]}', `unexpected "]" after "," at line 1, column 11`],
  ['{"a":1,"b":2}', '{"a":1 "b":2}', `unexpected '"b"' after "1" at line 1, column 8`],
  ['{"é":true}', '{"é":True}', `unexpected "True" after ":" at line 1, column 6`],
  ['{"a":1}', '{\n "a": 1,\n}\n', 'unexpected "}" after "," at line 3, column 1'],
  ['{"a":1}', '{"a":2', "it ends too early"],
  ['{"a":"x"}', '{"a":"y', "it ends too early"],
  ["[1]\n[2]\n", "[1]\n[2;]\n", 'unexpected "2;" after "[" at line 2, column 2'],
])(
  "invalid JSON is the finding, with its position: %j and %j",
  async (right, wrong, parseError) => {
    expect((await reportLines(right, wrong))[0]).toBe(`${INVALID} ${parseError}`);
    expect((await reportLines(wrong, right))[0]).toBe(
      `the expected file is not valid JSON: ${parseError}`,
    );
  },
);

test.each([
  ["[\n1\n]\n", "[\nstarting\n1\n]\n", 'line[2] is there, but not expected: "starting"'],
  ["[1]", "no input", 'line[1] is "no input", expected "[1]"'],
])(
  "invalid JSON is only a note if the line difference is more useful: %j and %j",
  async (right, wrong, first) => {
    const lines = await reportLines(right, wrong);
    expect(lines[0]).toBe(first);
    expect(lines.at(-1)).toContain(`compared as text, because ${INVALID} unexpected`);
  },
);

test("a long line is cut around its difference, and quotes in it need no backslash", async () => {
  const line = (word: string) => `${"x".repeat(80)} say "${word}"${"z".repeat(80)}`;
  const part = (word: string) => `...xx say "${word}"${"z".repeat(50)}...`;
  expect(await reportLines(line("a"), line("b"))).toEqual([
    `line[1] is ${part("b")}, expected ${part("a")}`,
  ]);
});

describe("elements that only one file has", () => {
  const orders = [11, 12, 13, 14, 15, 16, 17, 18, 19].map((id) => ({ id, sum: id % 10, at: 0 }));
  const without = (...ids: number[]) => orders.filter(({ id }) => !ids.includes(id));
  const changed = (all: typeof orders, id: number, change: object) =>
    all.map((order) => (order.id === id ? { ...order, ...change } : order));
  const reportedFor = (actual: object[], names = {}) =>
    reportLines(JSON.stringify({ orders }), JSON.stringify({ orders: actual }), names);
  const rowsOf = (actual: object[]) => {
    return differenceRows(jsonDiff(JSON.stringify(orders), JSON.stringify(actual))).rows;
  };

  test.each([
    [12, 15],
    [14, 15],
    [12, 19],
  ])("with %i missing, a different key in place of %i is a changed value", async (lost, id) => {
    expect(await reportedFor(changed(without(lost), id, { id: 40 }))).toEqual([
      `orders[id=${lost}] is missing`,
      `besides   orders[id=40].id is 40, expected ${id}`,
    ]);
  });

  test("a duplicated key is a changed value", async () => {
    expect(await reportedFor(changed(without(12), 16, { id: 15 }))).toContain(
      "besides   orders[sum=6].id is 15, expected 16",
    );
  });

  test("a difference in an ignored field doesn't prevent pairing", async () => {
    const actual = changed(without(12), 15, { id: 40, at: 1 });
    expect(await reportedFor(actual, { ignoredPaths: ["orders[].at"] })).toContain(
      "besides   orders[id=40].id is 40, expected 15",
    );
  });

  test("elements that differ in key and values aren't paired, and each is named", async () => {
    expect(await reportedFor(changed(without(12, 18), 15, { id: 40, sum: 0 }))).toEqual([
      "3 elements of orders are missing; the first is orders[id=12]",
      "besides   also missing: orders[id=15], orders[id=18]",
      "orders[id=40] is there, but not expected",
    ]);
  });

  test("a row names the other missing elements, and doesn't count them as shared", () => {
    expect(rowsOf(without(12, 18)).map(({ path, remark }) => [path, remark])).toEqual([
      ["[id=12]", "also missing: [id=18]"],
    ]);
  });

  test("a row counts the extra elements that it doesn't name, as in a run of lines", () => {
    const diff = jsonDiff("[0]", "[0, 1, 2, 3]");
    const differences = diff.differences.map((difference) => ({ ...difference, others: [] }));
    expect(differenceRows({ ...diff, differences }).rows[0]?.remark).toBe("and 2 more");
  });

  test("are listed up to a limit, and the rest are counted", async () => {
    const [, others] = await reportLines(JSON.stringify([...Array(30).keys()]), "[0]");
    expect(others).toMatch(/also missing: \[2\], \[3\], .*, \[21\] and 8 more$/);
  });

  test("a count that excludes added elements says that it covers only shared ones", async () => {
    const actual = changed(changed(without(12), 13, { at: 1 }), 14, { at: 1 });
    expect(await reportedFor([...actual, { id: 40, sum: 0, at: 0 }])).toContain(
      "besides   orders[].at is 1, expected 0, in 2 of 8 elements of orders that both files have",
    );
  });
});

test.each(["\n  ", "\r\n\t", "\t"])(
  "a value indented by %j is reported on one line",
  async (gap) => {
    const list = `[${gap}"a  b",${gap}{${gap}"c": 1${gap}}${gap}]`;
    expect(await reportLines(`{"tags":${list}}`, '{"tags":null}')).toEqual([
      'tags is null, expected ["a  b", {"c": 1}]',
    ]);
    expect(await reportLines("[1, 2]", `[1, ${list}, 2]`)).toEqual([
      '[1] is there, but not expected: ["a  b", {"c": 1}]',
    ]);
  },
);
