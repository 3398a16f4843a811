/** The last check of .ci/run: fails if a test ran in no stage. Reads the reports that steps.sh has left. */
import { globSync } from "node:fs";
import { basename, resolve } from "node:path";
import { findUnrunTests, readReport } from "./test_reports.ts";

const files = globSync("test/**/*.test.{ts,tsx,js}").map((file) => resolve(file));
const byProjects = Map.groupBy(globSync("build/tests/*/*.json"), (file) => basename(file));
const unrun = findUnrunTests(
  files,
  [...byProjects.values()].map((group) => group.map(readReport)),
);
for (const name of unrun.slice(0, 20)) console.log(`failed check: ran in no stage: ${name}`);
console.log(`stages: ${unrun.length === 0 ? 1 : 0} passed, ${unrun.length} failed`);
process.exitCode = unrun.length > 0 ? 1 : 0;
