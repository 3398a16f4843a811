import type { CourseMarks } from "../../labs/parts/course.ts";
import { type Cause, isEncodingOrTransport, isSure } from "../cause.ts";
import { WRONG_STEP } from "../diagnosis/findings.ts";
import type { Report } from "../schema.ts";

/** Another rule can end in the correct state of another run by chance. */
export const OTHER_RUNS = [WRONG_STEP, "wrong-scenario"];

/**
 * Whether a program with this mismatch may be correct by the course, so that no report may say that it has a bug. It can't be if the
 * course fixes the expected output, if the dump is written wrongly, or if a bug that the course forbids was found.
 */
export function mayFollowCourse({ beyond_course }: CourseMarks, causes: readonly Cause[]): boolean {
  if (!beyond_course) return false;
  const [first] = causes;
  if (first === undefined || first.difference || OTHER_RUNS.includes(first.id)) return true;
  if (isEncodingOrTransport({ causes })) return false;
  // So many pairs are tried that one may fit a small dump by chance.
  const isPair = first.findings.some((one) => one.with !== null);
  return isPair || first.bug === null || !isSure(first);
}

export type Violation = Report["violations"][number];

/** The first invariant that a dump breaks and that the course's rules keep too. */
export function unexcusedViolation({
  violations,
}: Pick<Report, "violations">): Violation | undefined {
  return violations.find(({ course_may_break }) => !course_may_break);
}

/** Records the answer of {@link mayFollowCourse} in a summary and its causes, whose wording depends on it. */
export function withWhoseRule<Summary extends { readonly causes: readonly Cause[] }>(
  summary: Summary,
  marks: CourseMarks,
): Summary & { readonly mayFollowCourse: boolean } {
  const answer = { mayFollowCourse: mayFollowCourse(marks, summary.causes) };
  return { ...summary, ...answer, causes: summary.causes.map((one) => ({ ...one, ...answer })) };
}
