import type { Case } from "./exam.ts";

/** The outcome of a run without a dump. Wrongly accepting or rejecting an input is a failed case, not an error. */
export function outcomeOf(failure: Case["trouble"]): Case["outcome"] {
  if (failure === null) return "passed";
  return failure.kind === "rejected" || failure.kind === "accepted" ? "failed" : "trouble";
}
