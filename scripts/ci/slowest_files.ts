/** Prints the slowest test files, based on the vitest reports that steps.sh saved. */
import { relative } from "node:path";
import { readReport, reportFiles } from "./test_reports.ts";

const MAX_FILES = 20;

const seconds = new Map<string, number>();
for (const report of reportFiles()) {
  for (const { name, startTime, endTime } of readReport(report).testResults)
    seconds.set(name, (seconds.get(name) ?? 0) + (endTime - startTime) / 1000);
}
console.log("--- the slowest test files");
for (const [name, total] of [...seconds].sort(([, a], [, b]) => b - a).slice(0, MAX_FILES))
  console.log(`${total.toFixed(0).padStart(5)} s  ${relative(".", name)}`);
