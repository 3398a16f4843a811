import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** Runs an `assay` command silently. Returns its JSON report, and its log to show on failure. */
export function runAssay(...args: readonly string[]): { json: unknown; log: string } {
  const folder = mkdtempSync(join(tmpdir(), "assay-report-"));
  const file = join(folder, "report.json");
  const words = ["src/cli/start.js", ...args, "--format=json", `--output=${file}`, "--format=text"];
  try {
    const { stdout, stderr } = spawnSync(process.execPath, words, {
      cwd: PROJECT_ROOT,
      encoding: "utf8",
    });
    const log = stdout + stderr;
    if (!existsSync(file)) throw new Error(`assay ${args.join(" ")} wrote no report:\n${log}`);
    return { json: JSON.parse(readFileSync(file, "utf8")), log };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
