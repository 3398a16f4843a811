import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { describeLayoutDifference } from "../../../../src/files/report/cause_messages.ts";

const LAYOUT = `
meta: {id: t, endian: le, encoding: UTF-8}
seq:
  - {id: num_docks, type: u1}
  - {id: docks, type: dock, repeat: expr, repeat-expr: num_docks}
types:
  dock:
    seq:
      - {id: num_ships, type: u1}
      - {id: ships, type: ship, repeat: expr, repeat-expr: num_ships, -assay-key: name}
  ship:
    seq:
      - {id: seen, type: u1, -assay-ignore: the clock}
      - {id: name, type: strz}
      - {id: hp, type: u1}
      - {id: crew, type: u1, if: hp > 100}
`;
const layout = readLayout("t.ksy", LAYOUT, () => null);

let clock = 0;

/** `a7 b200+3` is a dock with two ships, the second with a crew of 3. */
function dumpOf(...docks: readonly string[]): Uint8Array {
  const ships = (dock: string) => [
    ...dock.matchAll(/([a-zA-Z\u{10000}\uff5e]+)(\d+)(?:\+(\d))?/gu),
  ];
  return Uint8Array.from([
    docks.length,
    ...docks.flatMap((dock) => [
      ships(dock).length,
      ...ships(dock).flatMap(([, name, hp, crew]) => [
        ...[++clock % 256, ...new TextEncoder().encode(name), 0, Number(hp)],
        ...(crew === undefined ? [] : [Number(crew)]),
      ]),
    ]),
  ]);
}

async function describeKeyed(expected: Uint8Array, actual: Uint8Array): Promise<string[]> {
  const { keyed } =
    (await compareFiles([expected, actual], layout, { ignoredPaths: [], spans: [] })).layout ?? {};
  return [
    ...(keyed?.reordered.map((list) => `${list} are in another order`) ?? []),
    ...(keyed?.differences.map(describeLayoutDifference) ?? []),
  ];
}

test.each([
  [["a7 b8 c9"], ["a7 c9"], ["docks[0].ships[name=b] is missing"]],
  [["a7 c9"], ["a7 b8 c9"], ["docks[0].ships[name=b] is there, but not expected"]],
  [
    ["a7", "a7 b8 c9"],
    ["a7", "b8 c5"],
    ["docks[1].ships[name=a] is missing", "docks[1].ships[name=c].hp is 5, expected 9"],
  ],
  [["a7 b200+3"], ["a7 b200+4"], ["docks[0].ships[name=b].crew is 4, expected 3"]],
  [
    ["a7 b200+3"],
    ["a7 b9"],
    ["docks[0].ships[name=b].hp is 9, expected 200", "docks[0].ships[name=b].crew is missing"],
  ],
  [
    ["a7 b8 c9"],
    ["b8 a7 c5"],
    ["ships are in another order", "docks[0].ships[name=c].hp is 5, expected 9"],
  ],
  [
    ["a7 b8"],
    ["a7", "b8"],
    ["docks[0].ships[name=b] is missing", "docks[1].ships[name=b] is there, but not expected"],
  ],
  [["b7 a8 c9"], ["b7 a8 c5"], ["docks[0].ships[name=c].hp is 5, expected 9"]],
  // With duplicate keys, no differences are reported by key.
  [["a7 a8 c9"], ["b8 a7 c5"], []],
])("elements of %j and %j are paired by key", async (expected, actual, words) => {
  expect(await describeKeyed(dumpOf(...expected), dumpOf(...actual))).toEqual(words);
});

test.each([
  ["B2 aa1 c3 d4", "aa1 B2 c3 d4", "UTF-8", "without case"],
  ["aa1 B2 c3 d4", "B2 aa1 c3 d4", "without case", "UTF-8"],
  ["aa1 b2 c3 d4", "b2 c3 d4 aa1", "UTF-8", "length"],
  ["a1 \uff5e2 \u{10000}3", "a1 \u{10000}3 \uff5e2", "UTF-8", "UTF-16"],
])("%s and %s are sorted differently", async (expected, actual, right, wrong) => {
  const dumps = [dumpOf(expected), dumpOf(actual)] as const;
  const { cause } =
    (await compareFiles(dumps, layout, { ignoredPaths: [], spans: [] })).layout ?? {};
  expect(cause).toMatchObject({ kind: "element-order", expected: right, actual: wrong });
});

const FLAT = `
meta: {id: t, endian: le, encoding: UTF-8}
seq:
  - {id: num_ships, type: u1}
  - {id: ships, type: ship, repeat: expr, repeat-expr: num_ships, -assay-key: id}
  - {id: tail, type: u2}
types:
  ship: {seq: [{id: hp, type: u1}, {id: id, type: u1}, {id: name, type: strz}]}
`;

test("exactly the missing, new and changed ships are found", { tags: "deep" }, async () => {
  const flat = readLayout("t.ksy", FLAT, () => null);
  // Use few different values, so that neighbours are similar.
  const fleet = fc.dictionary(fc.integer({ min: 1, max: 30 }).map(String), fc.nat(2), {
    maxKeys: 9,
  });
  const written = (ships: Record<string, number>) =>
    Uint8Array.from([
      Object.keys(ships).length,
      ...Object.entries(ships).flatMap(([id, hp]) => [
        hp,
        Number(id),
        ...(hp === 2 ? [97] : []),
        0,
      ]),
      ...[1, 0],
    ]);
  await fc.assert(
    fc.property(fleet, fleet, fc.boolean(), async (expected, other, isAlike) => {
      const actual = isAlike ? { ...expected, ...other } : other;
      const ids = new Set([...Object.keys(expected), ...Object.keys(actual)]);
      const wrong = [...ids].filter((id) => expected[id] !== actual[id]);
      const dumps = [written(expected), written(actual)] as const;
      const { cause, keyed } =
        (await compareFiles(dumps, flat, { ignoredPaths: [], spans: [] })).layout ?? {};
      if (cause !== null) return;
      const reportedIds = new Set(keyed?.differences.map(({ path }) => /=(\d+)/.exec(path)?.[1]));
      expect([...reportedIds].sort()).toEqual(wrong.sort());
      expect(keyed?.total ?? 0).toBe(wrong.length);
    }),
    { numRuns: 200 },
  );
});

test("ignored fields of an element aren't reported, and long ones are shortened", async () => {
  const long = readLayout(
    "t.ksy",
    `
seq: [{id: ships, type: ship, repeat: eos, -assay-key: id}]
types:
  ship: {seq: [{id: id, type: u1}, {id: seen, type: strz, encoding: UTF-8, -assay-ignore: a clock}, {id: map, size: 90}]}
`,
    () => null,
  );
  const ship = (id: number, seen: string, last: number) => [
    ...[id, ...new TextEncoder().encode(seen), 0],
    ...new Array(87).fill(id),
    ...[last, 5, 6],
  ];
  const expected = Uint8Array.from([
    ...ship(1, "noon", 7),
    ...ship(2, "one", 7),
    ...ship(3, "", 7),
  ]);
  const actual = Uint8Array.from([
    ...ship(1, "night", 7),
    ...ship(2, "two", 8),
    ...ship(3, "six", 7),
  ]);
  const { keyed } =
    (await compareFiles([expected, actual], long, { ignoredPaths: [], spans: [] })).layout ?? {};
  expect(keyed?.total).toBe(1);
  expect(keyed?.differences.map(describeLayoutDifference)).toEqual([
    "ships[id=2].map is …080506, expected …070506",
  ]);
});

test("a key may be a structure, even if its caption leaves out a field", async () => {
  const text = `
seq: [{id: ships, type: ship, repeat: eos, -assay-key: id}]
types:
  ship: {seq: [{id: id, type: handle}, {id: hp, type: u1}]}
  handle:
    -webide-representation: "{slot}"
    seq: [{id: slot, type: u1}, {id: age, type: u1}]
`;
  const files = [Uint8Array.of(7, 1, 50, 7, 2, 60), Uint8Array.of(7, 2, 61)] as const;
  const stored = readLayout("t.ksy", text, () => null);
  const { keyed } =
    (await compareFiles(files, stored, { ignoredPaths: [], spans: [] })).layout ?? {};
  expect(keyed?.differences).toMatchObject([
    { what: "missing", path: "ships[id=7,1]" },
    { what: "different", path: "ships[id=7,2].hp", expected: "60", actual: "61" },
  ]);
});
