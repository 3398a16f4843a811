import type { Case } from "./exam.ts";

/** The outcome of a run without a dump. Accepting or rejecting the wrong input is an answer, so it is a failure. */
export function outcomeOf(trouble: Case["trouble"]): Case["outcome"] {
  if (trouble === null) return "passed";
  return trouble.kind === "rejected" || trouble.kind === "accepted" ? "failed" : "trouble";
}
