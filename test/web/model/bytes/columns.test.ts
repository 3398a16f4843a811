import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  actualBytesBeside,
  cellOf,
  columnsByOffset,
  layOutColumns,
  type Segment,
  sliceCells,
} from "../../../../src/web/model/bytes/columns.ts";

/** Consecutive segments of two dumps. */
const segments: fc.Arbitrary<Segment[]> = fc
  .array(
    fc.oneof(
      fc.nat(9).map((size) => [size, size] as const),
      fc.nat(9).map((size) => [size, 0] as const),
      fc.nat(9).map((size) => [0, size] as const),
    ),
    { maxLength: 12 },
  )
  .map((sizes) => {
    let [expected_offset, actual_offset] = [0, 0];
    return sizes.map(([expected_size, actual_size]) => {
      const segment = { expected_offset, actual_offset, expected_size, actual_size };
      expected_offset += expected_size;
      actual_offset += actual_size;
      return segment;
    });
  });

describe("columns", () => {
  test("hold every byte of both dumps once and in order, and never a gap on both sides", async () => {
    await fc.assert(
      fc.property(segments, (given) => {
        const columns = layOutColumns(given);
        const cells = sliceCells(columns, 0, columns.size);
        expect(cells).toHaveLength(columns.size);
        const sum = (of: (segment: Segment) => number) =>
          given.reduce((all, segment) => all + of(segment), 0);
        const counted = (size: number) => Array.from({ length: size }, (_, i) => i);
        const offsets = (side: "expected" | "actual") =>
          cells.flatMap(({ [side]: at }) => (at === null ? [] : [at]));
        expect(offsets("expected")).toEqual(counted(sum(({ expected_size }) => expected_size)));
        expect(offsets("actual")).toEqual(counted(sum(({ actual_size }) => actual_size)));
        expect(cells.some(({ expected, actual }) => expected === null && actual === null)).toBe(
          false,
        );
      }),
    );
  });

  test("are found by an offset in either dump", async () => {
    await fc.assert(
      fc.property(segments, (given) => {
        const columns = layOutColumns(given);
        for (const [cell, { expected, actual }] of sliceCells(columns, 0, columns.size).entries()) {
          if (expected !== null) expect(cellOf(columns, "expected", expected)).toBe(cell);
          if (actual !== null) expect(cellOf(columns, "actual", actual)).toBe(cell);
        }
      }),
    );
  });

  test("are the same in any window as in the whole", async () => {
    await fc.assert(
      fc.property(segments, fc.nat(60), fc.nat(20), (given, from, size) => {
        const columns = layOutColumns(given);
        const all = sliceCells(columns, 0, columns.size);
        expect(sliceCells(columns, from, from + size)).toEqual(all.slice(from, from + size));
      }),
    );
  });

  test.each([
    ["equal sizes", 3, 3, ["0 0", "1 1", "2 2"]],
    ["a shorter dump", 3, 1, ["0 0", "1 -", "2 -"]],
    ["a longer dump", 1, 3, ["0 0", "- 1", "- 2"]],
    ["no dump at all", 2, 0, ["0 -", "1 -"]],
  ])("by offset: %s", (_, expectedSize, actualSize, shown) => {
    const columns = columnsByOffset(expectedSize, actualSize);
    const cells = sliceCells(columns, 0, columns.size);
    expect(cells.map(({ expected, actual }) => `${expected ?? "-"} ${actual ?? "-"}`)).toEqual(
      shown,
    );
  });

  test("give the actual bytes aligned with a field, skipping gaps", () => {
    const actual = Uint8Array.of(10, 11, 14, 15);
    const columns = layOutColumns([
      { expected_offset: 0, actual_offset: 0, expected_size: 2, actual_size: 2 },
      { expected_offset: 2, actual_offset: 2, expected_size: 2, actual_size: 0 },
      { expected_offset: 4, actual_offset: 2, expected_size: 2, actual_size: 2 },
    ]);
    expect([...actualBytesBeside(columns, actual, 1, 5)]).toEqual([11, 14]);
    expect([...actualBytesBeside(columns, actual, 2, 4)]).toEqual([]);
  });
});
