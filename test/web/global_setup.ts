import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { buildWorker } from "../../src/build/build_worker.ts";

/** Builds the page and the Worker once, before the tests run in parallel. */
export async function setup(): Promise<void> {
  // Needs its own process: the tests' module runner rewrites Vite's code, and some of that becomes part of the page.
  const script = join(import.meta.dirname, "../../scripts/page.ts");
  execFileSync(process.execPath, [script], { stdio: "inherit" });
  await buildWorker();
}
