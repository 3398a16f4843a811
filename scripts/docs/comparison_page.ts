/** Makes the HTML report that the manual shows: the integers example with both of its adapters. */

import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

const EXAMPLE = join(PROJECT_ROOT, "conformance/examples/integers");

/** Writes the report and the Go adapter to `folder`, and returns the report's path. */
export function writeComparisonPage(folder: string): string {
  const [adapter, page] = [join(folder, "adapter"), join(folder, "integers.html")];
  execFileSync("go", ["build", "-o", adapter, "adapter.go"], { cwd: EXAMPLE });
  const programs = ["--program", "python3 -B adapter.py", "--program", adapter];
  const output = ["--names", "python,go", "--format", "html", "--output", page];
  const { status, stderr } = spawnSync(
    join(PROJECT_ROOT, "bin/assay"),
    ["exam", "--lab", EXAMPLE, ...programs, ...output],
    { cwd: EXAMPLE, encoding: "utf8" },
  );
  if (status !== 1) throw new Error(`expected the exam to find failures: ${stderr}`);
  return page;
}
