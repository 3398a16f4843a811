import { healBefore, isHealedFollower } from "../healed.ts";
import type { Lab, Scenario } from "../lab.ts";
import type { Bug, CourseStance } from "./bug.ts";
import { firstSuiteDetecting, type Suite } from "./suite.ts";

/** The stance on a behaviour that the course allows but Assay's specification doesn't. */

export type CourseDifference = Exclude<CourseStance, "forbidden">;

/**
 * Returns the course's stance on these bugs if it allows them all. Returns undefined if it forbids
 * one, or if the published suite detects one.
 */
export function differenceOf(
  { suites }: { readonly suites: readonly Suite[] },
  ...bugs: readonly Bug[]
): CourseDifference | undefined {
  const isBug = (bug: Bug) =>
    bug.course === "forbidden" || firstSuiteDetecting(suites, bug)?.is_published;
  if (bugs.length === 0 || bugs.some(isBug)) return undefined;
  return bugs.every(({ course }) => course === "taught") ? "taught" : "open";
}

/** Whether a correct program based on the course may write a different dump in this scenario. */
export function isBeyondCourse(scenario: Scenario): boolean {
  const { lab, published, after, query } = scenario;
  if (lab.course === undefined) return false;
  const extensions = query.flatMap(([name]) =>
    lab.parameters[name]?.extension ? lab.parameters[name] : [],
  );
  // A healed follower's dump is determined, because the course requires it to equal the leader's.
  if (isHealedFollower(scenario) && extensions.every(({ is_view }) => is_view)) return false;
  if (after !== null) return true;
  if (published !== null) return false;
  return lab.course.fixes === "published-scenarios" || extensions.length > 0;
}

/**
 * Whether the course determines this state. The state after a step counts if it is the final state
 * of a shorter run that the course determines.
 */
export function isFixedByCourse(state: Scenario): boolean {
  const run = state.after === null ? state : state.shortened(state.after + 1);
  return run !== null && !isBeyondCourse(run);
}

/**
 * The step from which the course determines every digest of a published scenario; null if there is
 * none. Until a heal, the digests depend on which followers the program chooses to cut off.
 */
export function firstDigestFixedByCourse(scenario: Scenario): number | null {
  if (scenario.lab.course?.fixes === "published-scenarios") return null;
  return healBefore(scenario)?.step ?? 0;
}

/** Adds `beyond_course` to a report on a dump that the course doesn't determine. */
export function courseMarkOfDump(scenario: Scenario): { beyond_course?: true } {
  return isBeyondCourse(scenario) ? { beyond_course: true } : {};
}

/** Adds `beyond_course` to a report on digests or events. The course publishes neither. */
export function courseMarkOfSteps({ course }: Lab): { beyond_course?: true } {
  return course === undefined ? {} : { beyond_course: true };
}

/**
 * Adds `beyond_course` to a report on the state after a step, unless a heal precedes it: the course
 * then determines every replica's state.
 */
export function courseMarkOfState(scenario: Scenario, step: number): { beyond_course?: true } {
  return healBefore({ ...scenario, after: step }) ? {} : courseMarkOfSteps(scenario.lab);
}

/** Whether a program's final dump matched in one scenario. */
export interface FinalResult {
  readonly scenario: string | null;
  readonly agrees: boolean;
  readonly isBeyondCourse: boolean;
}

export interface CourseMarks {
  readonly beyond_course?: true | undefined;
  readonly has_published_hashes?: true | undefined;
}

/**
 * Returns the course flags for a report on a whole program. There are none if the program fails a
 * scenario that the course determines.
 */
export function courseMarksOfProgram(lab: Lab, results: readonly FinalResult[]): CourseMarks {
  if (
    lab.course === undefined ||
    results.some((result) => !result.agrees && !result.isBeyondCourse)
  )
    return {};
  const hasAll = lab.scenarios.every(({ id }) => results.some(({ scenario }) => scenario === id));
  return { beyond_course: true, ...(hasAll && { has_published_hashes: true }) };
}

/** Adds `course_may_break` to an invariant that a program based on the course may violate. */
export function courseMarkOfInvariant({ course }: Lab, id: string): { course_may_break?: true } {
  return course?.may_break.includes(id) ? { course_may_break: true } : {};
}
