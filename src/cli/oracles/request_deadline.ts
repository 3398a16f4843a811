import { NoResponseError } from "../arguments/usage.ts";

/** Aborts requests after Ctrl-C or SIGTERM, so that a slow oracle can't delay the reports. */

export class DeadlineError extends NoResponseError {}

let deadline = new AbortController();

/** The signal that aborts requests to oracles, and the waits between retries. */
export function requestDeadline(): AbortSignal {
  return deadline.signal;
}

/** Aborts all current and future requests after this time. Returns a function that undoes this. */
export function endRequestsIn(milliseconds: number): () => void {
  const timer = setTimeout(() => deadline.abort(), milliseconds).unref();
  return () => {
    clearTimeout(timer);
    deadline = new AbortController();
  };
}
