import { describe, expect, test } from "vitest";
import { scenarioById } from "../../../../src/labs/define.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { findLab } from "../../../../src/labs/index.ts";
import { compareDroppedFiles } from "../../../../src/web/engine/compare_files.ts";
import type { Sides } from "../../../../src/web/engine/protocol.ts";
import { find, parseQuery, type SearchKind } from "../../../../src/web/model/bytes/byte_search.ts";
import { layOutColumns } from "../../../../src/web/model/bytes/columns.ts";
import { listMarkedDifferences } from "../../../../src/web/model/bytes/differences.ts";
import { fieldAt, fieldsOfDump } from "../../../../src/web/model/bytes/dump_fields.ts";

const lab = findLab("zab");
const dump = simulate(scenarioById(lab, "B"));
const [AT, EXTRA] = [900, 3];
/** The dump with three extra bytes at 900, and a wrong byte at 1500. */
const actual = Uint8Array.from([...dump.subarray(0, AT), 0xa7, 0xa8, 0xa9, ...dump.subarray(AT)]);
const WRONG = 1500;
actual[WRONG + EXTRA] = 0x77;
const fields = fieldsOfDump(lab.field_map, dump);
const columns = layOutColumns([
  { expected_offset: 0, actual_offset: 0, expected_size: AT, actual_size: AT },
  { expected_offset: AT, actual_offset: AT, expected_size: 0, actual_size: EXTRA },
  {
    expected_offset: AT,
    actual_offset: AT + EXTRA,
    expected_size: dump.length - AT,
    actual_size: dump.length - AT,
  },
]);
const sides: Sides = { expected: dump, actual, fields, columns };
const differences = listMarkedDifferences(sides);

function look(kind: SearchKind, text: string, cell: number, direction: 1 | -1 = 1) {
  const query = parseQuery(kind, text);
  return "error" in query ? query.error : find(sides, differences, query, cell, direction);
}

/** Repeats a search until it wraps around, and returns all hits. */
function all(kind: SearchKind, text: string, direction: 1 | -1 = 1): number[] {
  const cells: number[] = [];
  let cell = direction === 1 ? -1 : columns.size;
  for (;;) {
    const hit = look(kind, text, cell, direction);
    if (hit === null || typeof hit === "string" || cells.includes(hit.cell)) return cells;
    cells.push(hit.cell);
    cell = hit.cell;
  }
}

describe("a search", () => {
  test("finds all occurrences of some bytes, forwards and backwards", () => {
    const text = "zab-1";
    const offsets: number[] = [];
    for (let at = 0; at < dump.length; at++) {
      if (new TextDecoder().decode(dump.subarray(at, at + 5)) === text) offsets.push(at);
    }
    const cells = offsets.map((at) => (at < AT ? at : at + EXTRA));
    expect(cells.length).toBeGreaterThan(5);
    expect(all("text", text)).toEqual(cells);
    expect(all("hex", "7A 61 622d 0x31")).toEqual(cells);
    expect(all("text", text, -1)).toEqual(cells.toReversed());
  });

  test("finds bytes that only one of the dumps has", () => {
    expect(look("hex", "a7a8a9", -1)).toEqual({ cell: AT, side: "actual", offset: AT });
    const own = `${(dump[WRONG - 1] as number).toString(16).padStart(2, "0")}77`;
    expect(look("hex", own, -1)).toMatchObject({ side: "actual", offset: WRONG - 1 + EXTRA });
    expect(look("hex", "fefefefefefe", -1)).toBeNull();
  });

  test("finds a field by its value in either dump", () => {
    const field = fieldAt(fields, WRONG) as number;
    const hits = all("value", "20");
    expect(hits.length).toBeGreaterThan(1);
    expect(all("value", "20", -1)).toEqual(hits.toReversed());
    expect(all("value", "zab-19").length).toBeGreaterThan(0);
    expect(differences).toContainEqual(expect.objectContaining({ field }));
    expect(look("value", "987654321", -1)).toBeNull();
  });

  test.each([
    ["29", 29],
    ["0x1D", 29],
    ["901", 901 + EXTRA],
  ])("goes to the offset %s", (text, cell) => {
    expect(look("offset", text, -1)).toMatchObject({ cell, side: "expected" });
  });

  test("goes to an offset in the actual dump if only that has it, or when repeated", () => {
    const last = actual.length - 1;
    expect(look("offset", String(last), -1)).toEqual({ cell: last, side: "actual", offset: last });
    expect(look("offset", String(last + 1), -1)).toBeNull();
    expect(look("offset", "901", 901 + EXTRA)).toEqual({ cell: 901, side: "actual", offset: 901 });
    expect(look("offset", "29", 29)).toEqual({ cell: 29, side: "expected", offset: 29 });
  });

  test("finds an enum by its name, its number or both", () => {
    const leaders = all("value", "Leading");
    expect(leaders).toHaveLength(1);
    expect([all("value", "leading"), all("value", "Leading (2)")]).toEqual([leaders, leaders]);
    expect(all("value", "2")).toContain(leaders[0]);
    expect(all("value", "Lead")).toEqual([]);
  });

  test.each([
    ["hex", "abc", "expected two hex digits for each byte, such as 05 00"],
    ["hex", "", "expected two hex digits for each byte, such as 05 00"],
    ["text", "", "expected text"],
    ["value", " ", "expected a field's value, such as 42"],
    ["offset", "-1", "expected an offset, such as 29 or 0x1d"],
    ["offset", "99999", null],
  ] as const)("for the %s %j gives %j", (kind, text, expected) => {
    expect(look(kind, text, -1)).toBe(expected);
  });
});

const LAYOUT = `meta: { id: t, bit-endian: le }
seq:
  - { id: mood, type: u1, enum: mood }
  - { id: low, type: b4 }
  - { id: high, type: b4 }
  - { id: count, type: u1 }
  - { id: items, type: u1, repeat: expr, repeat-expr: count }
  - { id: end, type: u1 }
enums: { mood: { 0: calm, 1: angry, 2: sad } }`;

test.each([
  ["calm", { side: "expected", offset: 0 }],
  ["angry", { side: "actual", offset: 0 }],
  ["sad", null],
  ["7", { side: "expected", offset: 1 }],
  ["9", { side: "actual", offset: 1 }],
  ["77", { side: "actual", offset: 4 }],
  ["99", { side: "expected", offset: 5 }],
])("with a layout, the value %s is found at %j", async (value, hit) => {
  const files = [
    { name: "a", bytes: Uint8Array.of(0, 0x57, 2, 10, 20, 99) },
    { name: "b", bytes: Uint8Array.of(1, 0x97, 3, 10, 77, 20, 99) },
  ] as const;
  const compared = await compareDroppedFiles({ files, layouts: [{ name: "t.ksy", text: LAYOUT }] });
  const shown = structuredClone(compared.sides) as Sides;
  const found = find(shown, listMarkedDifferences(shown), { kind: "value", value }, -1, 1);
  expect(found && { side: found.side, offset: found.offset }).toEqual(hit);
});
