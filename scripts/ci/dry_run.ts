/**
 * Shows what would be deployed, without an account or a network: runs `wrangler deploy --dry-run`
 * for both environments, and prints the size of the Worker's parts. Fails if any of them is above
 * its limit, or if wrangler warns.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { MAX_KIB, MAX_TOTAL_KIB, workerSize } from "./worker_size.ts";

const ENVIRONMENTS = [
  ["the free plan", ""],
  ["the paid plan", "paid"],
] as const;

let hasFailed = false;

function checkLimit(what: string, value: number, max: number): void {
  const verdict = value <= max ? `at most ${max}` : `MORE THAN ${max}`;
  if (value > max) hasFailed = true;
  console.log(`  ${what.padEnd(44)}${value.toFixed(1).padStart(7)} KiB  ${verdict}`);
}

function wrangler(...args: string[]): string {
  const env = {
    ...process.env,
    NO_COLOR: "1",
    WRANGLER_SEND_METRICS: "false",
    WRANGLER_HIDE_BANNER: "true",
  };
  const words = ["scripts/support/wrangler.sh", ...args];
  const { status, stdout, stderr, error } = spawnSync("bash", words, { encoding: "utf8", env });
  if (error !== undefined) throw error;
  process.stderr.write(stderr);
  if (status !== 0) throw new Error(`wrangler exited with ${status}`);
  // Fail on any warning except the one about a proxy, which comes from the environment.
  if (/\[WARNING\] (?!Proxy)/.test(stripVTControlCharacters(stdout + stderr))) hasFailed = true;
  return stdout;
}

for (const [name, environment] of ENVIRONMENTS) {
  const folder = join("build/dry_run", environment === "" ? "free" : environment);
  // Delete the output of earlier runs, which would add to the sizes.
  rmSync(folder, { recursive: true, force: true });
  const output = wrangler("deploy", "--dry-run", "--env", environment, "--outdir", folder);
  const [upload] = /Total Upload: .*/.exec(output) ?? ["no upload"];
  console.log(`${name}: ${upload}`);
  const { main, largest, all } = workerSize(folder);
  checkLimit("the main module and its imports, gzip", main, MAX_KIB);
  checkLimit("the largest of the other modules, gzip", largest, MAX_KIB);
  checkLimit("all modules, gzip", all, MAX_TOTAL_KIB);
}
if (hasFailed) process.exitCode = 1;
