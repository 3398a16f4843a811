/**
 * `totals.ts quick|TAG REPORT...` prints `<passed> <failed>` for the selected tests in vitest's
 * JSON reports, then one line per failure. `quick` selects tests tagged neither `deep` nor
 * `integration`. Skipped tests, files that couldn't run and missing reports count as failures.
 */
import { existsSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { readReport } from "./test_reports.ts";

const [kind = "quick", ...reports] = process.argv.slice(2);
const failures: string[] = [];
let passed = 0;

const firstLine = (text: string): string =>
  stripVTControlCharacters(text).replace(/\n.*/s, "").slice(0, 200);

function isOfKind(tags: readonly string[]): boolean {
  if (kind === "quick") return !tags.includes("deep") && !tags.includes("integration");
  return tags.includes(kind);
}

function count(report: string): void {
  const { success, testResults } = readReport(report);
  const before = { passed, failed: failures.length };
  for (const { name, message, assertionResults } of testResults) {
    const file = relative(".", name);
    if (message !== "") failures.push(`${file}: ${firstLine(message)}`);
    for (const { fullName, status, failureMessages, tags } of assertionResults) {
      const why = failureMessages?.[0] ?? status;
      if (!isOfKind(tags)) continue;
      if (status === "passed") passed++;
      else failures.push(`${file} > ${firstLine(fullName)}: ${firstLine(why)}`);
    }
  }
  if (failures.length > before.failed) return;
  if (!success) failures.push(`${report}: an error outside the tests; see vitest's output above`);
  else if (passed === before.passed) failures.push(`${report}: no test ran`);
}

for (const report of reports) {
  if (existsSync(report)) count(report);
  else failures.push(`${report}: vitest wrote no report`);
}
console.log([`${passed} ${failures.length}`, ...failures].join("\n"));
