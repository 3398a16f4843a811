import { expect, test } from "vitest";
import { diffCommand } from "../../../src/files/compare/diff_command.ts";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";
import { filesSentence } from "../../../src/report/dump/verdict_text.ts";
import { otherDifferenceLines } from "../../../src/report/files/files_summary.ts";
import { renderText } from "../../../src/report/text.ts";
import { reportOn } from "../../support/differences.ts";

/** Three ships, each with a u16 and a name of four letters. */
const RIGHT = Uint8Array.from(
  [..."\x01\0ABCD\x01\0EFGH\x01\0IJKL"].map((character) => character.charCodeAt(0)),
);

async function sentenceBy(hull: string, ships: number): Promise<string> {
  const text = `
meta: { id: fleet, endian: le }
seq: [{ id: ships, type: ship, repeat: expr, repeat-expr: ${ships} }]
types:
  ship: { seq: [{ id: hull, type: ${hull} }, { id: name, type: str, encoding: ASCII, size: 4 }] }
`;
  const layout = readLayout("fleet.ksy", text, () => null);
  const settings = { ignoredPaths: [], spans: [] };
  const findings = await compareFiles([RIGHT, RIGHT.with(9, 90)], layout, settings);
  const names = { expected: "a.bin", actual: "b.bin", layout: { name: "fleet", sha256: "" } };
  return filesSentence(reportOfFiles(findings, names, "assay diff a.bin b.bin"));
}

test("if the layout doesn't fit, the report says so instead of naming a misread field", async () => {
  expect(await sentenceBy("u2", 3)).toBe('b.bin, byte 9: ships[1].name is "EZGH", expected "EFGH"');
  expect(await sentenceBy("u1", 4)).toMatch(/^b\.bin, byte 9: the layout doesn't fit a\.bin; /);
});

test("fields before the place where the layout stops fitting keep their names", async () => {
  expect(await sentenceBy("u2", 4)).toBe('b.bin, byte 9: ships[1].name is "EZGH", expected "EFGH"');
});

test.each([
  [
    "u8",
    20010104000n,
    2830234816n,
    "ticks is 2830234816, expected 20010104000 (only the low 32 bits)",
  ],
  [
    "s8",
    3000000000n,
    -1294967296n,
    "ticks is -1294967296, expected 3000000000 (the same 32 bits, read as signed)",
  ],
  ["u4", 70000n, 4464n, "ticks is 4464, expected 70000 (only the low 16 bits)"],
  ["u8", 7n, (1n << 32n) + 7n, "ticks is 4294967303, expected 7 (equal in the low 32 bits)"],
  ["u8", 7n, (1n << 32n) + 8n, "ticks is 4294967304, expected 7"],
  ["s8", -5n, 4294967291n, "ticks is 4294967291, expected -5 (not sign-extended from 32 bits)"],
  ["s2", -128n, 128n, "ticks is 128, expected -128 (not sign-extended from 8 bits)"],
  ["u4", -2n, 65534n, "ticks is 65534, expected 4294967294 (not sign-extended from 16 bits)"],
  // 32 bits can't hold the expected number.
  [
    "s8",
    -3000000000n,
    1294967296n,
    "ticks is 1294967296, expected -3000000000 (only the low 32 bits)",
  ],
  ["u2", 300n, 44n, "ticks is 44, expected 300"],
  [
    "u8",
    2n ** 53n + 1n,
    2n ** 53n,
    "ticks is 9007199254740992, expected 9007199254740993 (as if rounded to a double, above 2^53)",
  ],
  // These may be 3.0 and 4.0 with 32 fractional bits, so no overflow is reported.
  ["u8", 3n << 32n, 4n << 32n, "ticks is 17179869184, expected 12884901888"],
])("an overflow is recognised by the difference: %s %i and %i", async (type, ...values) => {
  const [expected, actual, sentence] = values;
  const layout = readLayout(
    "t.ksy",
    `{meta: {endian: le}, seq: [{id: ticks, type: ${type}}]}`,
    () => null,
  );
  const [right, wrong] = [expected, actual].map((value) => {
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setBigInt64(0, value, true);
    return bytes.subarray(0, Number(type[1]));
  }) as [Uint8Array, Uint8Array];
  const findings = await compareFiles([right, wrong], layout, { ignoredPaths: [], spans: [] });
  const names = { expected: "a", actual: "b", layout: null };
  const reported = filesSentence(reportOfFiles(findings, names, ""));
  expect(reported.replace(/^b, byte \d: /, "")).toBe(sentence);
});

test("a wrong line is quoted to its end, even if the expected line is longer", async () => {
  const files = ["tick 5 rng 77", "tick 6 \n"].map((text) => new TextEncoder().encode(text));
  const [right, wrong] = files as [Uint8Array, Uint8Array];
  const findings = await compareFiles([right, wrong], null, { ignoredPaths: [], spans: [] });
  const names = { expected: "a", actual: "b", layout: null };
  expect(filesSentence(reportOfFiles(findings, names, ""))).toBe(
    'b, byte 5: line[1] is "tick 6 ", expected "tick 5 rng 77"',
  );
});

test("the diff command escapes file names with a leading dash or a quote", () => {
  const command = diffCommand(["-x", "it's"], {
    layout: [{ name: "-l.ksy", text: "" }],
    ignore: ["-y"],
  });
  expect(command).toMatch(/ diff \.\/-x 'it'\\''s' --layout -l\.ksy --ignore -y$/);
});

test.each([
  [
    [-8, -3],
    [-7, -2],
    "The 2 wrong numbers are negative and 1 too high. A division may round toward zero",
  ],
  [[-1, -3], [0, -2], "The 2 wrong numbers are negative or 0, and 1 too high."],
  [[0, 5], [-1, 5], "The only wrong number is negative and 1 too low. A division may round down"],
  [[-8, 3], [-7, 4], "The 2 wrong numbers are off by 1."],
  [[-8, -3], [-7, -1], null],
  [[-8, -3], [-8, -3], null],
])("numbers that are all off by one get a hint: %j and %j", async (right, wrong, hint) => {
  const text = "{meta: {id: t}, seq: [{id: a, type: s1}, {id: b, type: s1}]}";
  const layout = readLayout("t.ksy", text, () => null);
  const both = [Uint8Array.from(right), Uint8Array.from(wrong)] as const;
  const findings = await compareFiles(both, layout, { ignoredPaths: [], spans: [] });
  const names = { expected: "a.bin", actual: "b.bin", layout: { name: "t", sha256: "" } };
  const printed = renderText(reportOfFiles(findings, names, "assay diff a.bin b.bin"));
  if (hint === null) expect(printed).not.toContain("hint");
  else expect(printed).toContain(`hint      ${hint}`);
});

const steps = (count: number, more = 0) =>
  Array.from({ length: count }, (_, pc) => `{"pc":${pc},"gas":${100 + pc + more}}\n`).join("");

test.each([
  ["a field that differs in each line", steps(9, 100), 8, []],
  ["missing lines", steps(6), 2, ["also missing: line[8], line[9]"]],
  ["another spelling in each line", steps(9).replaceAll("}", ".0}"), 0, []],
])("besides_total counts values, not sentences: %s", async (_, actual, total, shown) => {
  const { files } = await reportOn(steps(9), actual);
  expect([files?.besides_total, otherDifferenceLines(files, 4)]).toEqual([total, shown]);
});

test("a saved report without `unlisted` tells how many differences it leaves out", async () => {
  const { files } = await reportOn("a\n", "b\n");
  const saved = { ...files, besides: ["x", "y"], besides_total: 5, unlisted: undefined };
  expect(otherDifferenceLines(saved, 1)).toEqual(["x", "and 4 more"]);
});

test.each([
  ["no byte has moved", "a 1\nb 2\n", "a 1\nb 3\n", "by-offset-is-as-good"],
  ["a line is longer", "a 1\nb 2\n", "a 11\nb 2\n", null],
  [
    "values recur in other lines",
    '{"a":[\n1,\n22,\n3],\n"b":[\n22,\n1,\n3]}',
    '{"a":[\n22,\n22,\n3],\n"b":[\n1,\n1,\n3]}',
    null,
  ],
])(
  "text is aligned unless comparing by offset is as good: %s",
  async (_, expected, actual, skipped) => {
    const { alignment, alignment_skipped } = await reportOn(expected, actual);
    expect([alignment === null, alignment_skipped]).toEqual([skipped !== null, skipped]);
  },
);

test("a list without a key is reported as reordered if only its order differs", async () => {
  const text =
    "seq: [{ id: ships, type: ship, repeat: eos }]\ntypes: { ship: { seq: [{ id: hull, type: u2le }, { id: name, size: 4 }] } }";
  const actual = Uint8Array.of(
    ...RIGHT.subarray(12),
    ...RIGHT.subarray(6, 12),
    ...RIGHT.subarray(0, 6),
  );
  const layout = readLayout("fleet.ksy", text, () => null);
  const findings = await compareFiles([RIGHT, actual], layout, { ignoredPaths: [], spans: [] });
  const { files } = reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
  expect(files?.elements).toMatchObject({ total: 0, reordered: ["ships"] });
});

test("a shorter file of plain bytes is shown, not called incomplete", async () => {
  const report = await reportOn(
    Uint8Array.of(0x80, 0x95, 8, 0, 1, 0x8a),
    Uint8Array.of(0x80, 0x49, 0x35, 0x2e),
    { as: "bytes" },
  );
  expect(renderText(report)).toContain(
    '@0x01 is 49352e, expected 950800018a; the file has 4 bytes instead of 6, and ends with the text "I5."\n',
  );
});

test("JSON and text have the same offset if white space differs before a value", async () => {
  const report = await reportOn('{"a":"1","b":"2"}', '{ "a":"1","b":"3"}');
  expect(report.first_divergence).toMatchObject({ offset: 14, field: "b" });
  expect(filesSentence(report)).toContain("byte 14:");
});
