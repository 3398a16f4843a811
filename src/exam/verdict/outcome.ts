import type { Case } from "../exam.ts";

/**
 * Maps a run failure to a case's outcome. Wrongly accepting or rejecting an input counts as
 * `failed`, and any other run failure as `trouble`.
 */
export function outcomeOf(failure: Case["trouble"]): Case["outcome"] {
  if (failure === null) return "passed";
  return failure.kind === "rejected" || failure.kind === "accepted" ? "failed" : "trouble";
}
