/** The last check in .ci/run: fails if any test never ran. `deep` tests count only with --all. */
import { globSync } from "node:fs";
import { basename, resolve } from "node:path";
import { findUnrunTests, readReport, reportFiles } from "./test_reports.ts";

const files = globSync("test/**/*.test.{ts,tsx,js}").map((file) => resolve(file));
const byProjects = Map.groupBy(reportFiles(), (file) => basename(file));
const unrun = findUnrunTests(
  files,
  [...byProjects.values()].map((group) => group.map(readReport)),
  process.argv.includes("--all") ? undefined : "deep",
);
for (const name of unrun.slice(0, 20)) console.log(`failed check: ran in no stage: ${name}`);
console.log(`stages: ${unrun.length === 0 ? 1 : 0} passed, ${unrun.length} failed`);
process.exitCode = unrun.length > 0 ? 1 : 0;
