import type { Context } from "hono";
import type { ProblemCode } from "../../base/errors.ts";
import { bindingsOf } from "./bindings.ts";

/** The context variable in which a handler stores its number of time slices for the log. */
export const SLICE_COUNT_KEY = "pieces";

export interface RequestLogEntry {
  readonly operation: string;
  /** The lab's id if it is built in; otherwise null. */
  readonly lab: string | null;
  readonly status: number;
  /** The Problem's code, for an error response. */
  readonly code: ProblemCode | null;
}

/** Whether to log requests; off when running locally. Dashboard variables arrive as strings. */
export function isLogged(c: Context): boolean {
  return String(bindingsOf(c).REQUEST_LOG) === "true";
}

/**
 * Logs a request as one line of JSON. It contains nothing that the client wrote, only names from our registries and numbers.
 * `pieces` is how often the request paused for others (base/work.ts).
 */
export function logRequest(c: Context, entry: RequestLogEntry, headers: Headers): void {
  const verdict = headers.get("Assay-Verdict");
  const from = headers.get("Assay-Expected");
  const pieces = (c.get(SLICE_COUNT_KEY) as number | undefined) ?? 0;
  console.log(JSON.stringify({ ...entry, verdict, expected: from, pieces }));
}
