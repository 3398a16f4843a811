import { expect, test } from "vitest";
import { LayoutFields } from "../../../../src/files/formats/kaitai/layout/layout_fields.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { readKaitaiDump } from "../../../../src/files/formats/kaitai/read_dump.ts";

const LAYOUT = `
meta: {id: t, endian: le, encoding: UTF-8}
seq:
  - {id: head, type: head}
  - {id: parts, type: part, repeat: expr, repeat-expr: head.count}
types:
  head: {seq: [{id: count, type: u1}, {id: is_open, type: b1}, {id: level, type: b3}]}
  part:
    seq:
      - {id: size, type: u1}
      - {id: inner, size: size, type: inner}
      - {id: pair, type: pair}
  inner: {seq: [{id: word, type: u2}]}
  pair: {seq: [{id: low, type: b4}, {id: rest, type: b12}]}
`;

test("fields cover the whole dump, and bits that share bytes are one field", () => {
  const layout = readLayout("t.ksy", LAYOUT, () => null);
  const dump = Uint8Array.from([2, 0x90, 2, 5, 0, 0x12, 0x34, 4, 6, 0, 8, 8, 0x56, 0x78, 9, 9]);
  const steps = new LayoutFields(readKaitaiDump(layout, dump)).cursor();
  const fields: string[] = [];
  while (steps.next()) fields.push(`${steps.offset}+${steps.size} ${steps.path()}`);
  expect(fields).toEqual([
    "0+1 head.count",
    "1+1 head.is_open+level",
    "2+1 parts[0].size",
    "3+2 parts[0].inner.word",
    "5+2 parts[0].pair.low+rest",
    "7+1 parts[1].size",
    "8+2 parts[1].inner.word",
    "10+2 @0x0a",
    "12+2 parts[1].pair.low+rest",
    "14+2 @0x0e",
  ]);
});
