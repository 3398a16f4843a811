import * as fc from "fast-check";
import { expect, test } from "vitest";
import { finished } from "../../src/base/work.ts";
import { alignDumps } from "../../src/dumps/align/align.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { compareDroppedFiles } from "../../src/web/engine/compare_files.ts";
import type { Sides } from "../../src/web/engine/protocol.ts";
import { sidesOf } from "../../src/web/engine/sides.ts";
import { fieldCount, formatFieldPath } from "../../src/web/model/bytes/dump_fields.ts";
import { describeFieldValue } from "../../src/web/model/bytes/field_values.ts";
import { savedDumps } from "../../src/web/model/saved_dumps.ts";
import { testRows } from "../support/deep.ts";
import { dumpOf, type Part, partsOf } from "../support/dump_parts.ts";

const tableOf = (sides: Sides) => savedDumps([], sides).fields.map((row) => Object.values(row));

/** The values of the first dump by their paths. */
function valuesOf(sides: Sides): Map<string, string> {
  const all = Array.from({ length: fieldCount(sides.fields) }, (_, field) => field);
  return new Map(
    all.map((i) => [formatFieldPath(sides.fields, i), describeFieldValue(sides, "expected", i)]),
  );
}

/**
 * Checks the values shown for the second dump, both changed and unchanged, against `alone`: that
 * dump parsed on its own.
 */
function expectOwnValues(sides: Sides, alone: Sides): void {
  const [own, same] = [valuesOf(alone), valuesOf(sides)];
  for (const [path = "", right, actual = ""] of tableOf(sides)) {
    const [, value, place = path] = /^(.*?)(?: \(at (.*)\))?$/s.exec(actual) ?? [];
    if (actual !== "missing") {
      expect(value, place).toBe(own.get(place));
      own.delete(place);
    }
    if (right !== "(no such value)") same.delete(path);
  }
  // Indexes shift after a missing or extra element, and empty strings have no bytes to mark.
  const rest = (values: Map<string, string>) =>
    [...values].flatMap(([path, value]) =>
      value === '""' ? [] : `${path.replace(/\d+\]/g, "]")} ${value}`,
    );
  expect(rest(same)).toEqual(rest(own));
}

function sidesInLab({ field_map }: Lab, expected: Uint8Array, actual: Uint8Array | null): Sides {
  const alignment = actual && finished(alignDumps(field_map, expected, actual));
  return structuredClone(sidesOf(field_map, expected, actual, alignment)) as Sides;
}

/** Changes one list or value, and keeps the dump well-formed. */
function change(root: Part[], [what = 0, where = 0, from = 0, to = 0]: number[]): void {
  const all = (parts: Part[]): Part[] =>
    parts.flatMap((part) => [part, ...(part.elements ?? []).flatMap(all)]);
  const isOfList = what % 6 < 4;
  const fitting = all(root).filter((part) =>
    isOfList ? part.elements?.length : part.isFree && part.isText === (what % 6 === 4),
  );
  const part = fitting[where % fitting.length];
  if (part === undefined) return;
  const list = part.elements ?? [];
  const [i, j] = [from % list.length, to % list.length];
  if (what % 6 === 0) list.splice(i, 1);
  else if (what % 6 === 1) list.splice(j, 0, structuredClone(list[i] ?? []));
  else if (what % 6 === 2) list.splice(j, 0, ...list.splice(i, 1));
  else if (what % 6 === 3) list.reverse();
  else if (part.isText) part.bytes = [...part.bytes, 48, 49].slice(from % 2, to % 9);
  else part.bytes[0] = from % 2;
}

const CHANGES = fc.array(fc.array(fc.noBias(fc.nat(9999)), { minLength: 4, maxLength: 4 }), {
  minLength: 1,
  maxLength: 3,
});

testRows(1, LABS)("a well-formed dump of $id is shown with its own values", async (lab) => {
  const dumps = lab.scenarios.map(({ id }) => simulate(scenarioById(lab, id)));
  const right = dumps.filter(({ length }) => length > 400).sort((a, b) => a.length - b.length)[0];
  if (right === undefined) throw new Error("no scenario has lists");
  await fc.assert(
    fc.property(CHANGES, (changes) => {
      const parts = partsOf(lab, right);
      for (const draws of changes) change(parts, draws);
      const wrong = dumpOf(parts);
      expectOwnValues(sidesInLab(lab, right, wrong), sidesInLab(lab, wrong, null));
    }),
    { seed: 1, numRuns: 30 },
  );
});

test("entries in another order are compared by their index", () => {
  const lab = findLab("kv");
  const right = simulate(scenarioById(lab, "A"));
  const parts = partsOf(lab, right);
  const entries = parts.at(-1)?.elements ?? [];
  entries.unshift(...entries.splice(2, 1));
  expect(tableOf(sidesInLab(lab, right, dumpOf(parts))).slice(0, 2)).toEqual([
    ["entries[0].key_len", "2", "3"],
    ["entries[0].key", '"k0"', '"k14"'],
  ]);
});

const WAL = `meta: { id: wal, endian: le, encoding: UTF-8 }
seq:
  - { id: count, type: u1 }
  - { id: recs, type: rec, repeat: expr, repeat-expr: count KEY }
  - { id: crc, type: u1 }
types:
  rec:
    seq:
      - { id: term, type: u1 }
      - { id: len, type: u1 }
      - { id: cmd, type: str, size: len }
      - { id: role, type: u1, enum: role }
enums: { role: { 0: follower, 1: leader } }`;

type Rec = readonly [term: number, cmd: string, role?: number];

async function sidesOfLogs(expected: Rec[], actual: Rec[] | null, layout = WAL.replace("KEY", "")) {
  const file = (recs: Rec[]) => {
    const all = recs.flatMap(([term, cmd, role]) => [term, cmd.length, ...Buffer.from(cmd), role]);
    return { name: "wal", bytes: Uint8Array.from([recs.length, ...all, 9], (byte) => byte ?? 0) };
  };
  const layouts = [{ name: "wal.ksy", text: layout }];
  const compared = await compareDroppedFiles({
    files: [file(expected), actual && file(actual)],
    layouts,
  });
  expect(compared.layout_error).toBeUndefined();
  return structuredClone(compared.sides) as Sides;
}

const [A, B, C]: [Rec, Rec, Rec] = [
  [1, "set a=1"],
  [2, "set b=22"],
  [3, "del a"],
];

test.each<[string, Rec[], string[][]]>([
  [
    "a longer text",
    [A, [2, "set b=220"], C],
    [
      ["recs[1].len", "8", "9"],
      ["recs[1].cmd", '"set b=22"', '"set b=220"'],
    ],
  ],
  [
    "an empty text",
    [A, [2, ""], C],
    [
      ["recs[1].len", "8", "0"],
      ["recs[1].cmd", '"set b=22"', '""'],
    ],
  ],
  [
    "an element more, and a wrong value after it",
    [[7, "x", 1], A, B, [4, "del a"]],
    [
      ["count", "3", "4"],
      ["recs[0].term", "(no such value)", "7"],
      ["recs[0].len", "(no such value)", "1"],
      ["recs[0].cmd", "(no such value)", '"x"'],
      ["recs[0].role", "(no such value)", "leader (1)"],
      ["recs[2].term", "3", "4 (at recs[3].term)"],
    ],
  ],
])("a file is read by its own lengths: %s", async (_, recs, table) => {
  expect(tableOf(await sidesOfLogs([A, B, C], recs))).toEqual(table);
});

test("a value is never named by the key of another element", async () => {
  const sides = await sidesOfLogs(
    [A, B],
    [B, [1, "set a=7"]],
    WAL.replace("KEY", ", -assay-key: term"),
  );
  expect(tableOf(sides)[0]).toEqual(["recs[0].term", "1", "2"]);
});

test("a well-formed file of a user's layout is shown with its own values", {
  tags: "deep",
}, async () => {
  const rec = fc.tuple(fc.nat(3), fc.stringMatching(/^[ab]{0,4}$/), fc.nat(1));
  const places = fc.array(fc.nat(5), { maxLength: 6 });
  await fc.assert(
    fc.property(
      fc.array(rec, { minLength: 6, maxLength: 6 }),
      places,
      places,
      async (all, i, j) => {
        const [expected, actual] = [i, j].map((some) => some.map((at) => all[at])) as [
          Rec[],
          Rec[],
        ];
        expectOwnValues(await sidesOfLogs(expected, actual), await sidesOfLogs(actual, null));
      },
    ),
    { seed: 1, numRuns: 60 },
  );
});
