import type { HANDLERS } from "./engine.ts";
import type { JobError, JobResponse, ProgressCallback } from "./protocol.ts";
import { isModuleLoadError, reloadIfOutdated } from "./reload_after_deploy.ts";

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
  resolve(result: never): void;
  reject(error: EngineError): void;
  readonly onProgress: ProgressCallback | undefined;
}

const pendingJobs = new Map<number, PendingJob>();
let thread: Worker | null = null;
let nextJobId = 0;

/** Runs a job in the engine's thread. Rejects with an EngineError. */
export function runJob<N extends JobName>(
  name: N,
  input: JobInput<N>,
  onProgress?: ProgressCallback,
): Promise<JobResult<N>> {
  thread ??= start();
  const id = nextJobId++;
  thread.postMessage({ id, name, input });
  return new Promise((resolve, reject) => pendingJobs.set(id, { resolve, reject, onProgress }));
}

/** Cancels all pending jobs by terminating the engine's thread. Their promises never settle. */
export function cancelJobs(): void {
  if (pendingJobs.size > 0) stop();
}

function stop(): void {
  thread?.terminate();
  thread = null;
  pendingJobs.clear();
}

function start(): Worker {
  const worker = new Worker(new URL("./thread.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data }: MessageEvent<JobResponse>) => {
    const job = pendingJobs.get(data.id);
    if ("percent" in data) return job?.onProgress?.(data.percent);
    if ("error" in data && data.error.items.some(({ detail }) => isModuleLoadError(detail))) {
      return void discard(worker, data.error);
    }
    pendingJobs.delete(data.id);
    if ("error" in data) job?.reject(new EngineError(data.error));
    else job?.resolve(data.result as never);
  });
  worker.addEventListener("error", ({ message }) => {
    const detail = `the engine crashed or couldn't start: ${message}`;
    void discard(worker, { items: [{ detail }] });
  });
  return worker;
}

/**
 * Stops a thread that crashed or couldn't load its code, and rejects its jobs unless the page
 * reloads. The next job starts a new thread, because a browser may never retry a failed import.
 */
async function discard(worker: Worker, error: JobError): Promise<void> {
  if (worker !== thread) return;
  const jobs = [...pendingJobs.values()];
  stop();
  if (await reloadIfOutdated()) return;
  for (const { reject } of jobs) reject(new EngineError(error));
}
