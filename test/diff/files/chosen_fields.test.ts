import { expect, test } from "vitest";
import { judgeFiles } from "../../../src/diff/files/judge_files.ts";
import { readLayout } from "../../../src/formats/kaitai/layout/read_layout.ts";
import { fromHex } from "../../support/hex.ts";

function judged(text, expected, actual, only, fields = []) {
  const layout = readLayout("t.ksy", text, () => null);
  return judgeFiles([fromHex(expected), fromHex(actual)], layout, { fields, only, spans: [] });
}

const MAGIC = "seq: [{id: magic, contents: A}, {id: hp, type: u1}, {id: x, type: u1}]";

test.each([
  ["420102", "420103", "the layout doesn't fit the expected file: magic at byte 0"],
  ["410102", "420103", "the layout doesn't fit the actual file: magic at byte 0"],
])("a wrong constant gives no match: %s, %s", async (expected, actual, why) => {
  await expect(judged(MAGIC, expected, actual, ["hp"])).rejects.toThrow(why);
  const { comparison } = await judged(MAGIC, expected, actual, ["hp"], ["magic"]);
  expect(comparison.verdict).toBe("match");
});

test("a field that neither file has gives no match", async () => {
  const text = "seq: [{id: has, type: u1}, {id: hp, type: u1, if: has == 1}, {id: x, type: u1}]";
  await expect(judged(text, "0001", "0002", ["hp"])).rejects.toThrow("neither file has hp");
});

test("elements are still paired by their keys", async () => {
  const text = `
seq: [{id: u, type: e, repeat: eos, -assay-key: id}]
types: {e: {seq: [{id: id, type: u1}, {id: hp, type: u1}]}}`;
  const { keyed } = await judged(text, "01050206", "02050106", ["u[].hp"]);
  expect(keyed?.differences[0]).toMatchObject({ path: "u[id=1].hp", expected: "5", actual: "6" });
});

test("equal bytes in another byte order are another value", async () => {
  const text = `
seq: [{id: order, type: u1}, {id: body, type: body}]
types:
  body:
    meta: {endian: {switch-on: _root.order, cases: {0: le, 1: be}}}
    seq: [{id: hp, type: u2}]`;
  const { comparison, wrong } = await judged(text, "000100", "010100", ["body.hp"]);
  expect(comparison).toMatchObject({ verdict: "mismatch", first: { path: "body.hp", offset: 1 } });
  expect(wrong).toMatchObject({ expected: "1", actual: "256" });
});
