import { expect, test } from "vitest";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";
import { renderText } from "../../../src/report/text.ts";

async function shortReport(expected, actual) {
  const files = [expected, actual].map((content) => new Uint8Array(Buffer.from(content)));
  const findings = await compareFiles(files, null, { ignoredPaths: [], spans: [] });
  const names = { expected: "a", actual: "b", layout: null };
  return renderText(reportOfFiles(findings, names, "assay diff a b"));
}

test.each([
  ["longer binary file that also differs earlier", [0, 1, 2], [0, 9, 2, 3], "4 bytes, expected 3"],
  ["shorter binary file that also differs earlier", [0, 1, 2], [0, 9], "2 bytes, expected 3"],
  ["binary file of the right size", [0, 1, 2], [0, 9, 2], undefined],
  ["truncated binary file", [0, 1, 2], [0, 1], undefined],
  ["text file", "a\nb\n", "a\nlonger\n", undefined],
])("the size line for a %s", async (_, expected, actual, sizes) => {
  expect(/^ +size +(.*)/m.exec(await shortReport(expected, actual))?.[1]).toBe(sizes);
});

const COLUMNS = [..."abcdefgh"];

/** Builds a CSV file. With `mark`, its first rows each have a wrong value in another column. */
function table(rows, mark = "") {
  const rowOf = (_, i) => [`k${i}`, ...COLUMNS.map((name, j) => name + i + (i === j ? mark : ""))];
  return `${[["id", ...COLUMNS], ...Array.from({ length: rows }, rowOf)].join("\n")}\n`;
}

test.each([
  [13, "line[14] is there, but not expected"],
  [11, "line[13] is missing"],
])("a table with %i of 12 rows says so, despite many earlier differences", async (rows, said) => {
  const [first, ...rest] = (await shortReport(table(12), table(rows, "!"))).split("\n");
  expect(first).toContain("line[2].a is");
  expect(rest[0]).toContain(said);
  expect(rest[4].trim()).toBe("and 4 more");
});
