/**
 * `totals.ts FILTER REPORT...` prints `<passed> <failed>` for the tests in vitest's JSON reports
 * that a tags filter selects, then one line per failure. Skipped tests, files that couldn't run and
 * missing reports count as failures. So does a filter that selects no test in any report.
 */
import { existsSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { matchesTagsFilter, readReport } from "./test_reports.ts";

const [filter = "", ...reports] = process.argv.slice(2);
const failures: string[] = [];
let passed = 0;

const firstLine = (text: string): string =>
  stripVTControlCharacters(text).replace(/\n.*/s, "").slice(0, 200);

function count(report: string): void {
  const { success, testResults } = readReport(report);
  const earlierFailures = failures.length;
  for (const { name, message, assertionResults } of testResults) {
    const file = relative(".", name);
    if (message !== "") failures.push(`${file}: ${firstLine(message)}`);
    for (const { fullName, status, failureMessages, tags } of assertionResults) {
      const why = failureMessages?.[0] ?? status;
      if (!matchesTagsFilter(filter, tags)) continue;
      if (status === "passed") passed++;
      else failures.push(`${file} > ${firstLine(fullName)}: ${firstLine(why)}`);
    }
  }
  if (!success && failures.length === earlierFailures)
    failures.push(`${report}: an error outside the tests; see vitest's output above`);
}

for (const report of reports) {
  if (existsSync(report)) count(report);
  else failures.push(`${report}: vitest wrote no report`);
}
if (passed + failures.length === 0) failures.push(`${reports.join(", ")}: no test ran`);
console.log([`${passed} ${failures.length}`, ...failures].join("\n"));
