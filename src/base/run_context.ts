import { LIMITS } from "./limits.ts";
import { finished, type Work, type YieldCounter } from "./work.ts";

/** Gives a long computation its budgets, and lets it yield to other work. */
export interface RunContext {
  /**
   * The work budget of a diagnosis. LIMITS.diagnosis_work is the default and the maximum. A lower
   * value also switches searches off: see {@link hasSmallBudget}.
   */
  readonly diagnosis_work?: number | undefined;
  /** Whether the work shares a Worker with other requests, in which case lower limits apply. */
  readonly isServed?: true;
  /** Reads a file from the cause index (precomputed diagnoses); null if it is missing. */
  readonly readIndex?: ((path: string) => Promise<string | null>) | undefined;
  /** Multiplies the limits for searching mutations; 1 by default. */
  readonly budgetFactor?: number;
  /**
   * Counts work since the last pause. It is shared by all runs, because a request may need
   * thousands that are each too short to trigger a pause.
   */
  readonly counter: YieldCounter;
  /** Awaited before the work begins. */
  begin?(): Promise<void>;
  /**
   * Awaited before work that may take seconds. Check caches again afterwards: another request may
   * have computed the same result.
   */
  queue?(): Promise<void>;
  /** Awaited between two time slices. Throws to abort the work. */
  pause(): Promise<void>;
  /** Replaces `pause` for work that needs little memory: see {@link lightRunContext}. */
  giveWay?(): Promise<void>;
}

type BudgetSetting = Pick<RunContext, "diagnosis_work"> | undefined;

/** The work budget that applies to a diagnosis. */
export function workBudgetOf(runContext: BudgetSetting): number {
  return Math.min(runContext?.diagnosis_work ?? LIMITS.diagnosis_work, LIMITS.diagnosis_work);
}

/**
 * Whether the budget is below the default, by however little. A diagnosis then skips the searches
 * that take many runs, such as the one for mutations, and relies on the cause index instead.
 */
export function hasSmallBudget(runContext: BudgetSetting): boolean {
  return workBudgetOf(runContext) < LIMITS.diagnosis_work;
}

/** Thrown by `pause` if the user interrupts the work to get the results so far. */
export class InterruptedError extends Error {}

/**
 * Adapts a context for work that needs little memory. Such work yields to other requests, but never
 * waits for them to finish.
 */
export function lightRunContext(runContext: RunContext | undefined): RunContext | undefined {
  return runContext?.giveWay === undefined
    ? runContext
    : { ...runContext, pause: runContext.giveWay.bind(runContext) };
}

/** Runs work to its end, pausing between time slices. Without a `runContext`, it never pauses. */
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
