import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import type { Writable } from "node:stream";

/**
 * A watchdog script. The line `+ ID` registers a process, and `- ID` unregisters it. Its input
 * closes when Assay exits for any reason; the script then kills the processes that are still
 * registered.
 */
const GUARD_SCRIPT = `
left=
while read -r change id; do
  if [ "$change" = + ]; then left="$left $id"; continue; fi
  kept=
  for one in $left; do [ "$one" = "$id" ] || kept="$kept $one"; done
  left=$kept
done
for one in $left; do kill -s KILL -- "$one"; done`;

let input: Writable | null = null;

/** Starts the watchdog if it isn't running. That is slow, so call this before spawning a child. */
export function startGuard(): void {
  if (input !== null || process.platform === "win32") return;
  // Detach the watchdog, so that it survives when our process group is killed.
  const child = spawn("sh", ["-c", GUARD_SCRIPT], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  child.on("error", () => {});
  child.stdin.on("error", () => {});
  child.unref();
  (child.stdin as Socket).unref();
  input = child.stdin;
}

/**
 * Has the watchdog kill process `id` (a group, if negative) when Assay exits, even by kill -9. Call
 * the returned function once that process has exited.
 */
export function guardProcess(id: number): () => void {
  startGuard();
  input?.write(`+ ${id}\n`);
  return () => void input?.write(`- ${id}\n`);
}
