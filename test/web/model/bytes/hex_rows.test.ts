import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  type HexRows,
  hexLineAt,
  lineOf,
  rowsAround,
} from "../../../../src/web/model/bytes/hex_rows.ts";

/** Every line as text: the number of a row, or "…" with the number of hidden rows. */
function linesOf(rows: HexRows): string[] {
  return Array.from({ length: rows.lines }, (_, at) => {
    const line = hexLineAt(rows, at);
    return "row" in line ? String(line.row) : `…${line.hidden}`;
  });
}

describe("the rows of a hex pane", () => {
  test.each([
    ["nothing differs", [], 9, ["…9"]],
    ["one place", [[160, 161]], 40, ["…8", "8", "9", "10", "11", "12", "…27"]],
    [
      "two near each other",
      [
        [160, 170],
        [200, 201],
      ],
      16,
      ["…8", ..."89".split(""), "10", "11", "12", "13", "14", "15"],
    ],
    [
      "at the start and the end",
      [
        [0, 1],
        [639, 640],
      ],
      40,
      ["0", "1", "2", "…34", "37", "38", "39"],
    ],
    [
      "a single row between",
      [
        [0, 1],
        [97, 98],
      ],
      9,
      ["0", "1", "2", "3", "4", "5", "6", "7", "8"],
    ],
    ["no bytes", [], 0, []],
  ] as const)("are shown around differences: %s", (_, places, rows, lines) => {
    const given = places.map(([from, until]) => ({ from, until }));
    expect(linesOf(rowsAround(given, rows, 16))).toEqual(lines);
  });

  test("are each shown once or hidden, and never hidden if they differ", async () => {
    const cells = fc.uniqueArray(fc.nat(999), { maxLength: 12 });
    await fc.assert(
      fc.property(cells, fc.nat(999), (froms, selected) => {
        const places = froms.sort((a, b) => a - b).map((from) => ({ from, until: from + 1 }));
        const selection = { from: selected, until: selected + 1 };
        const rows = rowsAround(
          [...places, selection].sort((a, b) => a.from - b.from),
          125,
          8,
        );
        let row = 0;
        for (let at = 0; at < rows.lines; at++) {
          expect(lineOf(rows, row)).toBe(at);
          const line = hexLineAt(rows, at);
          if ("row" in line) expect(line.row).toBe(row);
          row += "row" in line ? 1 : line.hidden;
        }
        expect(row).toBe(125);
        for (const { from } of [...places, selection]) {
          expect(hexLineAt(rows, lineOf(rows, Math.floor(from / 8)))).toEqual({
            row: Math.floor(from / 8),
          });
        }
      }),
    );
  });

  test("are all shown if one range covers them", () => {
    expect(linesOf(rowsAround([{ from: 0, until: 20 }], 3, 8))).toEqual(["0", "1", "2"]);
  });
});
