import { encode } from "cbor2";
import { gzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { compareLabDumps } from "../../../src/custom_labs/check/check_custom.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";
import { offsetInFiles } from "../../../src/report/dump/verdict_text.ts";
import { reportOn as binaryReportOn } from "../../support/binary.ts";
import { reportOn } from "../../support/differences.ts";

describe("a tolerance", () => {
  const tolerance = ["abs=0.01"];

  test.each([
    [
      "[19.99]",
      "[20.00]",
      "abs=0.01",
      "a float in [0] misses the tolerance only by rounding: its distance is abs=0.010000000000001563, rel=0.0005000000000000782",
    ],
    [
      "[7, 0.7, 0.7]",
      "[9.5, 1, 1]",
      "rel=0.3",
      "2 floats miss the tolerance only by rounding, such as in [1]: their distance is at most abs=0.30000000000000004, rel=0.30000000000000004",
    ],
    ["[19.99]", "[20.0000000001]", "abs=0.01"],
    ["[19.99]", "[20.00]", "abs=0.011"],
    ["[0.3]", "[0.30000000000000004]", "abs=0"],
  ])("that %s and %s miss only by rounding gets a note: %s", async (a, b, bound, note?) => {
    const { notes } = (await reportOn(a, b, { tolerance: [bound] })).files;
    expect(notes.find((text) => text.includes("rounding"))).toBe(note);
  });

  test("that a layout's 32-bit floats miss only by rounding gets the note too", async () => {
    const layout = [{ name: "a.ksy", text: "seq: [{id: y, type: f4le}]" }];
    const files = [19.99, 20].map((y) => Float32Array.of(y).buffer);
    const { notes } = (await binaryReportOn(...files, { layout, tolerance })).files;
    expect(notes).toEqual([expect.stringContaining("abs=0.010000228881835938")]);
  });
});

test.each([
  [String.raw`"K\u00f6ln"`, '"Köln"', "match"],
  ['"Köln"', String.raw`K\u00f6ln`, "match"],
  [String.raw`"a\/b"`, "a/b", "match"],
  [String.raw`"K\\u00f6ln"`, '"Köln"', "mismatch"],
  [String.raw`"a\\nb"`, String.raw`a\nb`, "mismatch"],
  ["7", '"7"', "mismatch"],
  ["1.10", "1.1", "mismatch"],
])("only a string key is decoded: %s, ignored as %s, is a %s", async (written, key, verdict) => {
  const files = [1, 2].map((t) => `[{"k":${written},"t":${t}}]`);
  expect((await reportOn(...files, { ignore: [`[k=${key}].t`] })).verdict).toBe(verdict);
});

describe("a declared protobuf field that is zero in both files", () => {
  const text = `syntax = "proto3";
message Run { int32 at = 1; int32 errors = 2; int32 total = 3; repeated Run parts = 4; }`;
  const proto = [{ name: "run.proto", text }];
  const runs = ["01", "02"].map((at) => Buffer.from(`08${at}180922021805`, "hex"));

  test.each(["errors", "parts[].errors", "parts[0].errors", "parts[total=5].errors"])(
    "can be selected as %s",
    async (name) => {
      for (const files of [runs, runs.map((run) => gzipSync(run))]) {
        const report = await binaryReportOn(...files, { proto, only: [name, "total"] });
        expect([report.verdict, report.files.notes]).toEqual(["match", []]);
      }
    },
  );

  test.each([
    [{ only: ["errors"] }, "selects nothing"],
    [{ only: ["erors", "total"] }, "isn't in any"],
    [{ only: ["parts.errors", "total"] }, "isn't in any"],
    [{ only: ["parts[1].errors", "total"] }, "isn't in any"],
    [{ only: ["errors", "total"], ignore: ["errors"] }, "isn't in any"],
  ])("doesn't excuse %j", async (options, message) => {
    await expect(binaryReportOn(...runs, { proto, ...options })).rejects.toThrow(message);
  });

  test("isn't confused with one that is written with another wire type", async () => {
    const report = binaryReportOn("1505000000 1809", "1506000000 1809", {
      proto,
      only: ["errors", "total"],
    });
    await expect(report).rejects.toThrow("isn't in any");
  });
});

describe("a reordering is located at the first moved part, not in an ignored field", () => {
  const rows = (t, keys) => [...keys].map((k) => ({ t, k }));
  const lists = [rows(1, "abcd"), rows(2, "abdc")];
  const records = [
    { t: 1, a: 0, b: 0 },
    { t: 2, b: 0, a: 0 },
  ];
  const lines = (list) => list.map((row) => `${JSON.stringify(row)}\n`).join("");

  test.each([
    [".json", lists.map((list) => JSON.stringify(list)), "[].t", 33],
    [".jsonl", lists.map(lines), "line[].t", 32],
    [".json", records.map((record) => JSON.stringify(record)), "t", 7],
    [".cbor", lists.map((list) => encode(list)), "[].t", 17],
    [".cbor", records.map((record) => encode(record)), "t", 4],
  ])("in a %s file: %#", async (ending, files, name, offset) => {
    const report = await reportOn(...files, { ignore: [name] }, ending);
    expect(offsetInFiles(report, report.first_divergence)).toBe(offset);
  });
});

describe("a name in a first row that wasn't taken as a header", () => {
  const tables = (header = "route,2xx,took") => [3, 4].map((took) => `${header}\n/a,1,${took}\n`);
  const notesOn = async (files, name) =>
    (await reportOn(...files, { ignore: [name] }, ".csv")).files.notes;

  test("gets the column's number", async () => {
    expect(await notesOn(tables(), "took")).toEqual([
      "neither file has took (the first row wasn't taken as a header; if it is one, write column3 for took)",
    ]);
    expect((await notesOn(tables(), "[route=/a]"))[0]).toContain("column1 for route");
    for (const only of [["route"], ["route", "column2"]])
      await expect(reportOn(...tables(), { only }, ".csv")).rejects.toThrow("column1 for route");
  });

  test("is told apart from a typo and from a title", async () => {
    expect(await notesOn(tables(), "tok")).toEqual(["neither file has tok"]);
    const titled = tables("Runs,,\nroute,ok,took");
    expect(await notesOn(titled, "Runs")).toEqual(["neither file has Runs"]);
  });
});

test.each([
  [
    "[]",
    ['every field was compared, because "only" selected nothing: neither file has items[].hp'],
  ],
  ['[{"hp":5}]', []],
])("a lab says if its `only` selects nothing in %s", async (items, notes) => {
  const dumps = [1, 2].map((at) => Buffer.from(`{"at":${at},"items":${items}}`));
  const settings = { ignoredPaths: [], only: ["items[].hp"], spans: [] };
  const findings = await compareLabDumps(dumps, null, settings);
  const names = { expected: "a", actual: "b", layout: null };
  expect(reportOfFiles(findings, names, "").files.notes).toEqual(notes);
});
