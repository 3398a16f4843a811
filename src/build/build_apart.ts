import { spawnSync } from "node:child_process";
import { buildPage, pageStamp } from "./build_page.ts";
import { buildWorker } from "./build_worker.ts";

/**
 * Builds a stale web UI and Worker in a process of its own, because the bundler keeps some 600 MB until its process ends. If that
 * fails, they stay stale, and the caller's own build says why.
 */
export function buildApart(main: string): void {
  if (pageStamp().isCurrent) return;
  spawnSync(process.execPath, [import.meta.filename, main], { stdio: "ignore" });
}

if (import.meta.main) {
  await buildPage();
  await buildWorker(process.argv[2]);
}
