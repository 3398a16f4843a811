import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { buildWorker } from "../../src/build/build_worker.ts";

/** Builds the web UI and the Worker once, before the tests run in parallel. */
export async function setup(): Promise<void> {
  // Build in a subprocess: Vitest rewrites Vite's code, some of which ends up in the bundle.
  const script = join(import.meta.dirname, "../../scripts/support/page.ts");
  execFileSync(process.execPath, [script], { stdio: "inherit" });
  await buildWorker();
}
