import { expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../../src/files/report/files_report.ts";
import { renderVerdict } from "../../../../src/report/dump/verdict_text.ts";
import { fromHex } from "../../../support/hex.ts";

async function reported(fields, expected, actual) {
  const text = `seq: [${fields}]\ntypes: {unit: {seq: [{id: id, type: u1}, {id: hp, type: u1}]}}`;
  const layout = readLayout("t.ksy", text, () => null);
  const files = [fromHex(expected), fromHex(actual)] as const;
  const findings = await compareFiles(files, layout, { ignoredPaths: [], spans: [] });
  return reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
}

const SIZED = "{id: head, type: u1}, {id: body, size: head - 0x80}";

test.each([
  ["a length", SIZED, "8118", "820018", ["changed body", "changed head"]],
  [
    "a count",
    "{id: n, type: u1}, {id: units, type: unit, repeat: expr, repeat-expr: n}",
    "040164026403640464",
    "03016403070464",
    ["missing units[id=2]", "changed units[id=3].hp", "changed n"],
  ],
  [
    "a checksum",
    "{id: crc8, type: u1}, {id: hp, type: u1}",
    "0102",
    "0304",
    ["changed hp", "changed crc8"],
  ],
])("%s is reported after the difference that causes it", async (_, fields, a, b, described) => {
  const { files, first_divergence } = await reported(fields, a, b);
  expect(files.differences.map(({ what, path }) => `${what} ${path}`)).toEqual(described);
  expect(files.besides).toHaveLength(described.length - 1);
  expect(first_divergence.offset).toBe(0);
});

test("the first line has the offset and sizes of the underlying difference", async () => {
  expect(renderVerdict(await reported(SIZED, "8118", "820018"))).toBe(
    "MISMATCH  b, byte 1: body is 0x0018, expected 0x18 (2 bytes instead of 1)\n",
  );
});

test.each([
  ["a checksum that differs alone", "{id: crc8, type: u1}, {id: hp, type: u1}", "0102", "0302"],
  [
    "one of two dimensions",
    "{id: w, type: u1}, {id: h, type: u1}, {id: cells, size: w * h}",
    "010107",
    "02010707",
  ],
])("%s is reported first", async (_, fields, a, b) => {
  expect((await reported(fields, a, b)).files.finding).toBeUndefined();
});

test("fields that only moved aren't wrong", async () => {
  const fields = "{id: key, size: 8}, {id: supply, type: u4le}";
  const text = "0c000000303132333435363738393031";
  const { files, differences } = await reported(
    fields,
    "a1a2a3a4a5a6a7a888130000",
    `${text}88130000`,
  );
  expect(files).toMatchObject({
    finding: "key takes 16 bytes, expected 8",
    besides: ["supply only moved, from byte 8 to 16"],
  });
  expect(differences.groups.map(({ kind }) => kind)).toEqual(["key"]);
});

test("a missing element is reported first, even in a list too long to align", {
  tags: "integration",
}, async () => {
  const text = `
seq: [{id: u, type: e, repeat: eos, -assay-key: id}]
types: {e: {seq: [{id: id, type: u2le}]}}`;
  const ids = Uint16Array.from({ length: 8400 }, (_, i) => i);
  const files = [ids, ids.filter((id) => id % 2 === 1)].map(({ buffer }) => new Uint8Array(buffer));
  const layout = readLayout("t.ksy", text, () => null);
  const { reported } =
    (await compareFiles(files, layout, { ignoredPaths: [], spans: [] })).layout ?? {};
  expect(reported).toMatchObject({ isReordered: true, total: 4200 });
  expect(reported.differences[0]).toMatchObject({ what: "missing", offsets: [0, 0] });
});
