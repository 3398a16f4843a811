import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { BinaryNodeTable, TOP } from "../../../src/files/formats/binary/node_table.ts";
import { dialectOf, isEvidentTable } from "../../../src/files/formats/lines/dialect.ts";
import { LineMask, type MaskedParts } from "../../../src/files/formats/lines/line_mask.ts";
import { MaskedLines } from "../../../src/files/formats/lines/masked_lines.ts";
import { writeDecimal } from "../../../src/trees/decimal.ts";

test("searching many lines at once masks the same parts as searching each line", () => {
  const mask = LineMask.of(["timestamps", "pid="]) as LineMask;
  const kinds = ["12:00:01", "é pid=7 Jan  2 10:00:00\r", "pid=", "7", "ab:", "", "2026-01-01"];
  const lines = Array.from({ length: 6000 }, (_, i) => `${kinds[i % 11] ?? kinds[i % 7]}\n`);
  lines[99] = `${"pid=1 ".repeat(2000)}\n`;
  const bytes = utf8Bytes(lines.join(""));
  const masked = new MaskedLines(bytes, mask);
  const listOf = ({ table, from, until }: MaskedParts) => table.subarray(from, until).join();
  const [together, alone]: [string[], string[]] = [[], []];
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(0x0a, start);
    together.push(listOf(masked.partsIn(start, end)));
    alone.push(listOf(mask.search(bytes, start, end)));
    start = end + 1;
  }
  expect(together[0]).toBe("0,8,0");
  expect(together).toEqual(alone);
});

test("a decimal of any length has the value that Number gives it", () => {
  const texts = Array.from({ length: 5000 }, (_, i) =>
    (Math.sin(i) * 10 ** (i % 13)).toFixed(i % 17),
  );
  texts.push("-0", "-0.0", "1.5e0", "999999999999999");
  const values: number[] = [];
  const sink = {
    wantsNumbers: true,
    add() {},
    addBytes() {},
    number: (value: number) => void values.push(value),
  };
  for (const text of texts) writeDecimal(utf8Bytes(text), 0, text.length, sink);
  expect(values).toEqual(texts.map(Number));
});

test("a table of more than one chunk gives back every name, type and value", () => {
  const values = [0, -0, -(2 ** 31), 2 ** 31, 0.5, Number.NaN, 2n ** 60n, "nil"];
  const table = new BinaryNodeTable(new Uint8Array(1), Infinity);
  const count = 70_000;
  for (let i = 0; i < count; i++) {
    table.member(`m${i}`).value({ style: `s${i}` }, 0, 1, values[i % values.length] ?? "");
  }
  table.finish(1);
  const isIntact = (row: number, i: number) =>
    table.nameOf(row) === `m${i}` &&
    table.type(row).style === `s${i}` &&
    Object.is(table.valueOf(row), values[i % values.length]);
  expect(table.parts(TOP).filter(isIntact).length).toBe(count);
});

test("a text's first cell never rules out a table that its dialect shows", async () => {
  const first = fc.constantFrom(
    "id",
    '"id"',
    "",
    '""',
    "𝒜".repeat(40),
    `"${"𝒜".repeat(40)}"`,
    "7",
    "<p>",
  );
  const start = fc.constantFrom("", "\n", "\r\n".repeat(200), " ");
  const separators = fc.constantFrom(",", ";", "\t", " ");
  const ends = fc.constantFrom("\n", "\r\n", "\r");
  const texts = await fc.sample(fc.tuple(start, first, separators, ends), 500);
  const answers = texts.map(([blank, cell, by, end]) => {
    const bytes = utf8Bytes(`${blank}${cell}${by}hp${end}1${by}2${end}`);
    expect(isEvidentTable(bytes)).toBe(dialectOf(bytes).isEvident);
    return isEvidentTable(bytes);
  });
  expect(new Set(answers)).toEqual(new Set([true, false]));
});
