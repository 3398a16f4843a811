import { isReproducing } from "../../diagnose/findings.ts";
import { CATCH_UP_ROW } from "../../labs/parts/catch_up.ts";
import type { CourseMarks } from "../../labs/parts/course.ts";
import { type Cause, isEncodingOrTransport, isSure } from "../cause.ts";
import { WRONG_STEP_ID } from "../diagnosis/findings.ts";
import type { RunDivergence } from "../divergence_schema.ts";
import { withRebuiltDump } from "../dump/rebuilt_dump.ts";
import type { Report } from "../schema.ts";

/**
 * Decides whether a failing program may be correct under the course's rules. Commands only supply
 * their observations, so they all decide alike.
 */

/**
 * Causes that don't rule out the course: its rules may produce another step's or scenario's correct
 * state by chance.
 */
export const OTHER_RUNS = [WRONG_STEP_ID, "wrong-scenario"];

/** The evidence that a command collected about a failing program. */
export interface CourseFacts extends CourseMarks {
  readonly reports?: readonly (Report | null | undefined)[];
  /** The program's first wrong states and events. */
  readonly divergences?: readonly (RunDivergence | undefined)[];
  readonly failures?: number | undefined;
  readonly hasCrashed?: boolean;
  /** Only a published scenario counts, since a malformed hash doesn't change any dump. */
  readonly hasMalformedHash?: boolean;
  /** Whether the printed hash differs from the hash of the program's dump. */
  readonly hasOtherHash?: boolean;
  /** Whether a finding is wrong under any rules, such as nondeterminism (answer/leads.ts). */
  readonly hasInexcusableFinding?: boolean;
}

/**
 * Whether the program may be correct under the course's rules, in which case no report may claim a
 * bug. False if the course specifies the expected output, if the behaviour is wrong under any
 * rules, or if a bug that the course forbids was found.
 */
export function mayFollowCourse(facts: CourseFacts, causes: readonly Cause[]): boolean {
  if (!facts.beyond_course || isWrongByAnyRules(facts) || findCourseHarm(facts, causes))
    return false;
  const [first] = causes;
  if (first === undefined || first.difference || OTHER_RUNS.includes(first.id)) return true;
  if (isEncodingOrTransport({ causes })) return false;
  // A pair of bugs proves nothing: so many pairs are tried that one may fit a small dump by chance.
  const isPair = first.findings.some(
    ({ with: other, gives }) => other !== null && gives !== "output",
  );
  return isPair || first.bug === null || !isSure(first);
}

function isWrongByAnyRules(facts: CourseFacts): boolean {
  const { reports = [], divergences = [] } = facts;
  if (facts.hasCrashed || facts.hasMalformedHash || facts.hasOtherHash) return true;
  if (facts.hasInexcusableFinding) return true;
  const isImpossible = divergences.some(
    (divergence) =>
      divergence?.broken || divergence?.is_digest || divergence?.is_forbidden_by_course,
  );
  return isImpossible || reports.some((report) => report && isWrongDump(withRebuiltDump(report)));
}

function isWrongDump(report: Report): boolean {
  const { culprit, unreadable } = report.first_divergence ?? {};
  if (culprit?.id === CATCH_UP_ROW || unreadable !== undefined) return true;
  return isMalformed(report) || findCourseViolation(report) !== undefined;
}

/** Whether the dump's structure is wrong in a way that different protocol rules can't explain. */
export function isMalformed({ verdict, first_divergence: first, diagnosis }: Report): boolean {
  if (first === null) return false;
  return (
    verdict !== "mismatch" ||
    first.field_offset === 0 ||
    first.shift !== undefined ||
    diagnosis?.unreadable !== undefined ||
    diagnosis?.findings[0]?.breaks_id === "other-parameter"
  );
}

export type ReportedViolation = Report["violations"][number];

/** Finds the first violated invariant that also holds under the course's rules. */
export function findCourseViolation({
  violations,
}: Pick<Report, "violations">): ReportedViolation | undefined {
  return violations.find(({ course_may_break }) => !course_may_break);
}

/**
 * Returns the invariant violation that the likeliest cause produces in simulation, if the course
 * forbids it too. This stands in for checking a dump when only hashes are known. The cause must
 * reproduce several failures, or it might fit by chance.
 */
export function findCourseHarm(
  { failures = 0 }: CourseFacts,
  [first]: readonly Cause[],
): Cause["harm"] {
  if (!first?.harm || first.harm.course_may_break || first.difference) return undefined;
  return isReproducing(first) && failures > 1 ? first.harm : undefined;
}

/**
 * Stores the result of {@link mayFollowCourse} in a summary and its causes, whose wording depends
 * on it.
 */
export function withCourseVerdict<Summary extends { readonly causes: readonly Cause[] }>(
  summary: Summary,
  facts: CourseFacts,
  causes = summary.causes,
): Summary & { readonly mayFollowCourse: boolean } {
  const answer = { mayFollowCourse: mayFollowCourse(facts, causes) };
  return {
    ...summary,
    ...answer,
    causes: summary.causes.map((cause) => {
      // The effects of a known bug call it a bug, which a correct program doesn't have.
      const isDoubtful = answer.mayFollowCourse && cause.bug !== null && !cause.difference;
      return { ...cause, ...answer, ...(isDoubtful && { hidesEffects: true }) };
    }),
  };
}
