import { randomUUID } from "node:crypto";
import { readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { RunContext } from "../../base/run_context.ts";
import { notice } from "../usage.ts";

const LOCK_FILE = ".assay-record";
const POLL_MILLISECONDS = 100;
/** How often the lock's owner touches the file. */
const HEARTBEAT_MILLISECONDS = 5_000;
/**
 * An owner with no heartbeat for this long counts as dead. Pids don't work across machines or
 * containers.
 */
const STALE_MILLISECONDS = 60_000;

interface LockOptions {
  readonly staleMilliseconds?: number;
  /** Lets a signal end the wait. */
  readonly runContext?: RunContext;
}

/**
 * Runs `work` while holding the folder's lock file. Waits, with a notice, if another `assay record`
 * holds it. Removes stale locks.
 */
export async function withFolderLock<T>(
  folder: string,
  work: () => Promise<T>,
  { staleMilliseconds = STALE_MILLISECONDS, runContext }: LockOptions = {},
): Promise<T> {
  const file = join(folder, LOCK_FILE);
  const lockText = JSON.stringify({ pid: process.pid, host: hostname(), id: randomUUID() });
  let known = { heartbeat: "", since: 0, isReported: false };
  for (;;) {
    const created = create(file, lockText);
    if (created === "unwritable") return work();
    if (created === "new") break;
    const owner = readLock(file);
    if (owner === null) continue;
    if (owner.heartbeat !== known.heartbeat)
      known = { ...known, heartbeat: owner.heartbeat, since: performance.now() };
    const isStale = performance.now() - known.since > staleMilliseconds;
    if (isStale || isDead(owner.text)) {
      remove(file, owner.text);
      continue;
    }
    if (!known.isReported) {
      notice(`assay record: waiting for ${nameOf(owner.text)} to finish recording ${folder}`);
      known.isReported = true;
    }
    await runContext?.pause();
    await setTimeout(POLL_MILLISECONDS);
  }
  const heartbeatTimer = setInterval(() => {
    const now = new Date();
    try {
      utimesSync(file, now, now);
    } catch {
      // The next heartbeat may succeed.
    }
  }, HEARTBEAT_MILLISECONDS).unref();
  const end = (): void => remove(file, lockText);
  process.on("exit", end);
  try {
    return await work();
  } finally {
    clearInterval(heartbeatTimer);
    process.off("exit", end);
    end();
  }
}

/**
 * Creates the lock file. Returns `known` if it exists, or `unwritable` for a read-only folder,
 * where nothing can change, so no lock is needed.
 */
function create(file: string, text: string): "new" | "known" | "unwritable" {
  try {
    writeFileSync(file, text, { flag: "wx" });
    return "new";
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EEXIST" ? "known" : "unwritable";
  }
}

/**
 * The lock file's content, and a value that changes with each heartbeat; null if there is no file.
 */
function readLock(file: string): { readonly text: string; readonly heartbeat: string } | null {
  try {
    const text = readFileSync(file, "utf8");
    return { text, heartbeat: `${text} ${statSync(file).mtimeMs}` };
  } catch {
    return null;
  }
}

/** Removes the lock file if it still contains `text`. Another process may have replaced it. */
function remove(file: string, text: string): void {
  const moved = `${file}-${randomUUID()}`;
  try {
    if (readFileSync(file, "utf8") !== text) return;
    renameSync(file, moved);
    if (readFileSync(moved, "utf8") === text) rmSync(moved);
    else renameSync(moved, file);
  } catch {
    // Another process has removed the file.
  }
}

interface Owner {
  readonly pid: number;
  readonly host: string;
}

function parseOwner(text: string): Owner | null {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Whether the owner ran on this machine and has exited. */
function isDead(text: string): boolean {
  const owner = parseOwner(text);
  if (owner?.host !== hostname()) return false;
  try {
    process.kill(owner.pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

function nameOf(text: string): string {
  const owner = parseOwner(text);
  if (owner === null) return "another process";
  return `process ${owner.pid}${owner.host === hostname() ? "" : ` on ${owner.host}`}`;
}
