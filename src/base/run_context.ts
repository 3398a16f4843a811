import { finished, type Work, type YieldCounter } from "./work.ts";

/** Lets long work take turns with other work. */
export interface RunContext {
  /** The most work for a diagnosis; LIMITS.diagnosis_work by default. */
  readonly diagnosis_work?: number | undefined;
  /** Whether the work shares a Worker's memory and time with others. Then lower limits hold. */
  readonly isServed?: true;
  /** Reads a file of the cause index, which saves a diagnosis most of its work; null if it is missing. */
  readonly readIndex?: ((path: string) => Promise<string | null>) | undefined;
  /** Multiplies the limits for searching mutations; 1 by default. */
  readonly patience?: number;
  /**
   * Counts the work since the last pause, over all runs: an answer may take thousands of short runs, none of which would pause
   * by itself.
   */
  readonly counter: YieldCounter;
  /** Is awaited before the work begins. */
  begin?(): Promise<void>;
  /**
   * Is awaited before work that may take seconds. Another request may meanwhile have found the same answer, so look again
   * afterwards.
   */
  queue?(): Promise<void>;
  /** Is awaited between two time slices. An error that it throws ends the work. */
  pause(): Promise<void>;
  /** Replaces `pause` for work that needs little memory: see {@link lightRunContext}. */
  giveWay?(): Promise<void>;
}

/** The run context for work that takes little memory: it takes turns with others, but never waits until they have finished. */
export function lightRunContext(runContext: RunContext | undefined): RunContext | undefined {
  return runContext?.giveWay === undefined
    ? runContext
    : { ...runContext, pause: runContext.giveWay.bind(runContext) };
}

/** Runs work with the pauses of `runContext`, or without any if there is none. */
export async function runInSlices<T>(
  work: Work<T>,
  runContext: RunContext | undefined,
): Promise<T> {
  if (runContext === undefined) return finished(work);
  await runContext.begin?.();
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    await runContext.pause();
  }
}
