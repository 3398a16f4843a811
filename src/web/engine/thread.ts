import { faultOf, HANDLERS } from "./engine.ts";
import type { JobName, JobRequest, Jobs, Tell } from "./protocol.ts";

/** The engine's thread. Answers the jobs in order. A long one may tell its progress first. */

type Handler = (given: Jobs[JobName]["given"], tell: Tell) => unknown;

let queue: Promise<void> = Promise.resolve();

self.addEventListener("message", ({ data }: MessageEvent<JobRequest>) => {
  queue = queue.then(() => answer(data));
});

async function answer({ id, name, given }: JobRequest): Promise<void> {
  const tell: Tell = (percent) => self.postMessage({ id, percent });
  try {
    self.postMessage({ id, result: await (HANDLERS[name] as Handler)(given, tell) });
  } catch (error) {
    self.postMessage({ id, fault: faultOf(error) });
  }
}
