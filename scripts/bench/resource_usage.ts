import { spawnSync } from "node:child_process";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "../..");

/**
 * A module preloaded into the command. At exit, it writes the CPU time and peak memory to file
 * descriptor 3.
 */
const USAGE_HOOK = `
  import { writeSync } from "node:fs";
  process.on("exit", () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    writeSync(3, JSON.stringify({ seconds: (userCPUTime + systemCPUTime) / 1e6, memory: maxRSS / 1024 }));
  });
`;

export interface ResourceUsage {
  readonly seconds: number;
  /** Peak resident memory in MB. */
  readonly memory: number;
}

/** The CPU time limit for other tools. */
const TOOL_SECONDS = 10;

/** Measures a program that starts Node. Throws unless it exits with `code`. */
export function measureUsage(
  program: string,
  words: readonly string[],
  code: number,
): ResourceUsage {
  const hookUrl = `data:text/javascript,${encodeURIComponent(USAGE_HOOK)}`;
  // Linux counts a parent's memory towards its forked child, so start the program from a small
  // shell.
  const { output, status } = spawnSync("bash", ["-c", '"$@"; exit', "bash", program, ...words], {
    env: { ...process.env, NODE_OPTIONS: `--import=${hookUrl}` },
    stdio: ["ignore", "ignore", "inherit", "pipe"],
    encoding: "utf8",
  });
  if (status !== code) throw new Error(`${program} ${words.join(" ")} ended with ${status}`);
  return JSON.parse(output[3] ?? "");
}

/**
 * The CPU time of another tool; null if it isn't installed, can't compare these files, or takes too
 * long.
 */
export function secondsOfTool(words: readonly string[], code: number): number | null {
  const script = `ulimit -t ${TOOL_SECONDS}; TIMEFORMAT='%U %S'; time "$@" >/dev/null 2>&1`;
  const { status, stderr } = spawnSync("bash", ["-c", script, "bash", ...words], {
    env: { ...process.env, LC_ALL: "C" },
    encoding: "utf8",
  });
  const [user = 0, system = 0] = stderr.split(" ").map(Number);
  return status === code ? user + system : null;
}
