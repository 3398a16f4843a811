import { Problem } from "../../base/errors.ts";
import { HANDLERS } from "./engine.ts";
import type { JobError, ProgressCallback } from "./protocol.ts";

/** The engine's thread runs jobs in order. A long job may report progress before its result. */

interface JobRequest {
  readonly id: number;
  readonly name: keyof typeof HANDLERS;
  readonly input: unknown;
}

type Handler = (input: unknown, onProgress: ProgressCallback) => unknown;

let queue: Promise<void> = Promise.resolve();

self.addEventListener("message", ({ data }: MessageEvent<JobRequest>) => {
  queue = queue.then(() => handleJob(data));
});

async function handleJob({ id, name, input }: JobRequest): Promise<void> {
  const onProgress: ProgressCallback = (percent) => self.postMessage({ id, percent });
  try {
    self.postMessage({ id, result: await (HANDLERS[name] as Handler)(input, onProgress) });
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    const jobError: JobError = { items: error instanceof Problem ? error.items : [{ detail }] };
    self.postMessage({ id, error: jobError });
  }
}
