import type { CourseMarks } from "../../labs/parts/course.ts";
import type { Cause } from "../../report/cause.ts";
import {
  type CourseFacts,
  findCourseHarm,
  mayFollowCourse,
} from "../../report/course/may_follow_course.ts";
import type { Exam } from "../exam.ts";
import type { InvariantFinding } from "./broken_invariant.ts";
import { hasInexcusableFinding, type LeadFacts } from "./leads.ts";

export function collectCourseFacts(exam: Exam, facts: LeadFacts): CourseFacts {
  const { cases, conclusion } = exam;
  return {
    beyond_course: (conclusion ?? deriveCourseMarks(exam)).beyond_course,
    reports: cases.map(({ report }) => report),
    divergences: [conclusion?.first_fault],
    failures: conclusion?.failures,
    hasCrashed: cases.some(({ trouble }) => trouble?.kind === "crashed"),
    hasMalformedHash: exam.has_malformed_published_hash === true,
    hasOtherHash: cases.some(({ dump_fault }) => dump_fault === "other-hash"),
    hasInexcusableFinding: hasInexcusableFinding(facts),
  };
}

/** Derives the course marks from the cases, for an undiagnosed exam, which has no conclusion. */
function deriveCourseMarks({ cases }: Exam): CourseMarks {
  const mismatches = cases.flatMap(({ report }) =>
    report && report.verdict !== "match" ? report : [],
  );
  const isBeyondCourse =
    mismatches.length > 0 && mismatches.every(({ beyond_course }) => beyond_course);
  return isBeyondCourse ? { beyond_course: true } : {};
}

/**
 * Returns the invariant that the simulated cause breaks, if that is the only evidence that the
 * program is also wrong under the course's rules.
 */
export function findDecidingHarm(
  courseFacts: CourseFacts,
  causes: readonly Cause[],
): InvariantFinding | null {
  const harm = findCourseHarm(courseFacts, causes);
  if (harm === undefined || !mayFollowCourse({ ...courseFacts, failures: 0 }, causes)) return null;
  const sentence = `With this cause, Assay's run violates the ${harm.invariant} invariant, which no correct run does.`;
  return { invariant: harm.invariant, sentence, command: null };
}
