import type { Context } from "hono";
import type { ProblemCode } from "../../base/errors.ts";
import { bindingsOf } from "./bindings.ts";

/** The context variable in which a handler leaves its time slices for the log. */
export const PIECES = "pieces";

/** What the log says about an answered request. */
export interface Answered {
  readonly operation: string;
  /** The lab, if it is one of ours. */
  readonly lab: string | null;
  readonly status: number;
  /** The problem's code, if the answer is one. */
  readonly code: ProblemCode | null;
}

/** Whether to log requests. A local start doesn't. Variables set in the dashboard are text. */
export function isLogged(c: Context): boolean {
  return String(bindingsOf(c).REQUEST_LOG) === "true";
}

/**
 * Logs a request as one line of JSON. It contains nothing that the client wrote, only names from our registries and numbers.
 * `pieces` is how often the request paused for others (base/work.ts).
 */
export function logRequest(c: Context, answered: Answered, headers: Headers): void {
  const verdict = headers.get("Assay-Verdict");
  const from = headers.get("Assay-Expected");
  const pieces = (c.get(PIECES) as number | undefined) ?? 0;
  console.log(JSON.stringify({ ...answered, verdict, expected: from, pieces }));
}
