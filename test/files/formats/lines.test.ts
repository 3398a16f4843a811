import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { differences, reportOn } from "../../support/differences.ts";
import { reportLines } from "../../support/reported.ts";

const TEXT = "tick 1\ntick 2\ntick 3\nend\n";
const CRLF = TEXT.replaceAll("\n", "\r\n");

test.each([
  ["a changed line", TEXT.replace("2", "7"), [["changed", "line[2]", '"tick 2"', '"tick 7"']]],
  ["an inserted line", `new\n${TEXT}`, [["added", "line[1]", null, '"new"']]],
  ["several of them", TEXT.replace("end", "a\nb\nend"), [["added", "line[4]", null, '"a"', 2]]],
  ["an appended line", `${TEXT}more\n`, [["added", "line[5]", null, '"more"']]],
  ["a missing line", TEXT.replace("tick 2\n", ""), [["missing", "line[2]", '"tick 2"', null]]],
  [
    "a line inserted, and another changed",
    `new\n${TEXT.replace("end", "tail")}`,
    [
      ["added", "line[1]", null, '"new"'],
      ["changed", "line[5]", '"end"', '"tail"'],
    ],
  ],
  ["other line ends", CRLF, [["line ends", "line[1]", "LF", "CR LF", 4]]],
  ["no end of the last line", TEXT.trimEnd(), [["line ends", "line[4]", "LF", "missing"]]],
  [
    "a wrong line comes before other ends",
    CRLF.replace("3", "4"),
    [
      ["changed", "line[3]", '"tick 3"', '"tick 4"'],
      ["line ends", "line[1]", "LF", "CR LF", 3],
    ],
  ],
])("text is compared by its lines: %s", async (_, actual, expected) => {
  expect(await differences(TEXT, actual)).toEqual(expected);
});

test.each([
  [TEXT.replace("2", "7"), 'line[2] is "tick 7", expected "tick 2"'],
  [CRLF, "the end of line[1] is CR LF, expected LF; it differs in all 4 lines"],
  [
    TEXT.replace("end", "a\nb\nend"),
    '2 lines are there, but not expected; the first is line[4]: "a"',
  ],
])("the sentence for %j", async (actual, sentence) => {
  expect((await reportLines(TEXT, actual))[0]).toBe(sentence);
});

test("the first divergence is the first line that differs in anything", async () => {
  const { first_divergence } = await reportOn(TEXT, CRLF.replace("3", "4"));
  expect(first_divergence).toMatchObject({
    field: "line 1",
    offset: 6,
    expected_value: "tick 1\\x0a",
    actual_value: "tick 1\\x0d\\x0a",
    actual_bytes: "7469636b20310d0a",
  });
});

test("ignored line ends hide nothing else", async () => {
  const ignore = ["line ends"];
  expect(await differences(TEXT, CRLF.trimEnd(), { ignore })).toEqual([]);
  expect(await differences(TEXT, `${CRLF}\r\n`, { ignore })).toEqual([
    ["added", "line[5]", null, '""'],
  ]);
  const { first_divergence } = await reportOn(TEXT, CRLF.replace("3", "4"), { ignore });
  expect(first_divergence).toMatchObject({ field: "line 3", offset: 21, field_offset: 16 });
});

test.each([
  ["x=1.0001 y=2.5e3ms\n", true],
  ["x=1 y=2500.000ms\n", true],
  ["x=1.1 y=2.5e3ms\n", false],
  ["z=1.0001 y=2.5e3ms\n", false],
  ["x=1.0001 y=2.5e3ms\r\n", false],
])("a tolerance applies to the floats in a line: %j", async (actual, isSame) => {
  const { verdict } = await reportOn("x=1.0 y=2.5e3ms\n", actual, { tolerance: ["abs=0.01"] });
  expect(verdict === "match").toBe(isSame);
});

test.each([
  ["n=1000", "n=1001"],
  ["v 1.2.3", "v 1.3.3"],
  ["at 10:00:01.1", "at 10:00:01.2"],
])("a tolerance doesn't apply to the numbers in %j", async (expected, actual) => {
  expect((await reportOn(expected, actual, { tolerance: ["abs=5"] })).verdict).toBe("mismatch");
});

test("added and changed lines are found among 300,000 lines", { tags: "deep" }, async () => {
  const lines = Array.from({ length: 300_000 }, (_, i) => `tick ${i} gold ${i % 7}\n`);
  const actual = ["new\n", ...lines].with(-5, "tail\n");
  expect(await differences(lines.join(""), actual.join(""))).toEqual([
    ["added", "line[1]", null, '"new"'],
    ["changed", "line[299997]", '"tick 299995 gold 3"', '"tail"'],
  ]);
});

test("the changes turn the expected text into the actual one", async () => {
  const line = fc.constantFrom("", "a", "ab", "b", "a\r", "é");
  const text = fc.tuple(fc.array(line, { maxLength: 8 }), fc.boolean());
  await fc.assert(
    fc.property(fc.tuple(text, text), async (given) => {
      const texts = given.map(([lines, isEnded]) => lines.join("\n") + (isEnded ? "\n" : ""));
      const [expected, actual] = texts.map((content) => Buffer.from(content)) as [Buffer, Buffer];
      const { text: textDiff } = await compareFiles([expected, actual], null, {
        ignoredPaths: [],
        spans: [],
      });
      expect(textDiff === null).toBe(expected.equals(actual));
      if (textDiff?.changes == null) return;
      const parts: Buffer[] = [];
      let done = 0;
      for (const {
        expected_offset,
        expected_size,
        actual_offset,
        actual_size,
      } of textDiff.changes) {
        parts.push(expected.subarray(done, expected_offset));
        parts.push(actual.subarray(actual_offset, actual_offset + actual_size));
        done = expected_offset + expected_size;
      }
      expect(Buffer.concat([...parts, expected.subarray(done)]).toString()).toBe(texts[1]);
    }),
  );
});

describe("lines that were only added or only removed are reported as such", () => {
  /** How many lines the report calls added, missing, changed and so on. */
  async function countLines(expected: string, actual: string, options: object) {
    const { files } = await reportOn(expected, actual, { ...options, as: "text", details: true });
    const counts: Record<string, number> = {};
    for (const { what, count } of files.differences ?? [])
      counts[what] = (counts[what] ?? 0) + count;
    return counts;
  }

  test.each([
    [{}, ""],
    [{ tolerance: ["abs=0.01"] }, "001"],
  ])("among repeated lines, with %j", async (options, noise) => {
    const line = fc.tuple(fc.constantFrom("a #1", "a #2", "a #3", "b #1", "b #4"), fc.boolean());
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 40 }), async (lines) => {
        const kept = lines.filter(([, isKept]) => isKept);
        const extra = lines.length - kept.length;
        if (extra === 0) return;
        const long = lines.map(([text]) => `${text}.5${noise}\n`).join("");
        const short = kept.map(([text]) => `${text}.5\n`).join("");
        expect(await countLines(short, long, options)).toEqual({ added: extra });
        expect(await countLines(long, short, options)).toEqual({ missing: extra });
      }),
    );
  });

  test("among 5,000 lines that differ only in their numbers, under a tolerance", async () => {
    const lines = Array.from({ length: 5000 }, (_, i) => `step ${i} x=${i}.5\n`);
    const fewer = lines
      .filter((_, i) => i % 700 > 2)
      .join("")
      .replaceAll(".5", ".501");
    const options = { tolerance: ["abs=0.01"] };
    expect(await countLines(lines.join(""), fewer, options)).toEqual({ missing: 24 });
    expect(await countLines(fewer, lines.join(""), options)).toEqual({ added: 24 });
  });

  test("with a debug line after each of 5,000", async () => {
    const log = "start\nstep\nstep\nstop\n".repeat(1250);
    expect(await countLines(log, log.replaceAll("\n", "\ndebug\n"), {})).toEqual({ added: 5000 });
  });
});

test.each([
  ["", "a\nb\n", '2 lines are there, but not expected; the first is line[1]: "a"', []],
  ["a\nb\n", "", '2 lines are missing; the first is line[1]: "a"', ["the file is empty"]],
  ["a\n", "a\nb\n", 'line[2] is there, but not expected: "b"', []],
])("%j against %j is reported as lines, without hex", async (expected, actual, finding, notes) => {
  expect(await reportOn(expected, actual)).toMatchObject({
    first_divergence: { context: [] },
    files: { finding, notes },
  });
});
