import { AsyncLocalStorage } from "node:async_hooks";
import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { guardProcess, startGuard } from "../system/guard.ts";

/** One workerd process. */
export interface Workerd {
  readonly process: ChildProcess;
  /** Resolves with how it ended, such as "was killed by SIGKILL". */
  readonly ended: Promise<string>;
}

/**
 * Tracks the workerd processes of one Miniflare, which doesn't expose them, and starts a new one
 * after each crash. None of them outlives Assay.
 */
export class WorkerdWatcher {
  /** The process that started last; null before the first one. */
  latest: Workerd | null = null;
  /** Tells our processes from those that a user's test or another oracle starts. */
  private readonly context = new AsyncLocalStorage<true>();

  private readonly onChild = (message: unknown): void => {
    if (this.context.getStore() === undefined) return;
    const { process: child } = message as { readonly process: ChildProcess };
    child.once("spawn", () => {
      // Go by the subcommand, because MINIFLARE_WORKERD_PATH can give the file any name.
      if (child.spawnargs[1] !== "serve") return;
      child.once("exit", guardProcess(child.pid as number));
      this.latest = { process: child, ended: describeEnd(child) };
    });
  };

  /** Calls `create`, and watches the processes that result from it until `close` is called. */
  watch<T>(create: () => T): T {
    startGuard();
    subscribe("child_process", this.onChild);
    return this.context.run(true, create);
  }

  close(): void {
    unsubscribe("child_process", this.onChild);
    this.context.disable();
  }
}

function describeEnd(child: ChildProcess): Promise<string> {
  return new Promise((resolve) => {
    child.once("exit", (code, signal) =>
      resolve(signal === null ? `exited with code ${code}` : `was killed by ${signal}`),
    );
  });
}
