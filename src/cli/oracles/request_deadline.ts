import { NoResponseError } from "../usage.ts";

/** After Ctrl-C or SIGTERM, a busy or silent oracle must not hold up the reports. */

/** The deadline has ended a request. */
export class DeadlineError extends NoResponseError {}

let deadline = new AbortController();

/** Aborts requests to oracles, and the pauses between their tries. */
export function requestDeadline(): AbortSignal {
  return deadline.signal;
}

/** Ends all requests after this time, also those that begin later. Returns a function that lifts the deadline. */
export function endRequestsIn(milliseconds: number): () => void {
  const timer = setTimeout(() => deadline.abort(), milliseconds).unref();
  return () => {
    clearTimeout(timer);
    deadline = new AbortController();
  };
}
