import type { HANDLERS } from "./engine.ts";
import type { JobError, JobResponse, ProgressCallback } from "./protocol.ts";
import { isModuleLoadError, reloadOnce } from "./reload_after_deploy.ts";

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
  if (pendingJobs.size === 0) return;
  thread?.terminate();
  thread = null;
  pendingJobs.clear();
}

function start(): Worker {
  let isStarted = false;
  const worker = new Worker(new URL("./thread.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data }: MessageEvent<JobResponse>) => {
    const job = pendingJobs.get(data.id);
    if ("percent" in data) return job?.onProgress?.(data.percent);
    pendingJobs.delete(data.id);
    isStarted = true;
    if ("error" in data) {
      const { error } = data;
      if (!error.items.some(({ detail }) => isModuleLoadError(detail)) || !reloadOnce()) {
        job?.reject(new EngineError(error));
      }
    } else job?.resolve(data.result as never);
  });
  worker.addEventListener("error", ({ message }) => {
    if (!isStarted && reloadOnce()) return;
    // Discard a thread that never started, so that the next job tries a new one.
    if (!isStarted && thread === worker) thread = null;
    const detail = `the engine crashed or couldn't start: ${message}`;
    const error = new EngineError({ items: [{ detail }] });
    for (const { reject } of pendingJobs.values()) reject(error);
    pendingJobs.clear();
  });
  return worker;
}
