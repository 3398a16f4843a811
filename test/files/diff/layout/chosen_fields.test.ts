import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { fromHex } from "../../../support/hex.ts";

function checked(text, expected, actual, only, fields = []) {
  const layout = readLayout("t.ksy", text, () => null);
  return compareFiles([fromHex(expected), fromHex(actual)], layout, {
    ignoredPaths: fields,
    only,
    spans: [],
  });
}

const MAGIC = "seq: [{id: magic, contents: A}, {id: hp, type: u1}, {id: x, type: u1}]";

test.each([
  ["420102", "420103", "the layout doesn't fit the expected file: magic at byte 0"],
  ["410102", "420103", "the layout doesn't fit the actual file: magic at byte 0"],
])("a wrong constant prevents a match: %s, %s", async (expected, actual, why) => {
  await expect(checked(MAGIC, expected, actual, ["hp"])).rejects.toThrow(why);
  const { comparison } = await checked(MAGIC, expected, actual, ["hp"], ["magic"]);
  expect(comparison.verdict).toBe("match");
});

test("selecting a field that neither file has doesn't give a match", async () => {
  const text = "seq: [{id: has, type: u1}, {id: hp, type: u1, if: has == 1}, {id: x, type: u1}]";
  await expect(checked(text, "0001", "0002", ["hp"])).rejects.toThrow("neither file has hp");
});

test("elements are still paired by their keys", async () => {
  const text = `
seq: [{id: u, type: e, repeat: eos, -assay-key: id}]
types: {e: {seq: [{id: id, type: u1}, {id: hp, type: u1}]}}`;
  const { keyed } = (await checked(text, "01050206", "02050106", ["u[].hp"])).layout ?? {};
  expect(keyed?.differences[0]).toMatchObject({ path: "u[id=1].hp", expected: "5", actual: "6" });
});

test("equal bytes in a different byte order are a different value", async () => {
  const text = `
seq: [{id: order, type: u1}, {id: body, type: body}]
types:
  body:
    meta: {endian: {switch-on: _root.order, cases: {0: le, 1: be}}}
    seq: [{id: hp, type: u2}]`;
  const { comparison, layout: byLayout } = await checked(text, "000100", "010100", ["body.hp"]);
  const { wrong } = byLayout ?? {};
  expect(comparison).toMatchObject({ verdict: "mismatch", first: { path: "body.hp", offset: 1 } });
  expect(wrong).toMatchObject({ expected: "1", actual: "256" });
});

const listOf = (more: string) => `
seq: [{id: u, type: e, repeat: eos${more}}]
types: {e: {seq: [{id: id, type: u1}, {id: hp, type: u1}]}}`;
const UNITS = "0105" + "0706" + "0807" + "0908";

describe.each([", -assay-key: id", ""])("a path selects a list element%s", (key) => {
  test.each([
    ["0105" + "0807" + "0908", [], ["u[id=7]"], null],
    ["0105" + "0807" + "0908", [], ["u[1]"], null],
    ["0105" + "0807" + "0908", [], ["u[id=7].hp"], "u[1].id"],
    ["0105" + "0807" + "0900", [], ["u[id=7]"], "u[3].hp"],
    ["0105" + "0800" + "0908", [], ["u[id=7]", "u[id=8].hp"], null],
    ["0105" + "0807", [], ["u[id=7]"], "u[3].id"],
    ["0105" + "0303" + "0706" + "0807" + "0908", [], ["u[id=3]"], null],
    ["0105" + "0700" + "0807" + "0908", [], ["u[id=7].hp"], null],
    ["0105" + "0700" + "0807" + "0908", [], ["u[id=8].hp"], "u[1].hp"],
    ["0105" + "0606" + "0807" + "0908", [], ["u[id=7]"], key ? "u[2].id" : "u[1].id"],
    ["0807" + "0900", ["u[id=8].hp"], [], null],
    ["0800" + "0908", ["u[id=8].hp"], [], "u[2].hp"],
    ["0100" + "0706" + "0800", ["u[1].hp"], [], null],
  ])("%s, only %j, ignoring %j: %s", async (actual, only, ignored, first) => {
    const { comparison } = await checked(listOf(key), UNITS, actual, only, ignored);
    expect(comparison.first?.path ?? null).toBe(first);
  });
});

test("an ignored element that is missing is listed", async () => {
  const { ignored } = await checked(listOf(""), UNITS, "010508070908", [], ["u[id=7]"]);
  expect(ignored).toEqual([{ path: "u[1]", reason: "--ignore" }]);
});

test("selecting a key that no element has doesn't give a match", async () => {
  await expect(checked(listOf(""), "0105", "0106", ["u[id=2].hp"])).rejects.toThrow("neither file");
});

test("a printed key with a bracket and a quote is accepted as input", async () => {
  const text = `
seq: [{id: u, type: e, repeat: eos, -assay-key: id}]
types: {e: {seq: [{id: id, type: strz, encoding: ASCII}, {id: hp, type: u1}]}}`;
  const files = ["5d220001" + "610001", "5d220002" + "610001"] as const;
  const { keyed } = (await checked(text, ...files, [])).layout ?? {};
  const { comparison } = await checked(text, ...files, [], [keyed?.differences[0]?.path]);
  expect(comparison.verdict).toBe("match");
});
