import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../../src/base/limits.ts";
import { finished } from "../../../../src/base/work.ts";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { compareFields } from "../../../../src/files/diff/layout/layout_diff.ts";
import { haveSameValues } from "../../../../src/files/diff/layout/read_and_compare.ts";
import { FieldKinds } from "../../../../src/files/formats/kaitai/layout/field_kinds.ts";
import {
  readLayout,
  readLayoutInSlices,
} from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { ParsedDump } from "../../../../src/files/formats/kaitai/walk/parsed_dump.ts";
import { reportOfFiles } from "../../../../src/files/report/files_report.ts";
import { filesSentence } from "../../../../src/report/dump/verdict_text.ts";
import { Selection } from "../../../../src/trees/selection.ts";
import { fromHex } from "../../../support/hex.ts";

const NAMES = { expected: "a", actual: "b", layout: null };

/** Compares two dumps given in hex. `fields` is the layout without its `meta` line. */
async function checked(fields: string, expected: string, actual: string, ignored: string[] = []) {
  const text = `meta: {id: t, endian: le, encoding: UTF-8}\n${fields}`;
  const layout = readLayout("t.ksy", text, () => null);
  const files = [fromHex(expected), fromHex(actual)] as const;
  return compareFiles(files, layout, { ignoredPaths: ignored, spans: [] });
}

async function reported(...given: Parameters<typeof checked>): Promise<string> {
  const report = reportOfFiles(await checked(...given), NAMES, "");
  return report.verdict === "match" ? "match" : filesSentence(report).replace(/^b, /, "");
}

const IGNORED_LIST = `seq:
  - {id: n, type: u1, -assay-ignore: x}
  - {id: list, type: u1, repeat: expr, repeat-expr: n, -assay-ignore: x}
  - {id: hp, type: u1}`;
const RANKS = "seq: [{id: hp, type: u1}, {id: rank, type: u1, repeat: eos}]";
const NAME = "seq: [{id: name, type: strz}, {id: hp, type: u1}]";
const FIXED = "seq: [{id: name, type: strz, size: 4}, {id: hp, type: u1}]";
const MARKED = FIXED.replace("size: 4", "size: 4, -assay-ignore-after-terminator: old");
const WIDE = `seq:
  - {id: hps, type: u2, repeat: expr, repeat-expr: 2}
  - {id: name, type: strz}
  - {id: gold, type: u4}`;
const SCORES = `seq: [{id: scores, type: score, repeat: eos}]
types: {score: {seq: [{id: player, type: u1}, {id: points, type: s1}]}}`;
const MISSING = `seq:
  - {id: has, type: u1, -assay-ignore: x}
  - {id: hp, type: u1, if: has == 1}
  - {id: at, type: u4}`;
const OPTIONAL = `seq: [{id: save, type: save, -assay-ignore: x}, {id: hp, type: u1}]
types: {save: {seq: [{id: has, type: u1}, {id: at, type: u2, if: has == 1}]}}`;
const BITS = "seq: [{id: a, type: b3, -assay-ignore: x}, {id: b, type: b4}, {id: c, type: b9}]";
const SIZED = `seq: [{id: len, type: u1, -assay-ignore: x}, {id: part, type: part, size: len, -assay-ignore: x}, {id: hp, type: u1}]
types: {part: {seq: [{id: first, type: u1}]}}`;

describe("the first line shows each file's own values", () => {
  test.each([
    ["a list that may differ in length", IGNORED_LIST, "02010207", "0301020307", "match"],
    ["after such a list", IGNORED_LIST, "02010207", "0301020308", "byte 4: hp is 8, expected 7"],
    ["an optional field that may differ", OPTIONAL, "0007", "01ffff07", "match"],
    ["unread bytes of a part that may differ", SIZED, "020a0b07", "030a0c0d07", "match"],
    ["bits beside ignored ones", BITS, "0a01", "ea03", "byte 1: c is 3, expected 1"],
    [
      "another order after a wrong field",
      RANKS,
      "0701020304",
      "0801020403",
      "byte 0: hp is 8, expected 7",
    ],
    [
      "a longer text",
      NAME,
      "616e6e610001",
      "616e6e6162656c0001",
      'byte 4: name is "annabel", expected "anna"',
    ],
    ["a shorter text", NAME, "616e6e610001", "616e0001", 'byte 2: name is "an", expected "anna"'],
    [
      "other bytes after a terminator",
      FIXED,
      "616e000007",
      "616e00cc07",
      "byte 3: name is 616e00cc, expected 616e0000",
    ],
    ["such bytes where they may differ", MARKED, "616e000007", "616e00cc07", "match"],
    ["after them", MARKED, "616e000007", "616e00cc08", "byte 4: hp is 8, expected 7"],
    [
      "a missing field before one that can't be read",
      MISSING,
      "010700000000",
      "00000000",
      "byte 1: hp is missing",
    ],
    [
      "numbers of another width before a wrong value",
      WIDE,
      "01000200616e0007000000",
      "0100000002000000616e0008000000",
      "byte 2: hps[] is written as u4le, not as u2le",
    ],
    [
      "an overflow that changes the order of a list",
      SCORES,
      "0b7f02610c400520",
      "02610c4005200b80",
      "byte 0: scores[player=11].points is -128, expected 127, which changes the order of scores",
    ],
    [
      "a dump that ends after a part with unnamed bytes",
      "seq: [{id: part, type: part, size: 3}, {id: hp, type: u2}]\ntypes: {part: {seq: [{id: a, type: u1}]}}",
      "01aabb0700",
      "01aabb07",
      "byte 4: hp: the dump ends here, 1 of 5 bytes are missing",
    ],
    ["an empty text", NAME, "616e0001", "0001", 'byte 0: name is "", expected "an"'],
    [
      "a text that runs into the next one",
      "seq: [{id: names, type: strz, repeat: eos}]",
      "6f616b0066696700656c6d00",
      "6f616b2066696700656c6d00",
      'byte 3: names[0] is "oak fig", expected "oak"',
    ],
    [
      "a field that can't be read",
      "seq: [{id: n, type: u1}, {id: a, type: u4}]",
      "0101000000",
      "0201",
      "byte 0: n is 2, expected 1",
    ],
  ])("%s", async (_, fields, expected, actual, line) => {
    expect(await reported(fields, expected, actual)).toBe(line);
  });
});

describe("unused bits aren't part of the preceding bit field", () => {
  const LEVEL = "seq: [{id: level, type: b3}, {id: hp, type: u1}]";
  const LOW = "seq: [{id: level, type: b3le}, {id: rank, type: b2be}]";
  const INNER = `seq: [{id: units, type: unit, size: 1, repeat: eos}]
types: {unit: {seq: [{id: level, type: b7}]}}`;
  const PACKED = `seq:
  - {id: n, type: u1, -assay-ignore: x}
  - {id: marks, type: mark, repeat: expr, repeat-expr: n}
  - {id: hp, type: u1}
types: {mark: {seq: [{id: bits, type: b3}]}}`;
  const UNUSED = "byte 0: unused_bits_after_level is 0b00001, expected 0b00000";
  const ELEMENT = "byte 1: units[1].unused_bits_after_level is 0b1, expected 0b0";

  test.each([
    ["they have a name", LEVEL, "a007", "a107", [], UNUSED],
    ["an ignored field doesn't hide them", LEVEL, "a007", "c107", ["level"], UNUSED],
    ["they don't show an ignored field", LEVEL, "a007", "c007", ["level"], "match"],
    ["they can be ignored", LEVEL, "a007", "a107", ["unused_bits_after_level"], "match"],
    ["before a field that is cut off", LEVEL, "a007", "a1", [], UNUSED],
    ["before another order of bits", LOW, "0540", "0d40", [], UNUSED],
    ["at the end of a part", INNER, "0202", "0203", [], ELEMENT],
    ["an ignored structure hides them", INNER, "0202", "0203", ["units[1]"], "match"],
    ["in one element", INNER, "0202", "0303", ["units[0].unused_bits_after_level"], ELEMENT],
    [
      "a longer list",
      PACKED,
      "01a007",
      "02a407",
      [],
      "byte 1: marks[1].bits is there, but not expected",
    ],
    ["an ignored one", PACKED, "01a007", "02a407", ["marks[].bits"], "match"],
  ])("%s", async (_, fields, expected, actual, ignored, line) => {
    expect(await reported(fields, expected, actual, ignored)).toBe(line);
  });

  test("a bit field isn't reported just because fewer unused bits follow it", async () => {
    const { comparison } = await checked(PACKED, "01a007", "02a407");
    expect(comparison.groups.flatMap(({ fields }) => fields)).toMatchObject([
      { path: "marks[1].bits", expected_value: null, actual_value: "1" },
    ]);
  });
});

/** A layout for a list of tagged items. The arguments are the fields of its two switch cases. */
function tagged(firstCase: string, secondCase: string): string {
  return `seq: [{id: items, type: item, repeat: eos}]
types:
  item: {seq: [{id: tag, type: u1}, {id: body, type: {switch-on: tag, cases: {1: one, 2: other}}}]}
  one: {seq: [${firstCase}]}
  other: {seq: [${secondCase}]}`;
}

describe("a finding is only reported if it reproduces the actual dump", () => {
  const widthsOf = async (...given: Parameters<typeof checked>) =>
    (await checked(...given)).layout?.widths?.actual ?? null;

  test("a width must hold for all cases of a switch that share the path and the type", async () => {
    const same = tagged("{id: value, type: u1}", "{id: value, type: u1}");
    expect(await widthsOf(same, "010502060207", "01050002060208")).toBeNull();
    const mixed = tagged("{id: value, type: u1}", "{id: value, type: s1}");
    expect(await widthsOf(mixed, "010502060207", "01050002060208")).toBe("u2le");
  });

  test("a float that is written in 8 bytes has all its digits", async () => {
    const fields = "seq: [{id: n, type: u1}, {id: x, type: f4be}]";
    const report = reportOfFiles(
      await checked(fields, "0100000000", "013fb99999a0000000"),
      NAMES,
      "",
    );
    expect(JSON.stringify(report.files)).toContain("x is 0.10000000149011612, expected 0");
  });

  test("a cause must also explain bytes that follow a misread string terminator", async () => {
    const fields = `seq: [{id: n, type: u1}, {id: hp, type: u2}, {id: name, type: strz, size: 4}, {id: rest, size-eos: true, -assay-ignore: x}]`;
    // The extra byte makes the layout read a zero byte of hp as part of the name.
    const causeOf = async (actual: string) =>
      (await checked(fields, "01070000000000", actual)).layout?.cause;
    expect(await causeOf("0100070000000000")).not.toBeNull();
    expect(await causeOf("0100070061620000")).toBeNull();
  });

  test("an insertion is placed at a field that the expected dump has", async () => {
    const fields = tagged("{id: n, type: u2}", "{id: xs, type: u1, repeat: expr, repeat-expr: 3}");
    const { alignment } = await checked(fields, "0201020302040506", "01090902040506");
    const inserted =
      "edits" in alignment && alignment.edits.find(({ root }) => root.kind === "inserted");
    expect(inserted).toMatchObject({
      site: { path: "items[0].body.xs[2]" },
      detail: { relation: "after" },
    });
  });

  test("a field ignored at one index is compared if its element has moved", async () => {
    const sentence = (actual: string) =>
      reported(SCORES, "0109020803070406", actual, ["scores[0].points"]);
    expect(await sentence("0406030702080109")).toContain("the same 4 elements in another order");
    expect(await sentence("0405030702080109")).not.toContain("the same 4 elements");
  });
});

test("the edits of a dump, applied to the expected one, give the actual one", {
  tags: "deep",
}, async () => {
  const fields = `seq: [{id: n, type: u1}, {id: units, type: unit, repeat: expr, repeat-expr: n}, {id: end, type: u2}]
types: {unit: {seq: [{id: id, type: u1}, {id: name, type: strz}]}}`;
  const unit = fc.tuple(fc.nat(3), fc.constantFrom("", "61", "6162"));
  const dump = (units: readonly (readonly [number, string])[]) =>
    [`0${units.length}`, ...units.map(([id, name]) => `0${id}${name}00`), "0700"].join("");
  const units = fc.array(unit, { maxLength: 6 });
  await fc.assert(
    fc.property(units, units, fc.nat(6), async (original, appended, same) => {
      const [expected, actual] = [
        dump(original),
        dump([...original.slice(0, same), ...appended].slice(0, 9)),
      ];
      const { alignment } = await checked(fields, expected, actual);
      if ("skipped" in alignment || alignment.reordered.length > 0) return;
      let [given, at] = ["", 0];
      for (const { root, actual: bytes } of alignment.edits) {
        given +=
          expected.slice(2 * at, 2 * root.expected_offset) + Buffer.from(bytes).toString("hex");
        at = root.expected_offset + root.expected_size;
      }
      expect(given + expected.slice(2 * at)).toBe(actual);
    }),
    { numRuns: 200 },
  );
});

test.each([
  ["in the other byte order", "0100 02c3a4 0700", "0001 02c3a4 0007", 2],
  ["that counts characters", "0100 02c3a4 0700", "0100 01c3a4 0700", 1],
])(
  "correct fields after a count %s aren't counted as wrong",
  async (_, expected, actual, wrong) => {
    const layout = `seq: [{id: n, type: u2}, {id: items, type: item, repeat: expr, repeat-expr: n}]
types: {item: {seq: [{id: len, type: u1}, {id: name, type: str, size: len}, {id: hp, type: u2}]}}`;
    const dumps = [expected, actual].map((digits) => digits.replaceAll(" ", "")) as [
      string,
      string,
    ];
    const { comparison, layout: byLayout } = await checked(layout, ...dumps);
    const { cause } = byLayout ?? {};
    expect(cause).not.toBeNull();
    expect(comparison.differing_fields).toBe(wrong);
  },
);

test("a missing field is placed before the ignored fields that follow it", async () => {
  const layout = `seq:
  - {id: has, type: u1, -assay-ignore: x}
  - {id: hp, type: u1, if: has == 1}
  - {id: time, type: u2, -assay-ignore: x}
  - {id: gold, type: u1}`;
  expect(await reported(layout, "0107aaaa09", "00aaaa09")).toBe("byte 1: hp (1 byte) is missing");
});

test("fields with the same name are paired, wherever the switch cases put them", async () => {
  const layout = `seq: [{id: kind, type: u1}, {id: body, type: {switch-on: kind, cases: {1: long, 2: short}}}]
types: {long: {seq: [{id: rank, type: u1}, {id: time, type: u1}]}, short: {seq: [{id: time, type: u1}]}}`;
  const ignored = async (actual: string) =>
    (await checked(layout, "010507", actual, ["body.time"])).ignored.map(({ path }) => path);
  expect(await ignored("0207")).toEqual([]);
  expect(await ignored("0208")).toEqual(["body.time"]);
});

describe("a field that is too long to show in full", () => {
  const TEXT = "seq: [{id: name, type: str, size-eos: true}]";
  const textOf = (middle: string) =>
    Buffer.from(`${"😀".repeat(20_000)}a${middle}${"😀".repeat(20_000)}`).toString("hex");

  test("is cut around its first difference, and no character is cut in two", async () => {
    const report = reportOfFiles(await checked(TEXT, textOf("right"), textOf("wrong!")), NAMES, "");
    const { expected_value, actual_value, expected_bytes } = report.first_divergence ?? {};
    expect(expected_value).toMatch(/^\.{3}😀+aright😀+\.{3}$/u);
    expect(actual_value).toMatch(/^\.{3}😀+awrong!😀+\.{3}$/u);
    expect(expected_bytes).toHaveLength(2 * LIMITS.listed_value);
    expect(report.differences?.groups[0]?.fields).toMatchObject([{ expected_value, actual_value }]);
    expect(filesSentence(report)).toMatch(/name is \.{3}😀+awrong!.*, expected \.{3}😀+aright/u);
    expect(JSON.stringify(report).length).toBeLessThan(10 * LIMITS.listed_value);
  });
});

test("reading a layout of many types, or of many fields, pauses in between", () => {
  const many = (line: (i: number) => string) => Array.from({ length: 3000 }, (_, i) => line(i));
  const types = `seq: []\ntypes: {${many((i) => `t${i}: {seq: [{id: a, type: u1}]}`)}}`;
  for (const text of [types, `seq: [${many((i) => `{id: a${i}, type: u1}`)}]`]) {
    expect([...readLayoutInSlices("t.ksy", text, () => null)].length).toBeGreaterThan(5);
  }
});

test("comparing structures with many fields that differ pauses in between", {
  tags: "integration",
}, () => {
  const fields = Array.from({ length: 100 }, (_, i) => `{id: f${i}, type: u1}`);
  const text = `meta: {id: t}\nseq: [{id: a, type: one, repeat: eos}]\ntypes: {one: {seq: [${fields}]}}`;
  const layout = readLayout("t.ksy", text, () => null);
  const kinds = new FieldKinds(layout, new Selection());
  const [expected, actual] = [0, 1].map((byte) =>
    finished(ParsedDump.of(kinds, new Uint8Array(20_000).fill(byte))),
  );
  expect([...compareFields(expected, actual)].length).toBeGreaterThan(10);
});

describe("after a wrong constant", () => {
  const MAGIC = "{id: magic, contents: A}";
  const AT = "{id: at, type: u1, -assay-ignore: x}";
  const HEAD = `\ntypes: {head: {seq: [${MAGIC}]}}`;
  test.each([
    [AT, "01", "02", []],
    ["{id: at, type: u1}", "01", "02", ["at"]],
    ["{id: a, type: strz, size: 2, -assay-ignore-after-terminator: x}", "0001", "0002", []],
    ["{id: a, type: f4, -assay-tolerance: abs=1}", "0000803f", "0100803f", []],
  ])("%s hides no difference", async (field, expected, actual, ignored) => {
    const fields = `seq: [${MAGIC}, ${field}]`;
    const verdictOf = async (a: string, b: string) =>
      (await checked(fields, a, b, ignored)).comparison.verdict;
    expect(await verdictOf(`42${expected}`, `42${actual}`)).toBe("mismatch");
    expect(await verdictOf(`42${expected}`, `42${expected}`)).toBe("match");
    expect(await verdictOf(`41${expected}`, `41${actual}`)).toBe("match");
    const layout = readLayout(
      "t.ksy",
      `meta: {endian: le, encoding: UTF-8}\n${fields}`,
      () => null,
    );
    expect(haveSameValues(layout, fromHex(`42${expected}`), fromHex(`42${actual}`))).toBe(false);
  });

  test.each([
    [`seq: [${MAGIC}, ${AT}]`, ["magic"]],
    [`seq: [{id: magic, contents: A, -assay-ignore: x}, ${AT}]`, []],
    [`seq: [{id: head, type: head, -assay-ignore: x}, ${AT}]${HEAD}`, []],
    [`seq: [{id: head, type: head}, ${AT}]${HEAD}`, ["head"]],
  ])("that is ignored, other fields stay ignored: %s, %j", async (fields, ignored) => {
    expect(await reported(fields, "4201", "4202", ignored)).toBe("match");
  });

  test("in an ignored byte range, other fields stay ignored", async () => {
    const layout = readLayout("t.ksy", `seq: [${MAGIC}, ${AT}]`, () => null);
    const settings = { ignoredPaths: [], spans: [{ from: 0, until: 0 }] };
    const { comparison } = await compareFiles([fromHex("4201"), fromHex("4202")], layout, settings);
    expect(comparison.verdict).toBe("match");
  });

  test("in an ignored element, the next element's still counts", async () => {
    const fields = `seq: [{id: heads, type: head, repeat: expr, repeat-expr: 2}, ${AT}]${HEAD}`;
    expect(await reported(fields, "424201", "424202", ["heads[0]"])).not.toBe("match");
    expect(await reported(fields, "424101", "424102", ["heads[0]"])).toBe("match");
  });

  test("that is ignored, a second one still counts", async () => {
    const fields = `seq: [${MAGIC}, {id: second, contents: A}, ${AT}]`;
    expect(await reported(fields, "424201", "424202", ["magic"])).not.toBe("match");
  });
});

describe("an ignored field hides nothing where the layout doesn't fit", () => {
  const types = "types: {pair: {seq: [{id: a, type: u1}, {id: b, type: u1}]}}";
  const listOf = (type: string) => `seq:
  - {id: n, type: u1}
  - {id: list, type: ${type}, repeat: expr, repeat-expr: n, -assay-ignore: x}
  - {id: hp, type: u1}\n${types}`;
  test.each([
    ["in one of its structures", "pair", "09010203", "09010204"],
    ["in one of its elements", "u2", "090102", "090103"],
    ["right behind it", "u1", "020102", "020103"],
  ])("%s", async (_, type, expected, actual) => {
    const findings = await checked(listOf(type), expected, actual);
    const { verdict, files } = reportOfFiles(findings, NAMES, "");
    expect(verdict).toBe("mismatch");
    expect(files?.notes[0]).toMatch(/^ignored fields were compared too/);
    const layout = readLayout("t.ksy", `meta: {id: t, endian: le}\n${listOf(type)}`, () => null);
    expect(haveSameValues(layout, fromHex(expected), fromHex(actual))).toBe(false);
  });

  test("but it stays ignored if parsing fails at a later field", async () => {
    const fields = "seq: [{id: at, type: u1}, {id: n, type: u1}, {id: hp, type: u4}]";
    expect(await reported(fields, "010203", "090203", ["at"])).toBe("match");
  });
});

test("a note reports each --only field that wasn't compared", async () => {
  const layout = readLayout("t.ksy", `meta: {id: t, endian: le}\n${MISSING}`, () => null);
  const files = [fromHex("0001000000"), fromHex("0201000000")] as const;
  const only = ["has", "hp", "at"];
  const findings = await compareFiles(files, layout, { ignoredPaths: [], only, spans: [] });
  expect(reportOfFiles(findings, NAMES, "").files?.notes).toEqual([
    "--only has compares nothing: neither file has it, or it is ignored",
    "--only hp compares nothing: neither file has it, or it is ignored",
  ]);
});

test("a cause says that it doesn't cover ignored bytes", async () => {
  const fields = "seq: [{id: at, type: u1}, {id: hp, type: u2}]";
  const findings = await checked(fields, "010700", "090007", ["at"]);
  expect(reportOfFiles(findings, NAMES, "").files?.cause?.description).toBe(
    "swapping the byte order of hp reproduces these bytes exactly, apart from ignored ones",
  );
});

test("a report says how to allow other bytes after a terminator, and then lists them", async () => {
  expect((await checked(FIXED, "616e000007", "616e00cc07")).layout?.wrong?.culprit).toBe(
    'name is "an" in both files, but the bytes after its terminator differ. They may be uninitialised. To ignore them, add -assay-ignore-after-terminator: REASON to name in the layout.',
  );
  expect((await checked(FIXED, "616e000007", "616f00cc07")).layout?.wrong?.culprit).toBeNull();
  expect((await checked(MARKED, "616e000007", "616e00cc07")).ignored).toEqual([
    { path: "name", reason: "only after its terminator: old" },
  ]);
});

test.each([
  [
    "seq: [{id: n, type: u1}]\nauthor: Kim",
    "t.ksy:3: the layout has unknown key author, which has no effect; rename it -author to keep it as a note",
  ],
  ["seq: [{id: n, type: u1, min: 3}]", "t.ksy:2: n has unknown key min"],
  ["seq: [{id: n, type: u1, size: 1}]", "t.ksy:2: n has type u1, but size only applies to"],
  [
    "seq: [{id: n, size: 1, encoding: ASCII}]",
    "t.ksy:2: n has type bytes, but encoding only applies to",
  ],
  [
    "seq: [{id: n, type: u1}]\nenums: {e: {1: {id: a, size: big}}}",
    "t.ksy:3: 1 has unknown key size",
  ],
])("a key without effect only gets a warning: %j", async (fields, warning) => {
  const report = reportOfFiles(await checked(fields, "02", "03"), NAMES, "");
  expect(report.first_divergence?.field).toBe("n");
  expect(report.files?.notes).toEqual([expect.stringContaining(warning)]);
});
