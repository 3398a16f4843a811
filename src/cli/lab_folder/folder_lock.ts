import { randomUUID } from "node:crypto";
import {
  closeSync,
  lstatSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { RunContext } from "../../base/run_context.ts";
import { withCleanUp } from "../clean_up.ts";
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
 * holds it. Removes stale locks. If it can't take the lock, it runs `work` without one.
 */
export function withFolderLock<T>(
  folder: string,
  work: () => Promise<T>,
  options: LockOptions = {},
): Promise<T> {
  const file = join(folder, LOCK_FILE);
  const lockText = JSON.stringify({ pid: process.pid, host: hostname(), id: randomUUID() });
  let heartbeatTimer: NodeJS.Timeout | undefined;
  const lockAndWork = async (): Promise<T> => {
    if (await acquire(folder, lockText, options)) heartbeatTimer = startHeartbeat(file);
    return work();
  };
  return withCleanUp(lockAndWork, () => {
    clearInterval(heartbeatTimer);
    remove(file, lockText);
  });
}

/**
 * Waits until the lock file can be created. Returns false if the folder is unwritable, or if a dead
 * lock can't be read or removed. An unreadable lock may be in a writable folder; then nothing keeps
 * two processes from writing at once.
 */
async function acquire(
  folder: string,
  lockText: string,
  { staleMilliseconds = STALE_MILLISECONDS, runContext }: LockOptions,
): Promise<boolean> {
  const file = join(folder, LOCK_FILE);
  let known = { heartbeat: "", since: 0, isReported: false };
  for (;;) {
    const created = create(file, lockText);
    if (created !== "known") return created === "new";
    const owner = readLock(file);
    if (owner !== null && owner.heartbeat !== known.heartbeat)
      known = { ...known, heartbeat: owner.heartbeat, since: performance.now() };
    const isStale = performance.now() - known.since > staleMilliseconds;
    if (owner !== null && (isStale || isDead(owner.text ?? ""))) {
      if (owner.text === null || !remove(file, owner.text)) return false;
    } else if (!known.isReported) {
      const name = nameOf(owner?.text ?? "");
      notice(`assay record: waiting for ${name} to finish recording ${folder}`);
      known.isReported = true;
    }
    // Wait on every path, so that signals get through.
    await runContext?.pause();
    await setTimeout(POLL_MILLISECONDS);
  }
}

function startHeartbeat(file: string): NodeJS.Timeout {
  return setInterval(() => {
    const now = new Date();
    try {
      utimesSync(file, now, now);
    } catch {
      // The next heartbeat may succeed.
    }
  }, HEARTBEAT_MILLISECONDS).unref();
}

/**
 * Creates the lock file. Returns `known` if it exists, or `unwritable` for a read-only folder or a
 * full disk, where nothing can change, so no lock is needed.
 */
function create(file: string, text: string): "new" | "known" | "unwritable" {
  // Create the file before writing it, to be sure that a file left empty is this process's own.
  let descriptor: number;
  try {
    descriptor = openSync(file, "wx");
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EEXIST" ? "known" : "unwritable";
  }
  try {
    writeAndClose(descriptor, text);
    return "new";
  } catch {
    rmSync(file, { force: true });
    return "unwritable";
  }
}

function writeAndClose(descriptor: number, text: string): void {
  try {
    writeFileSync(descriptor, text);
  } finally {
    closeSync(descriptor);
  }
}

interface Lock {
  /** The file's content; null if it can't be read, as when another user owns it. */
  readonly text: string | null;
  /** Changes with each heartbeat. */
  readonly heartbeat: string;
}

/** Returns null if there is no lock file. */
function readLock(file: string): Lock | null {
  let text: string | null = null;
  try {
    text = readFileSync(file, "utf8");
  } catch {
    // The file's time still shows whether its owner is alive.
  }
  try {
    return { text, heartbeat: `${text} ${lstatSync(file).mtimeMs}` };
  } catch {
    return null;
  }
}

/**
 * Removes the lock file if it still contains `text`: another process may have replaced it. Returns
 * false if the lock can't be removed.
 */
function remove(file: string, text: string): boolean {
  const moved = `${file}-${randomUUID()}`;
  try {
    if (readFileSync(file, "utf8") !== text) return true;
    renameSync(file, moved);
    if (readFileSync(moved, "utf8") === text) rmSync(moved);
    else renameSync(moved, file);
    return true;
  } catch (error) {
    // Another process may have removed the file.
    return (error as NodeJS.ErrnoException).code === "ENOENT";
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
