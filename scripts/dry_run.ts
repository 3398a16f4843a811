/**
 * Shows what would be deployed, without an account or a network: runs `wrangler deploy --dry-run` for both environments, and
 * prints the size of the Worker's parts and the CPU time of its start. Fails if any of them is above its limit.
 */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { MAX_KIB, MAX_TOTAL_KIB, workerSize } from "./support/worker_size.ts";
import { CAN_MEASURE_CPU, measureStartupCpu } from "./support/workerd_cpu.ts";

/** Our CPU budget for startup, including warm-up. */
const STARTUP_BUDGET_MS = 500;
/** The budget is for a machine that starts an empty Worker in this time. Slower machines get proportionally more. */
const REFERENCE_BASELINE_MS = 165;
/** The platform rejects a Worker that needs more, so the budget never exceeds this. */
const PLATFORM_STARTUP_MS = 1000;

const ENVIRONMENTS = [
  ["the free plan", ""],
  ["the paid plan", "paid"],
] as const;

let isOverLimit = false;

function checkLimit(what: string, value: number, unit: string, max: number): void {
  const verdict = value <= max ? `at most ${max}` : `MORE THAN ${max}`;
  if (value > max) isOverLimit = true;
  console.log(`  ${what.padEnd(44)}${value.toFixed(1).padStart(7)} ${unit}  ${verdict}`);
}

async function checkStartup(): Promise<void> {
  const { baseline, oracle } = await measureStartupCpu();
  const slowdown = Math.max(1, baseline / REFERENCE_BASELINE_MS);
  const max = Math.min(Math.round(STARTUP_BUDGET_MS * slowdown), PLATFORM_STARTUP_MS);
  console.log(`the start in workerd: an empty Worker takes ${baseline.toFixed(1)} ms of CPU`);
  checkLimit("CPU that the oracle adds", oracle, "ms ", max);
}

function wrangler(...args: string[]): string {
  const env = {
    ...process.env,
    NO_COLOR: "1",
    WRANGLER_SEND_METRICS: "false",
    WRANGLER_HIDE_BANNER: "true",
  };
  return execFileSync("wrangler", args, {
    encoding: "utf8",
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
}

for (const [name, environment] of ENVIRONMENTS) {
  const folder = join("build/dry_run", environment === "" ? "free" : environment);
  // Files from an earlier run must not count.
  rmSync(folder, { recursive: true, force: true });
  const output = wrangler("deploy", "--dry-run", "--env", environment, "--outdir", folder);
  const [upload] = /Total Upload: .*/.exec(output) ?? ["no upload"];
  console.log(`${name}: ${upload}`);
  const { main, largest, all } = workerSize(folder);
  checkLimit("the main module and its imports, gzip", main, "KiB", MAX_KIB);
  checkLimit("the largest of the other modules, gzip", largest, "KiB", MAX_KIB);
  checkLimit("all modules, gzip", all, "KiB", MAX_TOTAL_KIB);
}
if (CAN_MEASURE_CPU) await checkStartup();
else console.log("  CPU of the start: left out, there is no /proc here");
if (isOverLimit) process.exitCode = 1;
