import { spawnSync } from "node:child_process";
import { buildPage, pageStamp } from "./build_page.ts";
import { buildWorker } from "./build_worker.ts";

/**
 * Rebuilds a stale web UI and Worker in a child process, because the bundler holds about 600 MB
 * until it exits. Failures are ignored: the caller's own build then reports them.
 */
export function buildInChildProcess(main: string): void {
  if (pageStamp().isCurrent) return;
  spawnSync(process.execPath, [import.meta.filename, main], { stdio: "ignore" });
}

if (import.meta.main) {
  await buildPage();
  await buildWorker(process.argv[2]);
}
