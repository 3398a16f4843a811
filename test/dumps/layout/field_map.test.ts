import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { encode } from "../../../src/dumps/layout/encode.ts";
import { FieldMap } from "../../../src/dumps/layout/field_map.ts";
import {
  enum8,
  group,
  type Layout,
  magic,
  repeat,
  repeatNodes,
  text,
  u32le,
  u64le,
} from "../../../src/dumps/layout/layout.ts";
import { fieldsOf } from "../../support/fields.ts";
import { kvScenario, zabWithFaults } from "../../support/random.ts";
import { runToEnd } from "../../support/scenarios.ts";

interface Cell {
  readonly id: number;
  readonly words: readonly string[];
}

interface Table {
  readonly big: number;
  readonly cells: readonly Cell[];
}

/** A layout with nesting, empty repeats and empty strings. */
const layout: Layout<Table> = [
  magic("MAGIC"),
  u64le("big", ({ big }: Table) => big),
  u32le("cell_count", ({ cells }) => cells.length),
  repeatNodes(
    "cells",
    "cell_count",
    ({ cells }: Table) => cells,
    group<Cell>(
      "head",
      u32le("id", ({ id }) => id),
      enum8("parity", ["Even", "Odd"], ({ id }) => id % 2),
    ),
    u32le("word_count", ({ words }) => words.length),
    repeat(
      "words",
      "word_count",
      ({ words }: Cell) => words,
      u32le("len", (word: string) => word.length),
      text("word", "len", (word: string) => word),
    ),
  ),
];
const map = new FieldMap(layout);

const word = fc.string({ unit: fc.constantFrom("a", "b", "\\", "\n"), maxLength: 5 });
const table: fc.Arbitrary<Table> = fc.record({
  big: fc.maxSafeNat(),
  cells: fc.array(fc.record({ id: fc.nat(0xffff_ffff), words: fc.array(word, { maxLength: 4 }) }), {
    maxLength: 5,
  }),
});

/** A naive reference: the fields of the same layout, written out one by one. */
function expectedFields({ big, cells }: Table): [path: string, value: unknown, size: number][] {
  return [
    ["magic", "MAGIC", 5],
    ["big", String(big), 8],
    ["cell_count", cells.length, 4],
    ...cells.flatMap(({ id, words }, i): [string, unknown, number][] => [
      [`cells[${i}].head.id`, id, 4],
      [`cells[${i}].head.parity`, id % 2 === 0 ? "Even (0)" : "Odd (1)", 1],
      [`cells[${i}].word_count`, words.length, 4],
      ...words.flatMap((w, j): [string, unknown, number][] => [
        [`cells[${i}].words[${j}].len`, w.length, 4],
        [
          `cells[${i}].words[${j}].word`,
          w.replaceAll("\\", "\\x5c").replaceAll("\n", "\\x0a"),
          w.length,
        ],
      ]),
    ]),
  ];
}

describe("a field map", () => {
  test("gives the paths, values and sizes that were encoded, without gaps", async () => {
    await fc.assert(
      fc.property(table, (value) => {
        const dump = encode(layout, value);
        const fields = fieldsOf(map, dump);
        expect(fields.map(([, bytes, path, decoded]) => [path, decoded, bytes.length / 2])).toEqual(
          expectedFields(value),
        );
        let end = 0;
        for (const [offset, bytes] of fields) {
          expect(offset).toBe(end);
          end += bytes.length / 2;
        }
        expect(end).toBe(dump.length);
      }),
      { numRuns: 500 },
    );
  });

  test("finds the field of any byte", async () => {
    await fc.assert(
      fc.property(table, fc.nat(), (value, any) => {
        const dump = encode(layout, value);
        const offset = any % dump.length;
        const cursor = map.cursor(dump);
        cursor.seek(offset);
        expect(cursor.offset).toBeLessThanOrEqual(offset);
        expect(cursor.offset + cursor.size).toBeGreaterThan(offset);
      }),
    );
  });

  test("gives each field the index of its node, or null outside the nodes", () => {
    const dump = encode(layout, {
      big: 0,
      cells: [
        { id: 7, words: [] },
        { id: 8, words: ["a"] },
      ],
    });
    const cursor = map.cursor(dump);
    const nodes: (number | null)[] = [];
    while (cursor.next()) nodes.push(cursor.node());
    expect(nodes).toEqual([null, null, null, 0, 0, 0, 1, 1, 1, 1, 1]);
  });
});

describe("a cursor throws an error", () => {
  const dump = encode(layout, { big: 1, cells: [{ id: 1, words: ["ab"] }] });

  test.each([
    ["too short", dump.subarray(0, dump.length - 1), /overruns the dump/],
    ["too long", Uint8Array.from([...dump, 0]), /but its fields end at/],
  ])("for a dump that is %s", (_, damaged, message) => {
    expect(() => fieldsOf(map, damaged)).toThrow(message);
  });

  test("for an offset beyond the end", () => {
    expect(() => map.cursor(dump).seek(dump.length)).toThrow(/beyond the dump/);
  });
});

test.each([
  ["zab", zabWithFaults, 50],
  ["kv", kvScenario, 200],
] as const)("covers every dump of %s without gaps", async (_, scenarios, numRuns) => {
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      const dump = runToEnd(scenario).dump();
      let end = 0;
      for (const [offset, bytes] of fieldsOf(scenario.lab.field_map, dump)) {
        expect(offset).toBe(end);
        end += bytes.length / 2;
      }
      expect(end).toBe(dump.length);
    }),
    { numRuns },
  );
});
