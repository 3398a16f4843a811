import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../../../src/base/work.ts";
import { alignmentLimits } from "../../../../src/dumps/align/align.ts";
import { compareByLayout } from "../../../../src/files/diff/layout/compare_by_layout.ts";
import { readAndCompare } from "../../../../src/files/diff/layout/read_and_compare.ts";
import { FieldKinds } from "../../../../src/files/formats/kaitai/layout/field_kinds.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";

const layout = readLayout(
  "t.ksy",
  `
meta: {id: t, endian: le, encoding: UTF-8}
seq:
  - {id: count, type: u2}
  - {id: ships, type: ship, repeat: expr, repeat-expr: count, -assay-key: id}
  - {id: end, type: u1}
types:
  ship:
    seq:
      - {id: tag, contents: S}
      - {id: id, type: u2}
      - {id: len_name, type: u1}
      - {id: name, type: str, size: len_name}
      - {id: seen, type: u1, -assay-ignore: the clock}
      - {id: num_crew, type: u1}
      - {id: crew, type: strz, repeat: expr, repeat-expr: num_crew}
`,
  () => null,
);

const SHIPS = Array.from({ length: 200 }, (_, id) => {
  const name = [...new TextEncoder().encode(`ship ${id * id}`)];
  const crew = [65, 0, 66, 66, 0].slice(0, [0, 2, 5][id % 3]);
  return [83, id, 0, name.length, ...name, 7, id % 3, ...crew];
});

const dumpOf = (ships) => Uint8Array.from([ships.length, 0, ...ships.flat(), 9]);
const EXPECTED = dumpOf(SHIPS);

function compared(actual, blockBytes) {
  const nothing = { ignoredPaths: [], spans: [] };
  const limits = alignmentLimits(undefined);
  const work = compareByLayout([EXPECTED, actual], actual, layout, nothing, limits, blockBytes);
  // Zero `at` and `node`: they are internal row numbers, which never appear in a report.
  return JSON.parse(
    JSON.stringify(finished(work), (key, value) => (/^(at|node)$/.test(key) ? 0 : value)),
  );
}

test.each([
  ["a changed name", SHIPS.with(150, SHIPS[150].with(4, 83))],
  ["a missing ship", SHIPS.toSpliced(100, 1)],
])("for %s, most elements aren't read", (_, ships) => {
  const files = [EXPECTED, dumpOf(ships)] as const;
  const { differences } = finished(readAndCompare(new FieldKinds(layout), files, 64));
  expect(differences.expected.size).toBeLessThan(300);
});

test("skipping equal elements changes no finding", { tags: "deep" }, async () => {
  const index = fc.nat(SHIPS.length - 2);
  // These changes keep the keys unique, because duplicates aren't detected in skipped elements.
  const change = fc.oneof(
    index.map((i) => (ships) => ships.toSpliced(i, 1)),
    index.map((i) => (ships) => ships.toSpliced(i, 0, SHIPS[i].with(2, 1))),
    index.map((i) => (ships) => ships.toSpliced(i, 2, ...ships.slice(i, i + 2).reverse())),
    fc.tuple(index, fc.integer({ min: 2, max: 11 }), fc.nat(255)).map(
      ([i, at, byte]) =>
        (ships) =>
          ships.with(i, ships[i].with(at, byte)),
    ),
  );
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 2 }), (changes) => {
      const actual = dumpOf(changes.reduce((ships, apply) => apply(ships), SHIPS));
      expect(compared(actual, 64)).toEqual(compared(actual, 2 * EXPECTED.length));
    }),
    { numRuns: 60 },
  );
});

const VERSIONED = `
meta: {id: t, endian: le}
seq: [{id: version, type: u1, -assay-ignore: any}, {id: items, type: item, repeat: eos}]
types:
  item:
    seq:
      - {id: is_rare, type: b1}
      - {id: level, type: b4, valid: {max: 9}}
      - {id: old, type: u1, if: _root.version == 1 and is_rare}
      - {id: new, type: u1, if: _root.version != 1 and is_rare}
      - {id: hp, type: {switch-on: level, cases: {0: u1, 1: u2}}}`;

test.each([
  ["are skipped", 1, true, "items[201].hp"],
  ["are read if an earlier field gives their bytes another meaning", 2, false, "items[100].old"],
])("elements with conditions, switches and bit fields %s", (_, version, isSkipped, path) => {
  const items = Array.from({ length: 202 }, (_, i) => (i === 100 ? [0x80, 5, 5] : [0, 5]));
  const files = [
    Uint8Array.from([1, ...items.flat()]),
    Uint8Array.from([version, ...items.with(-1, [0, 6]).flat()]),
  ] as const;
  const kinds = new FieldKinds(readLayout("t.ksy", VERSIONED, () => null));
  const { difference, differences } = finished(readAndCompare(kinds, files, 16));
  expect(differences.expected.size < 300).toBe(isSkipped);
  expect(differences.expected.path(difference.expected)).toBe(path);
});
