import type { CourseStance } from "../../labs/parts/bug.ts";
import type { CourseDifference } from "../../labs/parts/course.ts";

/** Messages that distinguish the course's rules from Assay's specification. */

export const FROM_SPECIFICATION =
  "from Assay's specification, which fills gaps in the course and sometimes departs from it";

/** Shown for a mismatch that may be correct under the course's rules. */
export const BEYOND_COURSE =
  "This expected output comes from Assay's specification. A correct program based on the course may differ.";

export const IF_SPECIFICATION = "If you follow Assay's specification";
export const IF_COURSE = "If you follow the course, compare your ports with each other";

/** Completes the sentence "The course …". */
const STANCE_WORDS: Readonly<Record<CourseStance, string>> = {
  forbidden: "forbids it",
  taught: "teaches it",
  open: "leaves it open",
};

/** Completes the sentence "The course …" for a cause's rule. */
export const RULE_STANCE_WORDS: Readonly<Record<CourseDifference, string>> = {
  taught: "teaches this rule",
  open: "leaves this rule open",
};

export function describeBeyondCourse(difference: CourseDifference | undefined): string {
  if (difference === undefined) return BEYOND_COURSE;
  return `${BEYOND_COURSE} The course ${RULE_STANCE_WORDS[difference]}.`;
}

export const STANCE_CAVEAT =
  "The course's position is model-labelled, from the few pages we have seen.";

export function describeCourseDifference(difference: CourseDifference): string {
  return `This differs from Assay's specification, but the course ${STANCE_WORDS[difference]}.`;
}

/** Completes the sentence "The course …" for a known bug. */
export function describeStance(
  course: CourseStance,
  difference: CourseDifference | undefined,
): string {
  const isRefuted = course !== "forbidden" && difference === undefined;
  return `${STANCE_WORDS[course]}${isRefuted ? ", but a published hash rules it out" : ""}`;
}
