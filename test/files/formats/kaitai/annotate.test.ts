import { expect, test } from "vitest";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import {
  annotateAsJson,
  annotateAsText,
  listNamesAndValues,
} from "../../../../src/files/formats/kaitai/naming/annotate_dump.ts";
import type { DumpParseResult } from "../../../../src/files/formats/kaitai/walk/list_fields.ts";
import { testRows } from "../../../support/deep.ts";

type Rendering = typeof annotateAsText;

function written(render: Rendering, layout: string, dump: string) {
  const bytes = Uint8Array.from(dump.match(/[0-9a-f]{2}/g) ?? [], (pair) => Number(`0x${pair}`));
  const parseResult: DumpParseResult = { parseError: null, end: 0, violations: [] };
  const text = [
    ...render(
      readLayout("t.ksy", layout, () => null),
      bytes,
      parseResult,
    ),
  ].join("");
  return { text, parseResult };
}

const ORDER = `
meta: {id: order, endian: le}
seq:
  - {id: n, type: varint}
  - {id: at, type: moment}
  - {id: place, type: place}
types:
  varint:
    -webide-representation: "{value:dec}"
    seq: [{id: groups, type: group, repeat: until, repeat-until: not _.has_next}]
    types: {group: {seq: [{id: has_next, type: b1}, {id: bits, type: b7}]}}
    instances: {value: {value: "groups[0].bits + (groups.size > 1 ? groups[1].bits * 128 : 0)"}}
  moment: {-webide-representation: "{hour}:{minute}", seq: [{id: hour, type: u1}, {id: minute, type: u1}]}
  place: {-webide-representation: "{x}", seq: [{id: x, type: u1}, {id: y, type: u1}]}
`;

test("a structure that stands for one value is shown as that value", () => {
  expect(written(annotateAsText, ORDER, "ac02 0c1e 0304").text).toBe(
    `0x00  ac 02                    n = 300
0x02  0c 1e                    at = "12:30"
0x04  03                       place.x = 3
0x05  04                       place.y = 4
`,
  );
  const { fields } = JSON.parse(written(annotateAsJson, ORDER, "ac02 0c1e 0304").text);
  expect(fields[3]).toMatchObject({ offset: 1, field: "n.groups[1].bits", type: "b7", value: 2 });
});

const TABLE = `
meta: {id: table, endian: le}
seq: [{id: at, type: u1}, {id: n, type: u1}]
instances:
  rows: {pos: at, type: row, repeat: expr, repeat-expr: n}
  first: {pos: at, size: 2}
  far: {pos: 100, type: u1}
types:
  row:
    seq: [{id: name_at, type: u1}, {id: up, type: u1}]
    instances:
      name: {pos: name_at, type: strz, encoding: ASCII}
      above: {pos: up, type: row, if: up > 0}
`;

test("instances that have a position are listed once, after the other fields", () => {
  const { text, parseResult } = written(annotateAsText, TABLE, "04 02 ffff 0800 0804 616200");
  expect(text).toBe(
    `0x00  04                       at = 4
0x01  02                       n = 2
0x04  08                       rows[0].name_at = 8
0x05  00                       rows[0].up = 0
0x06  08                       rows[1].name_at = 8
0x07  04                       rows[1].up = 4
0x08  61 62 00                 rows[0].name = "ab"
0x02  ff ff                    @0x02
`,
  );
  expect(parseResult).toMatchObject({ parseError: null, violations: [] });
  expect(parseResult.unreadable).toEqual([
    "far at byte 100 needs 1 byte, but 0 are left in the dump (t.ksy:7)",
  ]);
});

test("names and values stay the same if something before them grows", () => {
  const layout = `
meta: {id: t, encoding: UTF-8}
seq: [{id: name, type: strz}, {id: hp, type: u1}, {id: ram, size: 40}, {id: n, type: u1}]`;
  const ram = `${"00".repeat(32)}${"11".repeat(8)}`;
  const lines = (dump: string) => written(listNamesAndValues, layout, dump).text.split("\n");
  const before = lines(`6100 05 ${ram} 07`);
  expect(before).toEqual([
    'name = "a"',
    "hp = 5",
    `ram[0x00] = ${"00".repeat(32)}`,
    `ram[0x20] = ${"11".repeat(8)}`,
    "n = 7",
    "",
  ]);
  const after = lines(`616200 05 ${ram} 07`);
  expect(after.filter((line) => !before.includes(line))).toEqual(['name = "ab"']);
});

const captioned = (caption: string, rest: string) => `
seq: [{id: x, type: v}]
types: {v: {-webide-representation: "${caption}", ${rest}}}`;
const BYTES = "seq: [{id: a, type: u1}, {id: b, type: u1}]";

test.each([
  ["{kind}", `${BYTES}, instances: {kind: {value: a & 3}}`, "x.a = 65\nx.b = 66\n"],
  ["{0x10} {a b} {}", BYTES, "x.a = 65\nx.b = 66\n"],
  ["{a:hex} 0x{b:hex}", BYTES, 'x = "0x41 0x42" [4142]\n'],
  ["{a:str}", "seq: [{id: a, size: 2}]", 'x = "AB" [4142]\n'],
])("the caption %s", (caption, rest, text) => {
  expect(written(listNamesAndValues, captioned(caption, rest), "4142").text).toBe(text);
});

testRows(2, [
  captioned("{sum}", `${BYTES}, instances: {sum: {value: a + b}}`),
  ...[
    "type: strz, size: 3, encoding: ASCII",
    "type: strz, size-eos: true, encoding: UTF-8",
    "type: strz, eos-error: false, encoding: UTF-8",
    "type: str, size-eos: true, encoding: UTF-16LE",
    "type: str, size-eos: true, encoding: UTF-32LE",
    "type: str, size-eos: true, encoding: Shift_JIS",
    "size: 3, terminator: 0, pad-right: 0x7f",
    "size: 3, terminator: 0, include: true",
    "size-eos: true, pad-right: 0",
    "type: f4le",
    "type: b3",
    "type: b3le, repeat: expr, repeat-expr: 3",
    "type: b3}, {id: b, type: b2le}, {id: c, type: u1",
  ].map((keys) => `seq: [{id: a, ${keys}}]`),
])("different dumps get different names and values: %s", (layout) => {
  const longer = (dumps: string[]) =>
    dumps.flatMap((dump) => ["00", "41", "7f", "d8"].map((byte) => dump + byte));
  const dumps = [""];
  for (let last = [""], size = 1; size <= 4; size++) {
    last = longer(last);
    dumps.push(...last);
  }
  const annotations = new Set(dumps.map((dump) => written(listNamesAndValues, layout, dump).text));
  expect(annotations.size).toBe(dumps.length);
});

test("a bit field that is marked as signed is shown with its sign", () => {
  const layout = (type: string) => `seq: [{id: dx, type: ${type}, -assay-signed: true}]`;
  const shown = (dump: string) =>
    /dx\W+?(-?\d+)/.exec(written(listNamesAndValues, layout("b5"), dump).text)?.[1];
  expect(["f0", "78", "80"].map(shown)).toEqual(["-2", "15", "-16"]);
  expect(() => written(listNamesAndValues, layout("u1"), "f0")).toThrow("on a bit field");
});

test("a bit field in a switch's default case goes on in the same byte", () => {
  const layout =
    "meta: {id: t}\nseq: [{id: a, type: b4}, {id: b, type: {switch-on: a, cases: {_: b4}}}]";
  const { fields } = JSON.parse(written(annotateAsJson, layout, "12").text);
  expect(fields).toMatchObject([
    { field: "a", value: 1 },
    { field: "b", value: 2 },
  ]);
});

test("a non-string encoding is rejected, with its file and line given once", () => {
  const read = () =>
    written(annotateAsJson, "meta: {id: t, encoding: [a]}\nseq: [{id: a, type: strz}]", "00");
  expect(read).toThrow(/^[^:]+:1: [^:]*encoding/);
});
