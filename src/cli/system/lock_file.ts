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
import { setTimeout } from "node:timers/promises";
import type { RunContext } from "../../base/run_context.ts";
import { notice, UsageError } from "../arguments/usage.ts";
import { addCleanUp } from "./clean_up.ts";

const POLL_MILLISECONDS = 100;
/** How often the lock's owner touches the file. */
const HEARTBEAT_MILLISECONDS = 5_000;
/**
 * An owner with no heartbeat for this long counts as dead. Pids don't work across machines or
 * containers.
 */
const STALE_MILLISECONDS = 60_000;

export interface LockOptions {
  /** Builds the notice about waiting for an owner, such as `process 12`. */
  readonly describeWait: (owner: string) => string;
  readonly staleMilliseconds?: number;
  /** Lets a signal end the wait. */
  readonly runContext?: RunContext;
}

export interface HeldLock {
  /**
   * Throws if the lock was lost, as it is when this process was suspended for long enough to count
   * as dead. Call this just before writing.
   */
  confirm(): void;
}

/**
 * Runs `work` while holding a lock file. Waits, with a notice, if another process holds it, and
 * removes stale locks. Throws a UsageError if it can't take the lock, unless its folder is
 * read-only: then `work` runs without one.
 */
export async function withLockFile<T>(
  file: string,
  work: (lock: HeldLock) => Promise<T>,
  options: LockOptions,
): Promise<T> {
  const lockText = JSON.stringify({ pid: process.pid, host: hostname(), id: randomUUID() });
  let heartbeatTimer: NodeJS.Timeout | undefined;
  const unlock = (): void => {
    clearInterval(heartbeatTimer);
    remove(file, lockText);
  };
  const removeCleanUp = addCleanUp(unlock);
  try {
    const failure = await acquire(file, lockText, options);
    if (failure === null) heartbeatTimer = startHeartbeat(file);
    else if (!isReadOnly(file)) throw new UsageError(failure);
    return await work({
      confirm() {
        if (failure === null && readLock(file)?.text !== lockText)
          throw new UsageError(`another process removed the lock ${file}; run the command again`);
      },
    });
  } finally {
    unlock();
    await removeCleanUp();
  }
}

/** Waits for the lock and takes it. Returns null on success, or else the reason for giving up. */
async function acquire(
  file: string,
  lockText: string,
  { describeWait, staleMilliseconds = STALE_MILLISECONDS, runContext }: LockOptions,
): Promise<string | null> {
  let known = { heartbeat: "", since: 0, isReported: false };
  for (;;) {
    const error = create(file, lockText);
    if (error === null) return null;
    if (error.code !== "EEXIST") return `can't write ${file}: ${error.message}`;
    const owner = readLock(file);
    if (owner !== null && owner.heartbeat !== known.heartbeat)
      known = { ...known, heartbeat: owner.heartbeat, since: performance.now() };
    const isStale = performance.now() - known.since > staleMilliseconds;
    if (owner !== null && (isStale || isDead(owner.text ?? ""))) {
      // Leave an unreadable lock: only its content could show that nobody has just replaced it.
      if (owner.text === null || !remove(file, owner.text))
        return `can't remove the stale lock ${file}; delete it, and run the command again`;
    } else if (!known.isReported) {
      notice(describeWait(nameOf(owner?.text ?? "")));
      known.isReported = true;
    }
    // Wait on every path, so that signals get through.
    await runContext?.pause();
    await setTimeout(POLL_MILLISECONDS);
  }
}

/** The errors for creating a file in a read-only folder, or in a served lab, which has none. */
const READ_ONLY = ["EACCES", "EPERM", "EROFS", "ENOENT"];

/**
 * Tries to create a file, because permissions don't show what a sandbox or file server allows. A
 * full disk isn't read-only, since space may be freed during the work.
 */
function isReadOnly(file: string): boolean {
  const probe = `${file}-${randomUUID()}`;
  const error = create(probe, "");
  if (error === null) rmSync(probe);
  return READ_ONLY.includes(error?.code ?? "");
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

/** Creates a file that doesn't exist yet. Returns the error, or null on success. */
function create(file: string, text: string): NodeJS.ErrnoException | null {
  // Create the file before writing it, to be sure that a file left empty is this process's own.
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, "wx");
    writeAndClose(descriptor, text);
    return null;
  } catch (error) {
    if (descriptor !== undefined) rmSync(file, { force: true });
    return error as NodeJS.ErrnoException;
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
