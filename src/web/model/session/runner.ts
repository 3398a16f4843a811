import type { JobError } from "../../engine/protocol.ts";
import { IDLE, type Job, type JobOutcome, type Need, PENDING } from "./jobs.ts";

/** Runs a job until `signal` cancels it. Rejects with a JobError. */
export type Perform<E> = (
  job: Job<unknown, E>,
  signal: AbortSignal,
  onProgress: (percent: number) => void,
) => Promise<unknown>;

/** Starts the wanted jobs, cancels all others, and keeps the outcomes by key. */
export class JobRunner<E> {
  readonly #results = new Map<string, JobOutcome<unknown>>();
  readonly #wanted = new Map<object, readonly Job<unknown, E>[]>();
  readonly #started = new Map<string, { job: Job<unknown, E>; cancel: AbortController }>();
  readonly #perform: Perform<E>;
  readonly #onChange: (event: E | null) => void;

  /** `onChange` is called for each new outcome, with the event that it causes. */
  constructor(perform: Perform<E>, onChange: (event: E | null) => void) {
    this.#perform = perform;
    this.#onChange = onChange;
  }

  /** Runs `derive` on the results so far. The jobs that it asks for replace `owner`'s earlier ones. */
  derive<T>(owner: object, derive: (need: Need<E>) => T): T {
    const jobs: Job<unknown, E>[] = [];
    const value = derive(<R>(job: Job<R, E>) => {
      jobs.push(job);
      return (this.#results.get(job.key) ?? PENDING) as JobOutcome<R>;
    });
    if (jobs.length > 0) this.#wanted.set(owner, jobs);
    else this.#wanted.delete(owner);
    // Wait for the rest of a render, so that a job that moves to another owner isn't restarted.
    queueMicrotask(() => this.run());
    return value;
  }

  run(): void {
    const jobs = [...this.#wanted.values()].flat();
    const keys = new Set(jobs.map(({ key }) => key));
    for (const [key, { job }] of this.#started) {
      const isKept = job.isKept && this.#results.get(key)?.result != null;
      if (!keys.has(key) && !isKept) this.#forget(key);
    }
    for (const job of jobs) if (!this.#started.has(job.key)) this.#start(job);
  }

  /** Lets failed jobs run again, since the oracle may be back. */
  forgetFailures(): void {
    for (const [key, { error }] of this.#results) if (error !== null) this.#forget(key);
  }

  #forget(key: string): void {
    this.#started.get(key)?.cancel.abort();
    this.#started.delete(key);
    this.#results.delete(key);
  }

  #start(job: Job<unknown, E>): void {
    const cancel = new AbortController();
    this.#started.set(job.key, { job, cancel });
    const report = (outcome: JobOutcome<unknown>, event: E | null = null) => {
      if (cancel.signal.aborted) return;
      this.#results.set(job.key, outcome);
      this.#onChange(event);
    };
    this.#perform(job, cancel.signal, (percent) => report({ ...PENDING, percent })).then(
      (result) => report({ ...IDLE, result }, job.toEvent?.(result)),
      (error: JobError) => report({ ...IDLE, error }, job.toFailureEvent?.(error)),
    );
  }
}
