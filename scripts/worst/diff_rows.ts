import { LIMITS } from "../../src/base/limits.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { BINARY_FILES } from "./binary_files.ts";
import { randomFiles } from "./random_files.ts";
import type { RequestRow } from "./row.ts";
import { formOf, type TwoFiles } from "./two_files.ts";

/** The most live memory that a single comparison may add. */
const MEMORY_MB = 70;

const MAX_FILE_BYTES = LIMITS.diffed_dump_bytes;

/** A request to compare two files, which are generated lazily. */
function rowOfDiff(name: string, make: () => TwoFiles): RequestRow {
  return {
    name: `diff, ${name}`,
    path: "/v1/diff",
    body: () => formOf(make()),
    added_mb: MEMORY_MB,
    isStateless: true,
  };
}

function filled(length: number, byte: (i: number) => number): Uint8Array<ArrayBuffer> {
  return Uint8Array.from({ length }, (_, i) => byte(i));
}

/** A copy with one bit flipped in every `every`-th byte; by default only in the last. */
function flipBits(
  bytes: Uint8Array<ArrayBuffer>,
  every: number = bytes.length,
): Uint8Array<ArrayBuffer> {
  const copy = bytes.slice();
  for (let i = every - 1; i < copy.length; i += every) copy[i] = (copy[i] ?? 0) ^ 1;
  return copy;
}

/** Bytes that look random, and are the same every time. */
function noise(length: number, seed = 1): Uint8Array<ArrayBuffer> {
  let state = seed;
  return filled(length, () => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff;
    return state >>> 16;
  });
}

function withoutByte(bytes: Uint8Array<ArrayBuffer>, at: number): Uint8Array<ArrayBuffer> {
  const copy = new Uint8Array(bytes.length - 1);
  copy.set(bytes.subarray(0, at));
  copy.set(bytes.subarray(at + 1), at);
  return copy;
}

/** A complete binary tree in preorder, with one byte per node. */
function tree(depth: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(2 ** (depth + 1) - 1);
  const write = (at: number, left: number): number => {
    bytes[at] = left > 0 ? 1 : 0;
    return left === 0 ? at + 1 : write(write(at + 1, left - 1), left - 1);
  };
  write(0, depth);
  return bytes;
}

const TREE = `meta: {id: t}
seq: [{id: root, type: node}]
types: {node: {seq: [{id: inner, type: u1}, {id: left, type: node, if: inner == 1}, {id: right, type: node, if: inner == 1}]}}`;

/** A chain of types, each containing the next one twice. */
const DOUBLING = `meta: {id: t}
seq: [{id: x, type: u1, if: sizeof<t0> == 1}]
types:
${Array.from({ length: 40 }, (_, i) => `  t${i}: {seq: [{id: a, type: t${i + 1}}, {id: b, type: t${i + 1}}]}\n`).join("")}  t40: {seq: [{id: a, type: u1}]}`;

/** A layout with a single list that repeats until the end of the dump. */
const listOf = (element: string): string =>
  `meta: {id: t, endian: le, encoding: UTF-8}\nseq: [{id: a, ${element}, repeat: eos}]`;

/** A chain of Kaitai instances, each computed from the previous one. */
const instances = (count: number, next: (before: string) => string): string =>
  `meta: {id: t, endian: le, encoding: UTF-8}
seq: [{id: x, type: u1}, {id: y, type: u1, if: i${count} == 0}]
instances:
  i0: {value: x + 3}
${Array.from({ length: count }, (_, i) => `  i${i + 1}: {value: '${next(`i${i}`)}'}`).join("\n")}`;

const records = (count: number, of: (i: number) => string): string =>
  `[${Array.from({ length: count }, (_, i) => of(i)).join(",\n")}]`;

const lines = (count: number, of: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => `${of(i)}\n`).join("");

const SMALL = filled(3, (i) => 97 + i);
const COUNT = new Uint8Array(Uint32Array.of(450_000).buffer);
const ZEROS = new Uint8Array(MAX_FILE_BYTES);

const LAYOUTS: Readonly<Record<string, () => TwoFiles>> = {
  "a tree of two million structures": () => {
    const expected = tree(19);
    return { expected, actual: flipBits(expected), layout: TREE };
  },
  "a small tree": () => {
    const expected = tree(13);
    return { expected, actual: flipBits(expected), layout: TREE };
  },
  "texts of a size without an end": () => {
    const expected = filled(MAX_FILE_BYTES, () => 0x78);
    return { expected, actual: flipBits(expected), layout: listOf("type: strz, size: 8") };
  },
  "instances that each seek the end of a text": () => ({
    expected: filled(1_000_000, () => 0x78),
    actual: filled(1_000_000, (i) => (i === 999_999 ? 0x79 : 0x78)),
    layout: `meta: {id: t, encoding: ASCII}
seq: [{id: a, type: one(_index), repeat: eos}]
types:
  one:
    params: [{id: i, type: u4}]
    seq: [{id: b, type: u1, if: far != ''}]
    instances: {far: {pos: i, type: strz, eos-error: false}}`,
  }),
  "types that double in size": () => ({ expected: SMALL, actual: "abd", layout: DOUBLING }),
  "numbers that double in length": () => ({
    expected: SMALL,
    actual: "abd",
    layout: instances(60, (before) => `${before} * ${before}`),
  }),
  "texts that double in length": () => ({
    expected: SMALL,
    actual: "abd",
    layout: instances(60, (before) => `${before}.to_s + ${before}.to_s`),
  }),
  "billions of empty fields": () => ({
    expected: flipBits(ZEROS.slice(0, 9), 1),
    actual: ZEROS.slice(0, 9),
    layout: `meta: {id: t, endian: le}
seq: [{id: n, type: u1}, {id: a, size: 0, repeat: expr, repeat-expr: 4000000000 * n}]`,
  }),
  "nested lists of empty fields": () => ({
    expected: flipBits(ZEROS, 7),
    actual: ZEROS,
    layout: `meta: {id: t}
seq: [{id: a, type: one, repeat: eos}]
types:
  one: {seq: [{id: b, type: two, repeat: expr, repeat-expr: 5}, {id: c, type: u1}]}
  two: {seq: [{id: d, size: 0, repeat: expr, repeat-expr: 2}]}`,
  }),
  bits: () => ({ expected: ZEROS, actual: flipBits(ZEROS, 1_000), layout: listOf("type: b1") }),
  "bytes, every other one wrong": () => ({
    expected: ZEROS,
    actual: flipBits(ZEROS, 2),
    layout: listOf("type: u1"),
  }),
  "numbers, one byte lost": () => {
    const expected = noise(MAX_FILE_BYTES);
    return { expected, actual: withoutByte(expected, 1_000), layout: listOf("type: u4") };
  },
  "numbers of another width": () => ({
    expected: filled(900_004, (i) => COUNT[i] ?? 1 - (i % 2)),
    actual: filled(1_800_004, (i) => COUNT[i] ?? Number(i % 4 === 0)),
    layout: `meta: {id: t, endian: le}
seq: [{id: n, type: u4}, {id: a, type: u2, repeat: expr, repeat-expr: n}]`,
  }),
  "numbers in another order": () => {
    const expected = noise(400_000);
    return { expected, actual: expected.toReversed(), layout: listOf("type: u4") };
  },
  "a list with keys in another order": () => {
    const expected = noise(400_000);
    const actual = new Uint8Array(expected.length);
    for (let i = 0; i < expected.length; i += 8) {
      actual.set(expected.subarray(i, i + 8), expected.length - 8 - i);
    }
    const layout = `meta: {id: t, endian: le}
seq: [{id: a, type: one, repeat: eos, -assay-key: id}]
types: {one: {seq: [{id: id, type: u4}, {id: b, type: u4}]}}`;
    return { expected, actual: flipBits(actual, 100), layout };
  },
  "expressions of thousands of operators": () => ({
    expected: flipBits(ZEROS.slice(0, 200_000), 3),
    actual: ZEROS.slice(0, 200_000),
    layout: listOf(
      `type: u1, if: '${Array.from({ length: 1_000 }, (_, i) => i % 10).join(" + ")} > 0'`,
    ),
  }),
  "a rule that looks at the whole list": () => ({
    expected: filled(100_000, () => 1),
    actual: flipBits(filled(100_000, () => 1)),
    layout: `meta: {id: t}
seq: [{id: a, type: u1, repeat: until, repeat-until: 'a.max == 2 or _io.eof'}]`,
  }),
  "fields that may differ, many of them": () => ({
    expected: ZEROS.slice(0, 500_000),
    actual: flipBits(ZEROS.slice(0, 500_000), 2),
    layout: `meta: {id: t}
seq: [{id: a, type: one, repeat: eos}]
types: {one: {seq: [${Array.from({ length: 100 }, (_, i) => `{id: f${i}, type: u1}`).join(", ")}]}}`,
    ignore: Array.from({ length: 99 }, (_, i) => `a[].f${i}`),
  }),
  "a layout of thousands of types": () => ({
    expected: SMALL,
    actual: "abd",
    layout: `meta: {id: t}
seq: [{id: a, type: t0}]
types:
${lines(7_000, (i) => `  t${i}: {seq: [{id: a, type: u1}, {id: b, type: t${i + 1}, if: a == 0}]}`)}  t7000: {seq: []}`,
  }),
  "a layout with aliases of aliases": () => ({
    expected: SMALL,
    actual: "abd",
    layout: `a0: &a0 [1, 2]
${lines(30, (i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`)}meta: {id: t}
seq: [{id: a, type: u1}]`,
  }),
};

const OTHER_FILES: Readonly<Record<string, () => TwoFiles>> = {
  "equal files": () => ({ expected: noise(MAX_FILE_BYTES), actual: noise(MAX_FILE_BYTES) }),
  "bytes that have nothing in common": () => ({
    expected: noise(MAX_FILE_BYTES),
    actual: noise(MAX_FILE_BYTES, 2),
  }),
  "bytes, every hundredth one lost": () => {
    const expected = noise(MAX_FILE_BYTES);
    return { expected, actual: expected.filter((_, i) => i % 100 !== 50) };
  },
  "two patterns": () => ({
    expected: filled(MAX_FILE_BYTES, (i) => i % 7),
    actual: filled(MAX_FILE_BYTES, (i) => i % 11),
  }),
  "lines in another order": () => ({
    expected: lines(150_000, (i) => `line ${i}`),
    actual: lines(150_000, (i) => `line ${149_999 - i}`),
  }),
  "a million empty lines": () => ({
    expected: lines(MAX_FILE_BYTES, () => ""),
    actual: lines(MAX_FILE_BYTES - 1, () => ""),
  }),
  "one long line and many short ones": () => ({
    expected: "x".repeat(MAX_FILE_BYTES),
    actual: lines(MAX_FILE_BYTES / 2, () => "x"),
  }),
  "lines that differ in their ends": () => ({
    expected: lines(50_000, (i) => `the same words in each line, ${i}`),
    actual: lines(50_000, (i) => `the same words in each line, ${i + 1}`),
  }),
  "JSON records in another order": () => ({
    expected: records(30_000, (i) => `{"id": ${i}, "name": "n${i}", "at": [${i}, ${i}]}`),
    actual: records(30_000, (i) => `{"id": ${29_999 - i}, "name": "n${i}", "at": [${i}, ${i}]}`),
  }),
  "JSON numbers that moved": () => ({
    expected: records(250_000, (i) => String(i)),
    actual: records(250_000, (i) => String(i + 1)),
  }),
  "JSON with a million empty objects": () => ({
    expected: `[${"{},".repeat(690_000)}0]`,
    actual: `[${"{},".repeat(690_000)}1]`,
  }),
  "JSON with deep nesting": () => ({
    expected: `${"[".repeat(1_000_000)}${"]".repeat(1_000_000)}`,
    actual: `${"[".repeat(1_000_000)}1${"]".repeat(1_000_000)}`,
  }),
  "JSON with many members in another order": () => ({
    expected: `{${Array.from({ length: 100_000 }, (_, i) => `"k${i}": ${i}`).join()}}`,
    actual: `{${Array.from({ length: 100_000 }, (_, i) => `"k${99_999 - i}": ${i}`).join()}}`,
  }),
  "JSON with many members that all differ": () => ({
    expected: `{${Array.from({ length: 180_000 }, (_, i) => `"${i}":1`).join()}}`,
    actual: `{${Array.from({ length: 180_000 }, (_, i) => `"${i}":2`).join()}}`,
  }),
  "JSON with long numbers": () => ({
    expected: `[${"9".repeat(MAX_FILE_BYTES - 10)}]`,
    actual: `[${"9".repeat(MAX_FILE_BYTES - 11)}8]`,
  }),
  "JSON of one long text": () => ({
    expected: JSON.stringify("\u0001".repeat(340_000)),
    actual: JSON.stringify(`${"\u0001".repeat(339_999)}\u0002`),
  }),
  "JSON with the same member again and again": () => ({
    expected: `{${'"a":1,'.repeat(300_000)}"a":1}`,
    actual: `{${'"a":1,'.repeat(300_000)}"a":2}`,
  }),
};

const RANDOM_PAIRS = 12;

/** The most expensive comparisons of two files that we know, and random ones. */
export const DIFF_ROWS: readonly RequestRow[] = [
  ...Object.entries({ ...LAYOUTS, ...OTHER_FILES }).map(([name, make]) => rowOfDiff(name, make)),
  ...Array.from({ length: RANDOM_PAIRS }, (_, i) =>
    rowOfDiff(`random files ${i}`, () => randomFiles(new Draws({ hi: 0, lo: i }), 1_200_000)),
  ),
];

export const BINARY_ROWS: readonly RequestRow[] = Object.entries(BINARY_FILES).map(([name, make]) =>
  rowOfDiff(name, make),
);
