/** Makes the HTML report that the manual shows, by following docs/json_suites.md up to that page. */

import { spawnSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** Runs the guide's commands in `folder`, and returns the report's path. */
export function writeComparisonPage(folder: string): string {
  const guide = readFileSync(join(PROJECT_ROOT, "docs/json_suites.md"), "utf8");
  const [, before = "", comparison] = /^(.*?)^```sh\n(.*?)^```$/ms.exec(guide) ?? [];
  const commands = [...(before.match(/(?<=^\$ ).*/gm) ?? []), comparison];
  const example = join(PROJECT_ROOT, "conformance/examples/integers");
  cpSync(example, join(folder, "integers"), { recursive: true });
  const { status, stderr } = spawnSync("bash", ["-c", commands.join("\n")], {
    cwd: folder,
    env: { ...process.env, PATH: join(PROJECT_ROOT, "bin") + delimiter + process.env["PATH"] },
    encoding: "utf8",
  });
  if (status !== 1) throw new Error(`expected the exam to find failures: ${stderr}`);
  return join(folder, "integers.html");
}
