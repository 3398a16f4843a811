import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { longText } from "../../../src/cli/system/long_files.ts";
import { Comparer } from "../../../src/files/compare/compare.ts";
import { compareLong, readBlocks } from "../../../src/files/compare/compare_long.ts";
import { absentMembers } from "../../../src/files/compare/field_selection.ts";
import type { ByteSpan } from "../../../src/files/diff/files_findings.ts";
import { renderText } from "../../../src/report/text.ts";

const folder = mkdtempSync(join(tmpdir(), "assay-long-"));
afterAll(() => rmSync(folder, { recursive: true }));

// Longer than the chunks in which files are read.
const STEPS = Array.from({ length: 60_000 }, (_, i) => `{"pc":${i},"gas":${i * 3},"refund":0}\n`);

async function compared(
  actual: readonly string[],
  fields: readonly string[] = [],
  expected = STEPS,
  spans: readonly ByteSpan[] = [],
) {
  const paths = [expected, actual].map((lines, i) => {
    const path = join(folder, ["a", "b"][i] as string);
    writeFileSync(path, lines.join(""));
    return path;
  }) as [string, string];
  const ignore = [...fields, ...spans.map(({ from, until }) => `${from}..${until}`)];
  const comparer = await Comparer.of({ ignore }, { registry: [] });
  const report = await comparer.compareLong(longText(paths[0]), longText(paths[1]));
  return { report, lines: renderText(report).split("\n") };
}

test("the first difference of two long traces is found, with the last step that both share", async () => {
  const actual = STEPS.with(50_000, '{"pc":50000,"gas":7,"refund":0}\n');
  const { report, lines } = await compared(actual);
  const offset = actual.slice(0, 50_000).join("").length + '{"pc":50000,"gas":'.length;
  expect(lines[0]).toBe(
    `MISMATCH  ${join(folder, "b")}, byte ${offset}: line[50001].gas is 7, expected 150000`,
  );
  expect(lines[1]).toBe(
    '  note      line 50000 is identical: {"pc":49999,"gas":149997,"refund":0}',
  );
  expect(report.expected.size_bytes).toBe(STEPS.join("").length);
});

test("ignored fields don't end the comparison of long traces", {
  tags: "deep",
}, async () => {
  const actual = STEPS.map((line) => line.replace('d":0', 'd":1')).toSpliced(40_000, 1);
  const { lines } = await compared(actual, ["line[].refund"]);
  expect(lines[0]).toContain('line[40001] is missing: {"pc":40000,"gas":120000,"refund":0}');
  const { report } = await compared(
    STEPS.map((line) => line.replace('d":0', 'd":1')),
    ["line[].refund"],
  );
  expect(report.verdict).toBe("match");
});

test("two long traces that agree have the hashes of the whole files", async () => {
  const { report, lines } = await compared(STEPS);
  const bytes = new TextEncoder().encode(STEPS.join(""));
  expect(lines[0]).toBe(`MATCH  ${join(folder, "b")}: all ${bytes.length} bytes agree`);
  expect(report.actual).toEqual({ sha256: await sha256Hex(bytes), size_bytes: bytes.length });
});

test.each([
  ["a heading", "# run 1\n", "# run 1\n"],
  ["an empty line with a different line ending", "\n", "\r\n"],
  ["an empty line in one file", "", "\n"],
])("%s doesn't end the comparison", async (_, expected, actual) => {
  const steps = STEPS.slice(0, 100);
  const wrong = steps.with(80, '{"pc":80,"gas":7,"refund":0}\n').toSpliced(3, 0, actual);
  const { lines } = await compared(wrong, ["line[].refund"], steps.toSpliced(3, 0, expected));
  expect(lines[0]).toMatch(/^MISMATCH .* line\[82\]\.gas is 7, expected 240$/);
});

const TEXT = Array.from({ length: 200 }, (_, i) => `step ${i}\n`);

test("ignored bytes count from the beginning of the files", async () => {
  const actual = TEXT.with(100, "step 10X\n");
  const { report } = await compared(actual, [], TEXT, [{ from: 0, until: 30 }]);
  expect(report).toMatchObject({ verdict: "mismatch", first_divergence: { offset: 797 } });
  expect(report.reproduce.program).toMatch(/ --ignore 0\.\.30$/);
  const { lines } = await compared(actual, [], TEXT, [{ from: 797, until: 797 }]);
  expect(lines[0]).toMatch(/^MATCH .*: all bytes agree, except in ignored fields$/);
});

test.each([
  [100, 200, "byte 790: line 101: the dump ends here, 900 of 1690 bytes are missing"],
  [200, 100, "byte 790: 900 bytes too many"],
])("%d lines instead of %d are reported with positions and file sizes", async (has, of, words) => {
  const { lines } = await compared(TEXT.slice(0, has), [], TEXT.slice(0, of));
  expect(lines[0]).toContain(words);
});

test("a line that is equivalent but not identical isn't reported as being in both files", async () => {
  const actual = ['{"pc":0,"gas":0,"refund":1}\n', '{"pc":9,"gas":3,"refund":0}\n'];
  const { report } = await compared(actual, ["line[].refund"], STEPS.slice(0, 2));
  expect(report.files?.notes[0]).toMatch(/^line 1 still agrees: /);
});

test("a byte order mark is a mismatch, as in short files", async () => {
  const steps = STEPS.slice(0, 2);
  const { report } = await compared([`\ufeff${steps.join("")}`], ["line[].refund"], steps);
  expect(report.verdict).toBe("mismatch");
});

test("a field is found in any line of a long file", async () => {
  const path = join(folder, "members");
  writeFileSync(path, [...STEPS.slice(0, 99), '{"late":1}\n'].join(""));
  const names = ["line[].pc", "line[70].gas", "line[].late", "line[70].late", "line[].cp"];
  expect(await absentMembers(names, readBlocks(longText(path)))).toEqual([
    { name: "line[70].late" },
    { name: "line[].cp" },
  ]);
});

test("a missing file is named", async () => {
  const texts = [longText(join(folder, "none")), longText(join(folder, "other"))] as const;
  await expect(compareLong(texts, { ignoredPaths: [], spans: [] }, "assay")).rejects.toThrow(
    /none: no such file$/,
  );
});

test("long logs are compared past their timestamps if those are ignored, and the report says so", async () => {
  const log = (hour: number) => Array.from({ length: 100 }, (_, i) => `${hour}:00:00 tick ${i}\n`);
  const first = await compared(log(11), [], log(10));
  expect(first.report.files?.differences).toMatchObject([{ path: "line[1]", form: "timestamps" }]);
  expect(first.report.files?.varying).toEqual({
    names: ["timestamps"],
    lines: null,
    first_other_line: null,
  });
  const same = await compared(log(11), ["timestamps"], log(10));
  const other = await compared(log(11).with(70, "11:00:00 retry\n"), ["timestamps"], log(10));
  expect([same.report.verdict, other.report.first_divergence?.field]).toEqual(["match", "line 71"]);
  for (const { lines } of [same, other]) {
    expect(lines).toContain("  ignored   the time in timestamps differs (--ignore)");
  }
});

test("long logs are compared past an ignored word, and the report says so", async () => {
  const log = (pid: number) => Array.from({ length: 100 }, (_, i) => `pid=${pid} n=${i}\n`);
  const first = await compared(log(11), [], log(7));
  expect(first.lines[1]).toContain("The pid= values differ. To ignore them: --ignore pid=");
  const same = await compared(log(11), ["pid="], log(7));
  const other = await compared(log(11).with(70, "pid=11 n=0\n"), ["pid="], log(7));
  expect([same.report.verdict, other.report.first_divergence?.field]).toEqual(["match", "line 71"]);
  const last = await compared([...log(7), "pid=1"], ["pid="], [...log(7), "pid=2"]);
  for (const { lines } of [same, other, last]) {
    expect(lines).toContain("  ignored   the value after pid= differs (--ignore)");
  }
});
