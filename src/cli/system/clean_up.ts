import { constants } from "node:os";
import { setImmediate } from "node:timers/promises";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

const cleanUps = new Set<() => void>();

/**
 * Runs `cleanUp` if the process exits or is killed, until the returned function is called. A signal
 * still kills the process, unless the command handles it, as an `Interruption` does.
 */
export function addCleanUp(cleanUp: () => void): () => Promise<void> {
  if (cleanUps.size === 0) {
    for (const signal of SIGNALS) process.on(signal, onSignal);
    // Go first, because another listener may kill the process.
    process.prependListener("exit", runCleanUps);
  }
  cleanUps.add(cleanUp);
  return async () => {
    // Removing the listeners would discard a signal that is still pending.
    await waitForPendingIo();
    cleanUps.delete(cleanUp);
    if (cleanUps.size > 0) return;
    for (const signal of SIGNALS) process.off(signal, onSignal);
    process.off("exit", runCleanUps);
  };
}

function runCleanUps(): void {
  for (const cleanUp of cleanUps) cleanUp();
}

function onSignal(signal: (typeof SIGNALS)[number]): void {
  if (process.listenerCount(signal) > 1) return;
  runCleanUps();
  process.off(signal, onSignal);
  process.kill(process.pid, signal);
  // A container's first process survives its own signal, so exit with the code that shells use.
  process.exit(128 + constants.signals[signal]);
}

/**
 * Runs the listeners of any signals and data that have arrived. Node reads them only when it polls
 * for IO, which it is sure to do between two immediates.
 */
export async function waitForPendingIo(): Promise<void> {
  await setImmediate();
  await setImmediate();
}
