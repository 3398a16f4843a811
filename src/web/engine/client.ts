import type { HANDLERS } from "./engine.ts";
import type { JobError, JobResponse, ProgressCallback } from "./protocol.ts";
import { explainLoadFailure, isModuleLoadError } from "./reload_after_deploy.ts";

type Handlers = typeof HANDLERS;

export type JobName = keyof Handlers;
export type JobInput<N extends JobName> = Parameters<Handlers[N]>[0];
export type JobResult<N extends JobName> = Awaited<ReturnType<Handlers[N]>>;

export class EngineError extends Error {
  readonly error: JobError;

  constructor(error: JobError) {
    super(error.items.map(({ detail }) => detail).join("; "));
    this.error = error;
  }
}

interface PendingJob {
  readonly request: { readonly id: number; readonly name: JobName; readonly input: unknown };
  resolve(result: never): void;
  reject(error: EngineError): void;
  readonly onProgress: ProgressCallback | undefined;
  readonly signal: AbortSignal | undefined;
}

/** How long a cancelled job may go on. Most end sooner than a new thread could start. */
const GRACE_MS = 200;

/** The thread runs these in order. */
const pendingJobs = new Map<number, PendingJob>();
let thread: Worker | null = null;
let nextJobId = 0;

/**
 * Runs a job in the engine's thread. Rejects with an EngineError. Once `signal` aborts, the promise
 * may never settle.
 */
export function runJob<N extends JobName>(
  name: N,
  input: JobInput<N>,
  onProgress?: ProgressCallback,
  signal?: AbortSignal,
): Promise<JobResult<N>> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return;
    signal?.addEventListener("abort", stopCancelledJob);
    post({ request: { id: nextJobId++, name, input }, resolve, reject, onProgress, signal });
  });
}

function post(job: PendingJob): void {
  thread ??= start();
  thread.postMessage(job.request);
  pendingJobs.set(job.request.id, job);
}

/** If the running job is cancelled but goes on, moves the wanted jobs to a new thread. */
function stopCancelledJob(): void {
  const [running] = pendingJobs.values();
  if (!running?.signal?.aborted) return;
  setTimeout(() => {
    if (!pendingJobs.has(running.request.id)) return;
    for (const job of stop()) if (!job.signal?.aborted) post(job);
  }, GRACE_MS);
}

/** Terminates the thread, and returns its unfinished jobs. */
function stop(): PendingJob[] {
  const jobs = [...pendingJobs.values()];
  thread?.terminate();
  thread = null;
  pendingJobs.clear();
  return jobs;
}

function start(): Worker {
  const worker = new Worker(new URL("./thread.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data }: MessageEvent<JobResponse>) => {
    const job = pendingJobs.get(data.id);
    if ("percent" in data) return job?.onProgress?.(data.percent);
    const failure =
      "error" in data && data.error.items.find(({ detail }) => isModuleLoadError(detail));
    if (failure) return void discard(worker, failure.detail);
    pendingJobs.delete(data.id);
    stopCancelledJob();
    if ("error" in data) job?.reject(new EngineError(data.error));
    else job?.resolve(data.result as never);
  });
  worker.addEventListener("error", ({ message }) => {
    void discard(worker, `the engine crashed or couldn't start${message ? `: ${message}` : ""}`);
  });
  return worker;
}

/**
 * Stops a thread that crashed or couldn't load its code, and rejects its jobs unless the page
 * reloads. The next job starts a new thread, because a browser may never retry a failed import.
 */
async function discard(worker: Worker, failure: string): Promise<void> {
  if (worker !== thread) return;
  const jobs = stop();
  const detail = await explainLoadFailure(failure);
  for (const { reject } of jobs) reject(new EngineError({ items: [{ detail }] }));
}
