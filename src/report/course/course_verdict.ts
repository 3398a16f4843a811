import { isReproducing } from "../../diagnose/findings.ts";
import { CATCH_UP_ROW } from "../../labs/parts/catch_up.ts";
import type { CourseMarks } from "../../labs/parts/course.ts";
import { type Cause, isEncodingOrTransport, isSure } from "../cause.ts";
import { WRONG_STEP_ID } from "../diagnosis/findings.ts";
import type { RunDivergence } from "../explain/explain_schema.ts";
import type { Report } from "../schema.ts";

/** Decides for every command whether a failing program may be correct by the course. A command only says what it has seen. */

/** Another rule can end in the correct state of another run by chance. */
export const OTHER_RUNS = [WRONG_STEP_ID, "wrong-scenario"];

/** A command reports these facts about a failing program. */
export interface CourseFacts extends CourseMarks {
  /** The reports on its dumps and hashes. */
  readonly reports?: readonly (Report | null | undefined)[];
  /** Its first wrong states and events. */
  readonly divergences?: readonly (RunDivergence | undefined)[];
  /** The number of runs that it fails. */
  readonly failures?: number | undefined;
  readonly hasCrashed?: boolean;
  /** Whether it printed a hash that isn't its dump's. */
  readonly hasOtherHash?: boolean;
  /** Whether it has a finding that no rules excuse, such as nondeterminism (answer/leads.ts). */
  readonly hasInexcusableFinding?: boolean;
}

/**
 * Whether the program may be correct by the course, so that no report may say that it has a bug. It can't be if the course fixes the
 * expected output, if it does something that no rules excuse, or if a bug that the course forbids was found.
 */
export function mayFollowCourse(facts: CourseFacts, causes: readonly Cause[]): boolean {
  if (!facts.beyond_course || isWrongByAnyRules(facts) || findCourseHarm(facts, causes))
    return false;
  const [first] = causes;
  if (first === undefined || first.difference || OTHER_RUNS.includes(first.id)) return true;
  if (isEncodingOrTransport({ causes })) return false;
  // So many pairs are tried that one may fit a small dump by chance.
  const isPair = first.findings.some(
    ({ with: other, gives }) => other !== null && gives !== "output",
  );
  return isPair || first.bug === null || !isSure(first);
}

function isWrongByAnyRules(facts: CourseFacts): boolean {
  const { reports = [], divergences = [] } = facts;
  if (facts.hasCrashed || facts.hasOtherHash || facts.hasInexcusableFinding) return true;
  const isImpossible = divergences.some(
    (divergence) => divergence?.broken || divergence?.is_digest,
  );
  return isImpossible || reports.some((report) => report && isWrongDump(report));
}

function isWrongDump(report: Report): boolean {
  const hasNotConverged = report.first_divergence?.culprit?.id === CATCH_UP_ROW;
  return hasNotConverged || isMalformed(report) || findCourseViolation(report) !== undefined;
}

/** Whether the bytes show that no rule of the protocol gives this dump. */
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

/** The first invariant that a dump breaks and that the course's rules keep too. */
export function findCourseViolation({
  violations,
}: Pick<Report, "violations">): ReportedViolation | undefined {
  return violations.find(({ course_may_break }) => !course_may_break);
}

/** A hash shows no invariant, but a cause that reproduces several failures doesn't fit them by chance, so its harm counts. */
export function findCourseHarm(
  { failures = 0 }: CourseFacts,
  [first]: readonly Cause[],
): Cause["harm"] {
  if (!first?.harm || first.harm.course_may_break || first.difference) return undefined;
  return isReproducing(first) && failures > 1 ? first.harm : undefined;
}

/** Records the answer of {@link mayFollowCourse} in a summary and its causes, whose wording depends on it. */
export function withCourseVerdict<Summary extends { readonly causes: readonly Cause[] }>(
  summary: Summary,
  facts: CourseFacts,
  causes = summary.causes,
): Summary & { readonly mayFollowCourse: boolean } {
  const answer = { mayFollowCourse: mayFollowCourse(facts, causes) };
  return {
    ...summary,
    ...answer,
    causes: summary.causes.map((cause) => ({ ...cause, ...answer })),
  };
}
