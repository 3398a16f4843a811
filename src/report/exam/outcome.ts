import type { Case } from "./exam.ts";

/** The outcome of a run without a dump. Accepting or rejecting the wrong input is an answer, so it is a failure. */
export function outcomeOf(failure: Case["trouble"]): Case["outcome"] {
  if (failure === null) return "passed";
  return failure.kind === "rejected" || failure.kind === "accepted" ? "failed" : "trouble";
}
