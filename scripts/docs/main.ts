/**
 * `npm run docs` regenerates the generated parts of the manual and post_dumps.sh, and runs all
 * examples against an oracle to update their output. `npm run docs -- docs/api.md` runs only that
 * page's examples.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeWhole } from "../../src/build/write_whole.ts";
import { PROJECT_ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { documentPaths, withExamples } from "../examples/examples.ts";
import { generatedDocuments, withGenerated } from "./generated.ts";
import { JOB_SCRIPT_PATH, withGeneratedConstants } from "./job_script.ts";
import { LIBRARY_PAGE, updateExampleOutput } from "./library_example.ts";

const named = process.argv.slice(2);
const unknown = named.find((path) => !documentPaths().includes(path));
if (unknown !== undefined) {
  console.error(`unknown page ${unknown}; choose from ${documentPaths().join(", ")}`);
  process.exit(2);
}

// Bundle `assay` first: some examples start it hundreds of times, and the bundle starts much faster
// than the sources.
execFileSync(process.execPath, [join(PROJECT_ROOT, "scripts/support/build_commands.js")]);
// Run bin/assay once, so that its first-run installation messages don't appear in an example.
execFileSync(join(PROJECT_ROOT, "bin/assay"), ["--help"], { stdio: "ignore" });

const whole = generatedDocuments();
for (const [path, text] of Object.entries(whole)) writeWhole(join(PROJECT_ROOT, path), text);

const job = join(PROJECT_ROOT, JOB_SCRIPT_PATH);
writeWhole(job, withGeneratedConstants(readFileSync(job, "utf8")));

const library = join(PROJECT_ROOT, LIBRARY_PAGE);
writeWhole(library, updateExampleOutput(readFileSync(library, "utf8")));

const oracle = await startOracle();
try {
  for (const path of named.length > 0 ? named : documentPaths()) {
    if (path in whole) continue;
    const file = join(PROJECT_ROOT, path);
    const document = readFileSync(file, "utf8");
    const renewed = withGenerated(await withExamples(document, oracle.url));
    writeWhole(file, renewed);
    console.log(`${path}: ${renewed === document ? "unchanged" : "changed"}`);
  }
} finally {
  await oracle.stop();
}
