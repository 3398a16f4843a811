import { expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";

const LAYOUT = `
meta: {id: order, endian: le}
seq:
  - {id: n, type: varint}
  - {id: units, type: unit, repeat: expr, repeat-expr: n.value, -assay-key: id}
types:
  unit: {seq: [{id: id, type: varint}, {id: hp, type: u1}]}
  varint:
    -webide-representation: "{value:dec}"
    seq: [{id: groups, type: group, repeat: until, repeat-until: not _.has_next}]
    types: {group: {seq: [{id: has_next, type: b1}, {id: bits, type: b7}]}}
    instances: {value: {value: "groups[0].bits + (groups.size > 1 ? groups[1].bits * 128 : 0)"}}
`;

const bytes = (digits: string) =>
  Uint8Array.from(digits.match(/\w\w/g) ?? [], (pair) => Number(`0x${pair}`));

async function wrong(actual: string, ignored: readonly string[] = []) {
  const dumps = [bytes("02 ac02 07 05 09"), bytes(actual)] as const;
  const layout = readLayout("t.ksy", LAYOUT, () => null);
  const findings = await compareFiles(dumps, layout, {
    ignoredPaths: ignored,
    spans: [],
    only: [],
  });
  return (
    findings.layout?.wrong && [
      findings.comparison.first?.path,
      findings.layout?.wrong.expected,
      findings.layout?.wrong.actual,
    ]
  );
}

test("a structure that stands for one value is compared as that value", async () => {
  expect(await wrong("02 ad02 07 05 09")).toEqual(["units[0].id", "300", "301"]);
  expect(await wrong("02 ac02 08 05 09")).toEqual(["units[0].hp", "7", "8"]);
  expect(await wrong("02 ad02 07 05 09", ["units[].id"])).toBeNull();
});

test("if a part of such a structure is ignored, its fields are compared", async () => {
  const part = ["units[].id.groups[].has_next"];
  expect(await wrong("02 ad02 07 05 09", part)).toEqual(["units[0].id.groups[0].bits", "44", "45"]);
});

test("a difference in bytes that only an instance describes has its name", async () => {
  const text = `
meta: {id: t, endian: le, encoding: ASCII}
seq: [{id: at, type: u1}]
instances: {rows: {pos: at, type: row, repeat: expr, repeat-expr: 2}}
types: {row: {seq: [{id: hp, type: u2}]}}`;
  const layout = readLayout("t.ksy", text, () => null);
  const dumps = [bytes("03 aaaa 0500 0600"), bytes("03 aaaa 0500 0700")] as const;
  const findings = await compareFiles(dumps, layout, { ignoredPaths: [], spans: [], only: [] });
  expect(findings.comparison.first).toMatchObject({ path: "rows[1].hp", field_offset: 5 });
  expect(findings.layout?.wrong).toMatchObject({ kind: "rows[].hp", expected: "6", actual: "7" });
});
