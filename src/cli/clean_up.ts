import { constants } from "node:os";
import { setImmediate } from "node:timers/promises";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Runs `work`, and then `cleanUp`, even if the process exits or gets a signal first. The signal
 * still kills the process, unless the command handles it, as an `Interruption` does.
 */
export async function withCleanUp<T>(work: () => Promise<T>, cleanUp: () => void): Promise<T> {
  const removers = SIGNALS.map((signal) => cleanUpOnSignal(signal, cleanUp));
  // Go first, because another listener may kill the process.
  process.prependListener("exit", cleanUp);
  try {
    return await work();
  } finally {
    cleanUp();
    // Removing the listeners would discard a signal that is still pending.
    await handlePendingSignals();
    process.off("exit", cleanUp);
    for (const removeListener of removers) removeListener();
  }
}

/** Listens for a signal, and returns a function that removes the listener. */
function cleanUpOnSignal(signal: NodeJS.Signals, cleanUp: () => void): () => void {
  const listener = (): void => {
    if (process.listenerCount(signal) > 1) return;
    cleanUp();
    process.off(signal, listener);
    process.kill(process.pid, signal);
    // A container's first process survives its own signal, so exit with the code that shells use.
    process.exit(128 + constants.signals[signal]);
  };
  process.on(signal, listener);
  return () => void process.off(signal, listener);
}

/**
 * Runs the listeners of any signals that arrived during synchronous work. Node reads signals only
 * when it polls for IO, which it is sure to do between two immediates.
 */
export async function handlePendingSignals(): Promise<void> {
  await setImmediate();
  await setImmediate();
}
