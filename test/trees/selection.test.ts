import { gzipSync, strToU8, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { YieldCounter } from "../../src/base/work.ts";
import { compare } from "../../src/files/compare/compare.ts";
import { compareLong } from "../../src/files/compare/compare_long.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { differencesOf, reportOn, verdictOn } from "../support/binary.ts";

const texts = (...both) => both.map((text) => strToU8(text));
const gzip = (bytes) => gzipSync(bytes, { mtime: 0 });
const log = (...levels) => levels.map((level) => `{"level":"${level}"}\n`).join("");

function zip(entries) {
  const files = Object.entries(entries).map(([name, text]) => [name, strToU8(text)]);
  return zipSync(Object.fromEntries(files), { mtime: new Date(2020, 1, 2) });
}

describe("a selection", () => {
  test("an ignored line doesn't hide the line that it replaces", async () => {
    const files = texts(log("info", "error", "info"), log("info", "debug", "info"));
    expect(await differencesOf(...files, { ignore: ["line[level=debug]"] })).toEqual([
      ["missing", "line[2]", '{"level":"error"}', null],
    ]);
  });

  test("a key selects a line even in a single-line trace", async () => {
    const files = texts('{"level":"debug","n":1}', '{"level":"debug","n":2}');
    expect(await verdictOn(...files, { ignore: ["line[level=debug]"] })).toBe("match");
    expect(await verdictOn(...files, { ignore: ["line[level=info]"] })).toBe("mismatch");
  });

  test("an empty trace matches one whose lines are all ignored", async () => {
    const ignore = ["line[level=debug]"];
    expect(await verdictOn(...texts("", log("debug")), { ignore })).toBe("match");
    expect(await verdictOn(...texts(log("error"), ""), { ignore })).toBe("truncated");
  });

  test("ignoring a name in compressed content of unknown format gives a note", async () => {
    const files = [1, 2].map((n) => gzip(Uint8Array.of(0xff, 0, n)));
    const { notes } = (await reportOn(...files, { ignore: ["t"] })).files;
    expect(notes).toEqual([expect.stringContaining("t was not applied")]);
  });

  test("a missing duplicate is reported by index, because the file still has its key", async () => {
    const rows = Array.from({ length: 80 }, (_, id) => ({ id }));
    const files = texts(JSON.stringify(rows.toSpliced(70, 0, { id: 1 })), JSON.stringify(rows));
    expect(await differencesOf(...files)).toEqual([["missing", "[70]", '{"id":1}', null]]);
  });

  test.each(["lib", "lib/"])("%s names all entries of that folder", async (name) => {
    const [base, inside, outside] = ["11", "21", "12"].map(([a, b]) =>
      zip({ "lib/a": a, library: b }),
    );
    expect(await verdictOn(base, inside, { only: [name] })).toBe("mismatch");
    expect(await verdictOn(base, inside, { ignore: [name] })).toBe("match");
    expect(await verdictOn(base, outside, { ignore: [name] })).toBe("mismatch");
  });

  test("--only looks for a name in all entries, equal ones too", async () => {
    const files = [1, 2].map((n) => zip({ "a.json": '{"hp":1}', "b.json": `{"mp":${n}}` }));
    expect(await verdictOn(...files, { only: ["content.hp"] })).toBe("match");
    expect(await verdictOn(...files, { only: ["content.mp"] })).toBe("mismatch");
    for (const [only, message] of [
      [['[name="a.json"].content.mp'], "selects nothing"],
      [["content.hp", "content.hpp"], "isn't in any of the files"],
    ]) {
      await expect(reportOn(...files, { only })).rejects.toThrow(message);
    }
  });

  test("an ignored entry is only listed if it differs", async () => {
    const files = ["1", "2"].map((b) => zip({ a: "0", b }));
    const { ignored } = (await reportOn(...files, { ignore: ["a", "b"] })).files;
    expect(ignored).toEqual([{ field: "b", reason: "--ignore" }]);
  });

  test("identical files of an unknown format match", async () => {
    expect(await verdictOn("ff0001", "ff0001", { ignore: ["t"] })).toBe("match");
  });

  test("a version isn't treated as a number", async () => {
    const ignore = ["value spelling"];
    const files = ["1.10", "1.1"].map((VERSION) => zip({ VERSION }));
    expect(await verdictOn(...files, { ignore })).toBe("mismatch");
    expect(await verdictOn(...texts("1.10", "1.1"), { ignore, ending: ".json" })).toBe("match");
  });

  test("--as csv applies to the content of a gzip file", async () => {
    expect(await differencesOf(...texts("1,2\n", "1,3\n").map(gzip), { as: "csv" })).toEqual([
      ["changed", "line[1].column2", "2", "3"],
    ]);
  });

  test.each([
    ["[100000000000000000000]", "[1.0000000000000002e20]", "match"],
    ["a 100000000000000000000 0.5", "a 100000000000000000001 0.5", "mismatch"],
  ])("with a tolerance, %s and %s are a %s", async (expected, actual, verdict) => {
    expect(await verdictOn(...texts(expected, actual), { tolerance: ["rel=1e-9"] })).toBe(verdict);
  });

  test("a large float shows its exact digits", async () => {
    expect(await differencesOf("811b1000000000000018", "81fa5d800000", { as: "cbor" })).toEqual([
      ["changed", "[0]", "1152921504606847000", "1152921504606846976"],
    ]);
  });

  test("a field named line isn't confused with the file's lines", async () => {
    const report = await reportOn(...texts('{"line":[1,2,3]}', '{"line":[2,1,3]}'));
    expect([report.files.order.of, report.first_divergence.field]).toEqual(["line", "line"]);
  });
});

describe("a limit", () => {
  const runContext = { isServed: true, counter: new YieldCounter(), pause: async () => {} };
  const expectNoVerdict = (report, limit) =>
    expect(report).rejects.toMatchObject({
      code: "work-limit-exceeded",
      message: expect.stringContaining(limit),
    });
  const LONG_LIST = `999c40${"01".repeat(40_000)}`;

  test("doesn't hide an earlier first difference, and gets a note", async () => {
    const files = ["01", "02"].map((t) => `a26174${t}616c${LONG_LIST}`);
    const { finding, notes } = (await reportOn(...files, { as: "cbor", runContext })).files;
    expect(finding).toBe("t is 2, expected 1");
    expect(notes[0]).toContain("32000 values");
    await expectNoVerdict(
      reportOn(...files, { as: "cbor", runContext, ignore: ["t"] }),
      "32000 values",
    );
  });

  test("doesn't make a later field look missing", async () => {
    const files = [`a2617401616c${LONG_LIST}`, `a2616c${LONG_LIST}617401`];
    const options = { as: "cbor", runContext, ignore: ["member order"] };
    await expectNoVerdict(reportOn(...files, options), "32000 values");
  });

  test("doesn't cause a mismatch by leaving protobuf messages unparsed", async () => {
    const files = ["01", "02"].map((t) => `0a080a040a0208${t}1001`.repeat(12_000));
    const options = { as: "protobuf", runContext, ignore: ["1[].1.1.1"] };
    await expectNoVerdict(reportOn(...files, options), "32000 values");
  });

  test("on depth gives a verdict only if no option applies below it", async () => {
    const nested = (depth, ...both) =>
      texts(...both.map((text) => "[".repeat(depth) + text + "]".repeat(depth)));
    const ignore = ["value spelling"];
    expect(await verdictOn(...nested(300, "1", "2"), { ignore: ["t"] })).toBe("mismatch");
    await expectNoVerdict(reportOn(...nested(300, "1", "1.0"), { ignore }), "nested");
    await expectNoVerdict(reportOn(...nested(300, "1", "1.0").map(gzip), { ignore }), "nested");
    await expectNoVerdict(reportOn(...nested(10_001, "1", "1.0"), { ignore }), "nested");
  });

  test("on columns is reported in the error", async () => {
    const files = texts(...[1, 2].map((t) => `${t}${",0".repeat(5000)}\n`));
    await expectNoVerdict(reportOn(...files, { ending: ".csv", ignore: ["column1"] }), "columns");
  });

  test("on a layout's steps doesn't hide that a later field is ignored", async () => {
    const text = `meta: {id: x}
seq: [{id: v, type: u1, repeat: expr, repeat-expr: 500}, {id: t, type: u1}]`;
    const options = { layout: [{ name: "x.ksy", text }], ignore: ["t"] };
    const bytes = new Uint8Array(501);
    const changedAt = (at) =>
      compare({ name: "a", bytes }, { name: "b", bytes: bytes.with(at, 1) }, options, {
        registry: REGISTRY,
        layoutSteps: 100,
      });
    await expectNoVerdict(changedAt(500), "served_layout_steps");
    expect((await changedAt(3)).first_divergence.field).toBe("v[3]");
  });

  test.each([
    ["a.csv", "t", "n,t\n1,2\n", "n,t\n1,3\n"],
    ["a.jsonl", "line[level=debug]", log("a", "b", "c"), log("a", "debug", "b", "c")],
  ])("on memory prevents a verdict on a long %s that ignores %s", async (name, field, ...both) => {
    const open = (text) => {
      const lines = texts(...text.split(/(?<=\n)/));
      return { name, next: () => lines.shift() ?? null, close() {} };
    };
    const files = both.map((text) => ({ name, open: () => open(text) }));
    await expectNoVerdict(compareLong(files, { ignoredPaths: [field], spans: [] }, ""), "256 MiB");
  });
});
