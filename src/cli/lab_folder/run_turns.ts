/**
 * Orders the runs of a recording, like a read-write lock. Parallel runs may interfere, for example
 * through a fixed file, and can do so the same way twice. So only a run that has no other beside it
 * can confirm an output.
 */
export class RunTurns {
  /** Whether any runs can overlap. */
  readonly isParallel: boolean;
  private lastAlone: Promise<unknown> = Promise.resolve();
  private allEnded: Promise<unknown> = Promise.resolve();

  constructor(isParallel: boolean) {
    this.isParallel = isParallel;
  }

  /** Calls `work` once the earlier calls of {@link alone} have ended. */
  beside<T>(work: () => Promise<T>): Promise<T> {
    const result = this.lastAlone.then(work);
    this.allEnded = endOf(this.allEnded, result);
    return result;
  }

  /** Calls `work` once all earlier calls have ended. Later calls wait for it. */
  alone<T>(work: () => Promise<T>): Promise<T> {
    const result = this.allEnded.then(work);
    this.lastAlone = endOf(result);
    this.allEnded = this.lastAlone;
    return result;
  }
}

/** Waits without keeping the results, which may be large dumps. */
async function endOf(...works: readonly Promise<unknown>[]): Promise<void> {
  await Promise.allSettled(works);
}
