import { isReproducing } from "../../diagnose/findings.ts";
import { type Cause, isSure } from "../cause.ts";
import { findCourseViolation, OTHER_RUNS } from "../course/may_follow_course.ts";
import { summarizeReport } from "../report_summary.ts";
import type { Report } from "../schema.ts";
import { withRebuiltDump } from "./rebuilt_dump.ts";

/**
 * Decides whether an output confirms the run that Assay guessed for it. Many mutations, and some
 * known bugs, turn one run's output into the correct output of another, so a cause alone isn't
 * enough. Every front end uses this rule.
 */

/** What the comparison with the guessed run found. */
export interface GuessEvidence {
  readonly verdict: string;
  /** Likeliest first. */
  readonly causes: readonly Cause[];
  /** Absent for digests and event logs, which confirm nothing by only ending earlier or later. */
  readonly dump?: {
    /** Whether every value is the expected one, even if bytes are missing or added. */
    readonly hasExpectedValues: boolean;
    readonly isImpossible: boolean;
  };
}

/** Only a dump that is wrong in every run can be tied to this one by a less certain cause. */
export function confirmsGuess({ verdict, causes: [cause], dump }: GuessEvidence): boolean {
  if (verdict === "match" || dump?.hasExpectedValues) return true;
  // One half of a pair may explain the damage, while the other only imitates another run.
  if (cause === undefined || cause.isPair || OTHER_RUNS.includes(cause.id)) return false;
  return dump?.isImpossible ? isReproducing(cause) : cause.bug !== null && isSure(cause);
}

/** Collects the evidence from the report on a dump or hash. */
export function guessEvidenceOf(submitted: Report): GuessEvidence {
  const { verdict, first_divergence: first } = withRebuiltDump(submitted);
  const { causes } = summarizeReport(submitted);
  const hasExpectedValues = verdict !== "mismatch" || first?.shift?.has_wrong_values === false;
  return {
    verdict,
    causes,
    dump: { hasExpectedValues, isImpossible: isImpossibleDump(submitted) },
  };
}

/** Whether no correct program writes this dump in any run, even under the course's rules. */
export function isImpossibleDump(submitted: Report): boolean {
  const report = withRebuiltDump(submitted);
  const { field_offset, shift, unreadable } = report.first_divergence ?? {};
  const hasWrongMagic = field_offset === 0;
  return hasWrongMagic || (shift ?? unreadable ?? findCourseViolation(report)) !== undefined;
}
