import * as fc from "fast-check";
import { gzipSync, zipSync } from "fflate";
import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { pairFolders, planFolders } from "../../../src/exam/folders/compare_folders.ts";
import { findingOf } from "../../../src/exam/folders/folder_messages.ts";
import { judgeFolders } from "../../../src/exam/folders/folder_verdict.ts";
import { Comparer } from "../../../src/files/compare/compare.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { filesSentence } from "../../../src/report/dump/verdict_text.ts";

const CONTEXT = { registry: REGISTRY };

const FORMATS = {
  "a.json": (rows) => utf8Bytes(JSON.stringify(rows, null, 1)),
  "a.jsonl": (rows) => utf8Bytes(rows.map((row) => `${JSON.stringify(row)}\n`).join("")),
  "a.csv": (rows) => utf8Bytes(`id,hp\n${rows.map(({ id, hp }) => `${id},${hp}\n`).join("")}`),
  "a.log": (rows) => utf8Bytes(rows.map(({ id, hp }) => `10:00:0${id} hp=${hp}\n`).join("")),
  "a.gz": (rows) => gzipSync(FORMATS["a.log"](rows), { mtime: 0 }),
  "a.zip": (rows) => zipSync({ "a.json": FORMATS["a.json"](rows) }, { mtime: "2020-01-01" }),
  "a.bin": (rows) => Uint8Array.from(rows.flatMap(({ id, hp }) => [0, id, 0xfe, hp])),
};

test.each(Object.entries(FORMATS))(
  "a brief report on %s has the same finding",
  async (name, write) => {
    const row = fc.record({ id: fc.nat(2), hp: fc.nat(11) }, { noNullPrototype: true });
    const rows = fc.array(row, { maxLength: 3 });
    const options = fc.constantFrom({}, { ignore: ["timestamps"] }, { ignore: ["[].hp", "hp"] });
    const cuts = fc.constantFrom(undefined, undefined, -1, -5);
    await fc.assert(
      fc.asyncProperty(rows, rows, rows, options, cuts, async (same, a, b, given, cut) => {
        const comparer = await Comparer.of(given, { ...CONTEXT, isLenient: true });
        const expected = { name, bytes: write([...same, ...a]) };
        const actual = { name, bytes: write([...same, ...b]).subarray(0, cut) };
        const { report: full } = await comparer.compare(expected, actual);
        const { report: brief } = await comparer.compare(expected, actual, undefined, true);
        expect(brief.verdict).toBe(full.verdict);
        expect(findingOf(brief)).toBe(findingOf(full));
        expect(filesSentence(brief)).toBe(filesSentence(full));
        if (full.verdict === "match") expect(brief).toEqual(full);
      }),
      { numRuns: 60 },
    );
  },
);

test("if one report is shown, only that mismatch is described in full and kept", async () => {
  const files = { a: '[1,\n"x"]', b: '[10,\n"y"]', c: '[200,\n"y"]', d: '[2,\n"z"]' };
  const listed = (name: string) => ({ name, paths: Object.keys(files) });
  const plan = await planFolders(
    pairFolders(listed("x"), listed("y")),
    { ignore: ["[1]"] },
    CONTEXT,
  );
  const judge = (showsOneReport: boolean) =>
    judgeFolders(plan, {
      names: ["x", "y"],
      showsOneReport,
      async compare({ names: [name], comparer }, isBrief) {
        const both = ['[1,\n"w"]', files[name]].map((text) => ({ name, bytes: utf8Bytes(text) }));
        return (await comparer.compare(both[0], both[1], undefined, isBrief)).report;
      },
      describeError: String,
    });
  const [one, all] = [await judge(true), await judge(false)];
  expect(one.cases.map(({ report }) => report?.verdict)).toEqual([
    "match",
    "mismatch",
    undefined,
    undefined,
  ]);
  expect(one.wrong.map(({ finding }) => finding)).toEqual(
    [10, 200, 2].map((value) => `[0] is ${value}, expected 1`),
  );
  expect({ ...one, cases: [] }).toEqual({ ...all, cases: [] });
  expect(one.shown?.alignment?.edits).not.toHaveLength(0);
});
