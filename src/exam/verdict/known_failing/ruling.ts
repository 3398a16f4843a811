import type { Case } from "../../exam.ts";
import { joinedNotes } from "../decide_case.ts";

/** The results of one case, one for each program; null if a program didn't run. */
export type ResultRow = readonly (Case | null)[];

/** A case's outcome after the known-failing list is applied. */
export interface Ruling extends Pick<Case, "outcome" | "known_reason"> {
  /** Says how the result contradicts the list, if it does. */
  readonly contradiction?: string;
}

/** `result` says what the program did, whatever the list says. */
export interface RuledCase {
  readonly result: Case;
  readonly ruling?: Ruling | undefined;
}

export const KNOWN = "listed as known to fail";

export function isKnownFailure({ ruling }: RuledCase): boolean {
  return ruling?.outcome === "known-failing";
}

/** Merges a result with its ruling, as a report shows them. */
export function applyRuling({ result, ruling }: RuledCase): Case {
  if (ruling === undefined) return result;
  const { outcome, known_reason, contradiction = null } = ruling;
  if (outcome === "known-failing")
    return { ...result, outcome, note: KNOWN, ...(known_reason && { known_reason }) };
  const note =
    outcome === "unexpectedly-passed" ? contradiction : joinedNotes(result.note, contradiction);
  // With --cross, a known crash must not be shown as the reason why another program fails.
  const isCrashKnown = result.outcome === "trouble" && outcome !== "trouble";
  return { ...result, outcome, note, ...(isCrashKnown && { trouble: null }) };
}
