import { setImmediate } from "node:timers/promises";
import { InterruptedError, type RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import { type Invocation, warn } from "../arguments/usage.ts";
import { endRequestsIn } from "../oracles/request_deadline.ts";
import { allowPrograms, stopPrograms } from "../program/process/launcher.ts";

/** A second Ctrl-C within this time counts as the first: a terminal and npm may both send it. */
const DEBOUNCE_MILLISECONDS = 500;
/** The exit code that shells use for SIGINT. */
const SIGINT_EXIT_CODE = 130;
/** After SIGTERM, exit within this time regardless: nobody may be there to send a second signal. */
const GRACE_MILLISECONDS = 10_000;
/** After a signal, a remote oracle gets this long to decide the finished cases. */
const ORACLE_GRACE_MILLISECONDS = 3_000;

/**
 * For a command that Ctrl-C simply kills. The status line must be erased first, and its signal
 * listener can only run when a computation pauses.
 */
export const PAUSING_CONTEXT: RunContext = {
  counter: new YieldCounter(),
  pause: () => setImmediate(),
};

/**
 * Handles Ctrl-C and SIGTERM: the first signal ends the work and keeps the results so far. A later
 * Ctrl-C ends the process.
 */
export class Interruption {
  /** Its `pause` throws after a signal, which stops long computations. */
  readonly runContext: RunContext = {
    counter: new YieldCounter(),
    pause: async () => {
      await setImmediate();
      if (this.isOver) throw new InterruptedError();
    },
  };
  private readonly now: () => number;
  private since: number | null = null;
  private liftDeadline: (() => void) | null = null;

  private readonly onInterrupt = (): void => {
    const isRepeated = performance.now() - (this.since ?? Infinity) > DEBOUNCE_MILLISECONDS;
    this.endWork();
    if (isRepeated) process.exit(SIGINT_EXIT_CODE);
  };

  /** Ignores a repeated SIGTERM, because `timeout` and wrapper scripts can deliver it twice. */
  private readonly onTerminate = (): void => {
    if (!this.isOver) warn("assay: received SIGTERM; stopping");
    // Re-raise SIGTERM on exit, so that the sender doesn't mistake the exit code for a verdict.
    process.once("exit", () => {
      process.removeAllListeners("SIGTERM");
      process.kill(process.pid, "SIGTERM");
    });
    setTimeout(() => process.exit(), GRACE_MILLISECONDS).unref();
    this.endWork();
  };

  constructor(now: () => number) {
    this.now = now;
    process.on("SIGINT", this.onInterrupt).on("SIGTERM", this.onTerminate);
  }

  get isOver(): boolean {
    return this.since !== null;
  }

  /** Returns a function that is true until `seconds` have passed or Ctrl-C is pressed. */
  startTimeLimit(seconds: number): () => boolean {
    const end = this.now() + 1000 * seconds;
    return () => !this.isOver && this.now() < end;
  }

  /**
   * Runs `work`, which must use this run context. Returns null if a signal stops or precedes it.
   */
  async unlessInterrupted<T>(work: () => Promise<T>): Promise<T | null> {
    if (this.isOver) return null;
    try {
      return await work();
    } catch (error) {
      if (error instanceof InterruptedError) return null;
      throw error;
    }
  }

  /** Restores the usual effect of the signals. */
  end(): void {
    process.off("SIGINT", this.onInterrupt).off("SIGTERM", this.onTerminate);
    this.liftDeadline?.();
    allowPrograms();
  }

  private endWork(): void {
    stopPrograms();
    this.since ??= performance.now();
    this.liftDeadline ??= endRequestsIn(ORACLE_GRACE_MILLISECONDS);
  }
}

/** Wraps a command so that the first Ctrl-C or SIGTERM stops its work but lets it report. */
export function interruptible(
  run: (call: Invocation, interruption: Interruption) => Promise<number>,
): (call: Invocation) => Promise<number> {
  return (call) => {
    const interruption = new Interruption(call.effort.now);
    return run(call, interruption).finally(() => interruption.end());
  };
}
