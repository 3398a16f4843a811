import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../../src/files/report/files_report.ts";
import { renderText } from "../../../../src/report/text.ts";

const HINT = "Count the neighbours on the old board.";
const LAYOUT = readLayout(
  "board.ksy",
  `
meta: {id: board, endian: le, encoding: ASCII}
seq:
  - {id: magic, contents: LIFE}
  - {id: size, type: u1}
  - {id: rows, type: str, size: 8, repeat: expr, repeat-expr: size, -assay-culprit: ${HINT}}
  - {id: history, type: step, repeat: eos}
types:
  step: {seq: [{id: born, type: u1}, {id: died, type: u1, -assay-culprit: The dead are counted late.}]}
`,
  () => null,
);

function boardOf(rows: readonly string[], history: readonly number[]): Uint8Array {
  return new Uint8Array(
    Buffer.from(
      [
        "LIFE",
        String.fromCharCode(rows.length),
        ...rows,
        ...history.map((byte) => String.fromCharCode(byte)),
      ].join(""),
      "latin1",
    ),
  );
}

const EMPTY = "........";
const RIGHT = ["O.....OO", EMPTY, EMPTY, EMPTY, EMPTY, EMPTY, ".......O", "O......."];
const HISTORY = [1, 2, 3, 4, 5, 6, 7, 8];

async function linesOf(actual: Uint8Array): Promise<string[]> {
  const dumps = [boardOf(RIGHT, HISTORY), actual] as const;
  const findings = await compareFiles(dumps, LAYOUT, { ignoredPaths: [], spans: [] });
  const names = { expected: "a.bin", actual: "b.bin", layout: null };
  return renderText(reportOfFiles(findings, names, "assay diff a.bin b.bin"))
    .split("\n")
    .filter((line) => !/^ +(rerun|expected|actual|versions|[+0^])/.test(line) && line !== "");
}

/** The board of a program that reads cells it has already overwritten. */
const WRONG = [EMPTY, EMPTY, EMPTY, EMPTY, EMPTY, ".....OO.", ".....OO.", EMPTY];
const FIRST = 'MISMATCH  b.bin, byte 5: rows[0] is "........", expected "O.....OO"';

describe("a wrong field isn't reported as moved", () => {
  test("if the dumps have the same size", async () => {
    expect(await linesOf(boardOf(WRONG, HISTORY))).toEqual([
      FIRST,
      `  hint      ${HINT}`,
      "  differs   9 bytes in 4 fields",
      "            rows[] (4)",
    ]);
  });

  test("if a later list has additional elements", async () => {
    expect(await linesOf(boardOf(WRONG, [...HISTORY, 9, 10]))).toEqual([
      FIRST,
      `  hint      ${HINT}`,
      '  bytes     rows[0] is "........" instead of "O.....OO"',
      '            rows[5] is ".....OO." instead of "........"',
      '            rows[6] is ".....OO." instead of ".......O"',
      '            rows[7] is "........" instead of "O......."',
      "            and 1 more in the details",
      "            apart from that, 68 bytes agree",
    ]);
  });

  test("but inserted elements are reported", async () => {
    const inserted = "2 bytes (1e 1f) were inserted before history[1]";
    expect(await linesOf(boardOf(RIGHT, [1, 2, 30, 31, ...HISTORY.slice(2)]))).toEqual([
      `MISMATCH  b.bin, byte 71: ${inserted}`,
      `  bytes     ${inserted}`,
      "            apart from that, 77 bytes agree",
    ]);
  });

  test("but inserted bytes are reported if the layout doesn't fit", async () => {
    const right = boardOf(RIGHT, HISTORY);
    const [first] = await linesOf(Uint8Array.from([...right.slice(0, 5), 33, ...right.slice(5)]));
    expect(first).toBe("MISMATCH  b.bin, byte 5: 1 byte (21) was inserted before rows[0]");
  });
});

test("a keyed element is reported once, and invalid UTF-8 as bytes", async () => {
  const layout = readLayout(
    "t.ksy",
    `
meta: {id: t, endian: le, encoding: UTF-8}
seq: [{id: magic, contents: ORCHARDS}, {id: birds, type: bird, repeat: eos, -assay-key: id}]
types:
  bird: {seq: [{id: id, type: u1}, {id: name, type: strz}]}
`,
    () => null,
  );
  const dump = (text: string) => new Uint8Array(Buffer.from(`ORCHARDS${text}`, "latin1"));
  const dumps = [
    dump("\x01Zo\xc3\xa9\0\x02Pip\0"),
    dump("\x01Zo\xc3\0\x02Pip\0\x03Coo\0"),
  ] as const;
  const findings = await compareFiles(dumps, layout, { ignoredPaths: [], spans: [] });
  const names = { expected: "a.bin", actual: "b.bin", layout: null };
  const text = renderText(reportOfFiles(findings, names, ""));
  expect(text).toMatch(
    /^MISMATCH {2}b\.bin, byte 12: birds\[id=1\]\.name is "Zo\\xc3", expected "Zoé"\n/,
  );
  expect(text).toContain("  elements  birds[id=3] is there, but not expected\n");
  expect(text).not.toMatch(/^ {2}bytes/m);
});

describe("with wrong length fields, no element is read at the wrong offset", () => {
  const layout = readLayout(
    "t.ksy",
    `
meta: {id: t, endian: le, encoding: UTF-8}
seq: [{id: birds, type: bird, repeat: eos, -assay-key: id}]
types:
  bird: {seq: [{id: id, type: u1}, {id: hp, type: u1}, {id: len, type: u1}, {id: name, type: str, size: len}]}
`,
    () => null,
  );
  const birds = (...all: readonly [id: number, hp: number, length: number, name: string][]) =>
    Uint8Array.from(
      all.flatMap(([id, hp, length, name]) => [id, hp, length, ...Buffer.from(name)]),
    );
  const right = birds([1, 9, 5, "Zoë "], [2, 9, 3, "Pip"], [3, 9, 3, "Coo"], [4, 9, 4, "Noë"]);

  async function notesOf(actual: Uint8Array): Promise<string[]> {
    const findings = await compareFiles([right, actual], layout, { ignoredPaths: [], spans: [] });
    const names = { expected: "a.bin", actual: "b.bin", layout: null };
    const text = renderText(reportOfFiles(findings, names, ""));
    return text.split("\n").filter((line) => /^( {2}(elements|note)| {12}birds\[id)/.test(line));
  }

  test("elements after a length that counts characters aren't reported", async () => {
    const actual = birds([1, 8, 4, "Zoë "], [2, 7, 3, "Pip"], [3, 9, 3, "Coo"], [4, 6, 3, "Noë"]);
    expect(await notesOf(actual)).toEqual([
      expect.stringMatching(/^ {2}note {6}b\.bin: can't be fully parsed: birds\[/),
    ]);
  });

  test("elements after an unexplained wrong length aren't reported", async () => {
    const actual = birds([1, 9, 5, "Zoë "], [2, 7, 4, "Pip"], [3, 9, 3, "Coo"], [4, 6, 4, "Noë"]);
    expect(await notesOf(actual)).toEqual([
      expect.stringMatching(/^ {2}note {6}b\.bin: can't be fully parsed: birds\[/),
    ]);
  });
});

test("edits beyond the limit of a report are counted", async () => {
  const right = Uint8Array.from({ length: 4000 }, (_, i) => ((i * i) % 251) * (i % 2));
  const wrong = right.map((byte, i) => (i % 50 === 9 ? byte ^ (1 + i / 50) : byte));
  const findings = await compareFiles([right, wrong.filter((_, i) => i !== 3990)], null, {
    ignoredPaths: [],
    spans: [],
  });
  const text = renderText(
    reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, ""),
  );
  expect(text).toContain("81 places differ in total");
});
