import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** What exam_probe.js saves. */
interface Probe {
  readonly code: number;
  /** The command line of each execution of the program. */
  readonly starts: readonly string[];
  /** The CPU time until the exam showed a cause that it had yet to prove; null if it never did. */
  readonly causeSeconds: number | null;
  /**
   * The CPU time of the launcher and the programs. Bash's `times` misses it, because the launcher
   * outlives the exam.
   */
  readonly launcherSeconds: number;
}

export interface MeasuredExam extends Probe {
  /** The CPU time of Assay, its launcher and the programs. */
  readonly seconds: number;
  readonly output: string;
}

/** Runs `assay exam` from the bundle, in a scratch folder. Throws unless it exits with `code`. */
export function measureExam(folder: string, options: readonly string[], code = 0): MeasuredExam {
  const node = [process.execPath, "--import", join(import.meta.dirname, "exam_probe.js")];
  const words = [...node, join(PROJECT_ROOT, "build/commands/start.js"), "exam", ...options];
  const saved = join(folder, "probe.json");
  rmSync(saved, { force: true });
  const own = cpuSeconds(folder, '"$@" >output.txt 2>&1 || true', words);
  const output = readFileSync(join(folder, "output.txt"), "utf8");
  const probe = JSON.parse(readFileSync(saved, "utf8")) as Probe;
  if (probe.code !== code) throw new Error(`the exam ended with ${probe.code}:\n${output}`);
  return { ...probe, output, seconds: own + probe.launcherSeconds };
}

/** The CPU time of a bash script and its children. Its output is discarded. */
export function cpuSeconds(cwd: string, script: string, words: readonly string[] = []): number {
  const line = `{ ${script}; } >/dev/null; LC_ALL=C; times`;
  const times = execFileSync("bash", ["-ec", line, "bash", ...words], { cwd, encoding: "utf8" });
  return [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}
