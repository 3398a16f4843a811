import { expect, test } from "vitest";
import { concatenated } from "../../../src/base/bytes.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { filesSentence } from "../../../src/report/dump/verdict_text.ts";
import { compareDroppedFiles } from "../../../src/web/engine/compare_files.ts";
import type { ComparedFiles } from "../../../src/web/engine/protocol.ts";
import { find } from "../../../src/web/model/bytes/byte_search.ts";
import { coveredOffsets, sliceCells } from "../../../src/web/model/bytes/columns.ts";
import { fieldAt } from "../../../src/web/model/bytes/dump_fields.ts";
import { describePath } from "../../../src/web/model/bytes/field_values.ts";
import { NO_FILES, packFiles, unpackFiles } from "../../../src/web/model/compare/packed_files.ts";
import { savedDumps } from "../../../src/web/model/saved_dumps.ts";

const LAYOUT = `seq:
  - {id: n, type: u1, -assay-ignore: x}
  - {id: list, type: u1, repeat: expr, repeat-expr: n, -assay-ignore: x}
  - {id: hp, type: u1}`;

test("both files are sent to the web UI side by side, with gaps where an ignored list is longer", async () => {
  const files = [
    { name: "a", bytes: Uint8Array.of(1, 5, 7) },
    { name: "b", bytes: Uint8Array.of(2, 5, 6, 8) },
  ] as const;
  const layouts = [{ name: "t.ksy", text: LAYOUT }];
  const { sides, report } = structuredClone(await compareDroppedFiles({ files, layouts }));
  expect(report?.first_divergence).toMatchObject({ field: "hp", offset: 3 });
  const runs = sides?.columns.runs.filter((run) => run.expected_size !== run.actual_size);
  expect(runs).toMatchObject([{ expected_offset: 2, expected_size: 0, actual_size: 1 }]);
  // A saved report has the same pairs of values.
  expect(savedDumps([], sides ?? null).fields).toContainEqual({
    field: "hp",
    expected: "7",
    actual: "8",
  });
});

test("a comparison by a layout with bits can be sent to the web UI", async () => {
  const text =
    "meta: { id: bits, bit-endian: le }\nseq: [{ id: one, type: b6 }, { id: two, type: b2 }, { id: rest, type: u1 }]";
  const files = [
    { name: "a", bytes: Uint8Array.of(1, 2) },
    { name: "b", bytes: Uint8Array.of(65, 2) },
  ] as const;
  const compared = await compareDroppedFiles({ files, layouts: [{ name: "bits.ksy", text }] });
  expect(structuredClone(compared)).toEqual(compared);
  expect(compared.report?.first_divergence?.field).toBe("two");
});

test.each([
  ["another value", [7, 2, 0xc3, 0xab, 9], "people[id=7].age"],
  // The rest of this file can't be read, so no elements are paired.
  ["a length in characters", [7, 1, 0xc3, 0xab, 5], "people[0].size"],
])(
  "the verdict and the field tree use the same name for an element: %s",
  async (_, wrong, path) => {
    const text = `meta: { id: town, encoding: UTF-8 }
seq: [{ id: people, type: person, repeat: eos, -assay-key: id }]
types:
  person: { seq: [{ id: id, type: u1 }, { id: size, type: u1 }, { id: name, type: str, size: size }, { id: age, type: u1 }] }`;
    const { report, sides } = await compareDroppedFiles({
      files: [
        { name: "a", bytes: Uint8Array.of(7, 2, 0xc3, 0xab, 5) },
        { name: "b", bytes: Uint8Array.from(wrong) },
      ],
      layouts: [{ name: "town.ksy", text }],
    });
    if (report === undefined || sides === undefined) throw new Error("nothing was compared");
    expect(filesSentence(report)).toContain(path);
    expect(
      describePath(sides, fieldAt(sides.fields, report.first_divergence?.offset ?? 0) ?? 0),
    ).toBe(path);
  },
);

function comparedTexts(expected: string, actual: string, ignore: string[] = []) {
  const [a, b] = [expected, actual].map((text) =>
    Uint8Array.from(text, (character) => character.charCodeAt(0)),
  );
  const file = (name: string, bytes = new Uint8Array()) => ({ name, bytes });
  return compareDroppedFiles({ files: [file("a", a), file("b", b)], layouts: [], ignore });
}

const tableOf = ({ values }: ComparedFiles) => values?.rows.map((row) => Object.values(row));

test("JSON is shown as a table of its values, however the files are formatted", async () => {
  const compared = await comparedTexts(
    '{"v":1,"u":[{"r":1.0,"t":1},{"r":1.0,"t":2}],"z":{\n  "k": 3\n}}',
    '{\n "u": [{"r": 1, "t": 5}, {"r": 1, "t": 6}],\n "v": 15,\n "n": ""\n}',
  );
  expect(tableOf(compared)).toEqual([
    ["v", "1", "15", ""],
    ["u[0].t", "1", "5", "differs in all 2 elements of u"],
    ["z", '{"k": 3}', null, ""],
    ["n", null, '""', ""],
    ["u[0].r", "1.0", "1", "same value, different spelling, in all 2 elements of u"],
    ["the file", '"v" comes first', '"u" comes first', "fields in another order"],
  ]);
  expect(compared.ignorable).toEqual(["v", "u[].t", "z", "n", "value spelling", "member order"]);
});

test("the web UI lists more differences than a report, and counts the rest", {
  tags: "deep",
}, async () => {
  const numbers = Array.from({ length: LIMITS.listed_on_page + 7 }, (_, i) => i);
  const json = (value: number) => `{${numbers.map((i) => `"m${i}":${value}`).join()}}`;
  const { values } = await comparedTexts(json(1), json(2));
  expect([values?.rows.length, values?.more]).toEqual([LIMITS.listed_on_page, 7]);
  const text = (word: string) => numbers.map((i) => `${word} ${i}\n`).join("");
  expect((await comparedTexts(text("a"), text("b"))).values?.more).toBe(7);
});

test("text is shown as a table too, where only formatting can be ignored", async () => {
  const logs = [
    "9:00:01 a\n9:00:02 b\n9:00:03 hp=7\n",
    "10:00:01 a\r\n10:00:02 b\n10:00:03 hp=12\n",
  ] as const;
  const compared = await comparedTexts(...logs);
  expect(tableOf(compared)).toEqual([
    ["line[3]", '"<time> hp=7"', '"<time> hp=12"', ""],
    ["line[1]", "9:00:01", "10:00:01", "timestamps, in 2 of 3 lines"],
    ["line[1]", "LF", "CR LF", "line ends"],
  ]);
  expect(compared.ignorable).toEqual([null, null, "line ends"]);
});

test("CSV is shown as a table, and its columns can be ignored", async () => {
  const tables = ["id,n,sum\n1,4,8\n", "id,n,sum\n1,5,9\n"] as const;
  expect((await comparedTexts(...tables)).ignorable).toEqual(["line[].n", "line[].sum"]);
  expect(tableOf(await comparedTexts(...tables, ["line[].n"]))).toEqual([
    ["line[2].sum", "8", "9", ""],
  ]);
});

test("several wrong bytes without a name don't look like one number", async () => {
  const { report } = await comparedTexts("\0\0\xc8\0\0\x01", "\0\0\x38\xff\xff\x01");
  expect(report && filesSentence(report)).toBe(
    "b, from byte 2 (0x02) on: the bytes are 38 ff ff, expected c8 00 00",
  );
});

test.each([
  ['{"inv":["a","b","c"]}', '{"inv":["a","c","b"]}', ["inv", '"b" comes first', '"c" comes first']],
  ["a\nb\nc\n", "c\na\nb\n", ["the lines", '"a" comes first', '"c" comes first']],
  ["[1]\n[2]\n[3]\n", "[3]\n[1]\n[2]\n", ["the lines", "[1] comes first", "[3] comes first"]],
])("a different order is shown where it begins: %j", async (a, b, row) => {
  expect(tableOf(await comparedTexts(a, b))).toEqual([[...row, "elements in another order"]]);
});

test("files that differ only in field order match if order is ignored", async () => {
  const { report, unusedIgnores } = await comparedTexts('{"a":1,"b":2}', '{"b":2,"a":1}', [
    "member order",
  ]);
  expect([report?.verdict, unusedIgnores]).toEqual(["match", []]);
});

test("an ignored field is neither reported nor shown; only names of single differences can be ignored", async () => {
  const texts = ['{"u":[{"t":1,"hp":2}],"l":[1,2]}', '{"u":[{"t":5,"hp":7}],"l":[1]}'] as const;
  expect((await comparedTexts(...texts)).ignorable).toEqual(["u[].t", "u[].hp", null]);
  const rest = await comparedTexts(...texts, ["u[].t"]);
  expect(rest.ignorable).toEqual(["u[].hp", null]);
  expect(rest.values?.rows.map(({ path }) => path)).toEqual(["u[0].hp", "l[1]"]);
  const { unusedIgnores } = await comparedTexts("\0", "\x01", ["t"]);
  expect(unusedIgnores).toEqual(["t"]);
});

test.each([
  [
    '{"l":[{"id":1,"v":5},{"id":2,"v":6}]}',
    '{"l":[{"id":2,"v":7},{"id":1,"v":8}]}',
    { l: null, "l[id=1].v": "l[].v" },
  ],
  ['[{"r":1},{"r":2}]', '[{"r":1.0},{"r":3}]', { "[1].r": null, "[0].r": "value spelling" }],
  [
    '[{"a":null},{"a":{"b":1}}]',
    '[{"a":{}},{"a":{"b":2}}]',
    { "[0].a": null, "[1].a.b": "[].a.b" },
  ],
  ['{"a":1,"ab":1}', '{"a":2,"ab":2}', { a: "a", ab: "ab" }],
])(
  "a name isn't offered for ignoring if it would hide another difference: %s",
  async (a, b, offered) => {
    const { values, ignorable = [] } = await comparedTexts(a, b);
    const rows = values?.rows.map(({ path }, i) => [path, ignorable[i]]);
    expect(Object.fromEntries(rows ?? [])).toEqual(offered);
  },
);

test("the first wrong field of a layout can be ignored in all elements", async () => {
  const files = [
    { name: "a", bytes: Uint8Array.of(1, 2, 3, 4) },
    { name: "b", bytes: Uint8Array.of(7, 2, 8, 4) },
  ] as const;
  const text =
    "seq: [{id: all, type: one, repeat: eos}]\ntypes: {one: {seq: [{id: t, type: u1}, {id: hp, type: u1}]}}";
  const given = { files, layouts: [{ name: "t.ksy", text }] };
  expect((await compareDroppedFiles(given)).ignorable).toEqual(["all[].t"]);
  expect((await compareDroppedFiles({ ...given, ignore: ["all[].t"] })).report?.verdict).toBe(
    "match",
  );
});

const LARGE = new Uint8Array(LIMITS.shown_dump_bytes + 1).map((_, i) => i % 199);

async function shownOf(a: Uint8Array, b: Uint8Array | null) {
  const files = [{ name: "a", bytes: a }, b && { name: "b", bytes: b }] as const;
  const { sides } = await compareDroppedFiles({ files, layouts: [] });
  if (sides === undefined) throw new Error("no bytes are shown");
  const pairs = sliceCells(sides.columns, 0, sides.columns.size).map(({ expected, actual }) => [
    a[expected ?? -1],
    (b ?? a)[actual ?? -1],
  ]);
  const differing = pairs
    .filter(([expected, actual]) => expected !== actual)
    .map((pair) => pair.join("|"));
  return { sides, differing };
}

test("files that are too large to show whole show the part at their first difference, with gaps", async () => {
  const at = 3_000_000;
  const long = concatenated([LARGE.subarray(0, at), Uint8Array.of(250, 251), LARGE.subarray(at)]);
  expect((await shownOf(long, LARGE)).differing).toEqual(["250|", "251|"]);
  const { sides, differing } = await shownOf(LARGE, long);
  expect(differing).toEqual(["|250", "|251"]);
  const [from, until] = coveredOffsets(sides.columns, "expected");
  expect([sides.isExcerpt, from % 16, from < at, until > at]).toEqual([true, 0, true, true]);
  // Nothing outside the excerpt can be selected or found.
  expect([fieldAt(sides.fields, from - 1), fieldAt(sides.fields, until)]).toEqual([null, null]);
  const look = (query: Parameters<typeof find>[2]) => find(sides, [], query, -1, 1)?.offset;
  expect(look({ kind: "offset", offset: 5 })).toBeUndefined();
  expect(look({ kind: "bytes", bytes: LARGE.subarray(from, from + 3) })).toBe(from);
});

test("a large file alone, or beside an equal or a short one, shows bytes too", async () => {
  for (const other of [null, LARGE]) {
    expect(coveredOffsets((await shownOf(LARGE, other)).sides.columns, "expected")[0]).toBe(0);
  }
  expect((await shownOf(LARGE.subarray(0, 9), LARGE)).differing[0]).toBe("|9");
});

test("texts are shown as bytes if comparing their lines doesn't help", async () => {
  const { values: lines, sides } = await comparedTexts("a\nb\n", "\xff\xfea\0\n\0b\0\n\0");
  expect([lines, sides?.expected.length]).toEqual([undefined, 4]);
});

test.each([
  ["17.099999999999998", "17.1", " (1 ulp)"],
  ["0.5", "0.6", ""],
  ["9007199254740992", "9007199254740994", ""],
  ["9007199254740993", "9007199254740992", " (as if rounded to a double, above 2^53)"],
  ["9007199254740993", "9.007199254740992e+15", " (as if rounded to a double, above 2^53)"],
  ["-1234567890123456789", "-1234567890123456800", " (as if rounded to a double, above 2^53)"],
  ["9007199254740993", "9007199254740994", ""],
  ["-5", "4294967291", " (not sign-extended from 32 bits)"],
  ["-200", "56", ""],
])(
  "a differing JSON number gets a hint if rounding may explain it: %s and %s",
  async (a, b, steps) => {
    const { report } = await comparedTexts(`{"x":${a}}`, `{"x":${b}}`);
    expect(report?.files?.finding).toBe(`x is ${b}, expected ${a}${steps}`);
  },
);

test.each([300, 9000])(
  "a string of JSON is shown where it differs, after %d equal bytes",
  async (size) => {
    const [a = "", b = ""] = ["A", "B"].map(
      (letter) => `{"s":"${"x".repeat(size)}${letter}${"y".repeat(size)}"}`,
    );
    const [row] = (await comparedTexts(a, b)).values?.rows ?? [];
    expect([row?.expected?.slice(0, 13), row?.actual?.slice(0, 13)]).toEqual([
      "...xxxxxxxxAy",
      "...xxxxxxxxBy",
    ]);
  },
);

test("a link keeps what is ignored", async () => {
  const set = { ...NO_FILES, ignore: ["u[].t"] };
  expect(await unpackFiles((await packFiles(set)) ?? "")).toEqual(set);
});

test("pasted PEM is compared as it is, and other text is refused beside its field", async () => {
  const pasted = (name: string, text: string) => ({
    name,
    bytes: new TextEncoder().encode(text),
    isPasted: true,
  });
  const pem = (name: string, body: string) =>
    pasted(name, `-----BEGIN KEY-----\n${body}\n-----END KEY-----\n`);
  const { report } = await compareDroppedFiles({
    files: [pem("A", "MAMCAQE="), pem("B", "MAMCAQI=")],
    layouts: [],
  });
  expect(report?.files?.format).toBe("pem");
  const refused = await compareDroppedFiles({
    files: [pasted("A", "0a"), pasted("B", "no bytes")],
    layouts: [],
  });
  expect(refused.paste_errors).toEqual([
    null,
    "B can't be read as bytes; expected hex, base64 or a list of numbers",
  ]);
});
