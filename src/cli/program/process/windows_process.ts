import type { ChildProcess, spawnSync } from "node:child_process";

/**
 * Kills a running program and its descendants on Windows, which has no process groups. Returns
 * false if it has already exited: Windows may then have given its id to another process.
 *
 * Only the launcher may call this, because its handle to the program reserves that id. It gets this
 * function as source text, so the function can't use anything else in this module.
 */
export function killWindowsTree(
  child: ChildProcess,
  run: typeof spawnSync,
  { SystemRoot = "C:\\Windows" }: NodeJS.ProcessEnv,
): boolean {
  if (child.exitCode !== null || child.signalCode !== null) return false;
  const maxSeconds = 10;
  // Use the full path, or Windows would prefer a taskkill.exe in the working directory.
  run(`${SystemRoot}\\System32\\taskkill.exe`, ["/f", "/t", "/pid", `${child.pid}`], {
    stdio: "ignore",
    windowsHide: true,
    timeout: maxSeconds * 1000,
  });
  // taskkill may have failed. Wine's has no /t.
  child.kill("SIGKILL");
  return true;
}
