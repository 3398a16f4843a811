import { expect, test } from "vitest";
import { encode } from "../../../src/dumps/layout/encode.ts";
import {
  f64le,
  group,
  i64be,
  type Layout,
  magic,
  repeat,
  text,
  u8,
  u32le,
  u64le,
  utf8,
} from "../../../src/dumps/layout/layout.ts";
import { readDumpObject } from "../../../src/dumps/layout/read_dump.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { ring } from "../../support/ring/index.ts";

interface Part {
  readonly marks: readonly number[];
}

const layout: Layout<readonly Part[]> = [
  magic("X1"),
  group<readonly Part[]>(
    "header",
    u64le("large", () => ({ hi: 0xffff_ffff, lo: 0xffff_fffe })),
    i64be("low", () => -2),
    f64le("ratio", () => -0.5),
  ),
  u8("count", (parts) => parts.length),
  repeat<readonly Part[], Part>(
    "parts",
    "count",
    (parts) => parts,
    u8("mark_count", ({ marks }) => marks.length),
    repeat(
      "marks",
      "mark_count",
      ({ marks }) => marks,
      u32le("at", (mark: number) => mark),
    ),
    text("name", 3, () => "a\u0080\\"),
    utf8("place", 2, () => "\u00e9"),
  ),
];

test("reads a dump into nested values, with exact 64-bit integers and one character per byte", () => {
  const dump = encode(layout, [{ marks: [] }, { marks: [1, 0xffff_ffff] }]);
  const rest = { name: "a\u0080\\", place: "\u00e9" };
  expect(readDumpObject(layout, dump)).toEqual({
    magic: "X1",
    header: { large: 0xffff_ffff_ffff_fffen, low: -2n, ratio: -0.5 },
    count: 2,
    parts: [
      { mark_count: 0, marks: [], ...rest },
      {
        mark_count: 2,
        marks: [{ at: 1 }, { at: 0xffff_ffff }],
        ...rest,
      },
    ],
  });
});

test("reads an empty repeat as an empty list", () => {
  const dump = encode(layout, []);
  expect(readDumpObject(layout, dump)).toMatchObject({ count: 0, parts: [] });
});

test("reads a dump with every kind of field", () => {
  const [scenario] = listedScenarios(ring);
  if (scenario === undefined) throw new Error("no scenario");
  const value = readDumpObject(ring.layout, simulate(instantiateScenario(ring, scenario)));
  const { station_count, stations } = value as unknown as {
    readonly station_count: number;
    readonly stations: readonly { readonly name: string }[];
  };
  expect(stations).toHaveLength(station_count);
  expect(stations[1]).toMatchObject({ name: "Köln-1", seal: { id: 1 } });
});

test.each([
  ["one byte too few", (dump: Uint8Array) => dump.subarray(0, -1)],
  ["one byte too many", (dump: Uint8Array) => Uint8Array.of(...dump, 0)],
  ["a count that is too high", (dump: Uint8Array) => dump.with(26, 9)],
  ["no bytes at all", () => new Uint8Array()],
])("doesn't read a dump with %s", (_, damage) => {
  const dump = encode(layout, [{ marks: [] }]);
  expect(readDumpObject(layout, damage(dump))).toBeNull();
});
