import { healBefore, isHealedFollower } from "../healed.ts";
import type { Lab, Scenario } from "../lab.ts";
import type { Bug, CourseStance } from "./bug.ts";
import { firstSuiteDetecting, type Suite } from "./suite.ts";

/** Where the course's rules end, and only Assay's specification decides. */

export type CourseDifference = Exclude<CourseStance, "forbidden">;

/** The course's stance on known bugs that are only differences from Assay's specification; undefined if one is a real bug. */
export function differenceOf(
  { suites }: { readonly suites: readonly Suite[] },
  ...bugs: readonly Bug[]
): CourseDifference | undefined {
  const isBug = (bug: Bug) =>
    bug.course === "forbidden" || firstSuiteDetecting(suites, bug)?.is_published;
  if (bugs.length === 0 || bugs.some(isBug)) return undefined;
  return bugs.every(({ course }) => course === "taught") ? "taught" : "open";
}

/** Whether a program that follows the course may have another dump than Assay in this scenario. */
export function isBeyondCourse(scenario: Scenario): boolean {
  const { lab, published, after, query } = scenario;
  if (lab.course === undefined) return false;
  const extensions = query.flatMap(([name]) =>
    lab.parameters[name]?.extension ? lab.parameters[name] : [],
  );
  // The course requires equal snapshots after a heal.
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

/** The member that marks a mismatch in a scenario's dump. */
export function courseMarkOfDump(scenario: Scenario): { beyond_course?: true } {
  return isBeyondCourse(scenario) ? { beyond_course: true } : {};
}

/** The member that marks a mismatch in digests or events. The course publishes neither. */
export function courseMarkOfSteps({ course }: Lab): { beyond_course?: true } {
  return course === undefined ? {} : { beyond_course: true };
}

/** The same for a wrong state after a step. Once a cut has healed, the course fixes the states of all replicas. */
export function courseMarkOfState(scenario: Scenario, step: number): { beyond_course?: true } {
  return healBefore({ ...scenario, after: step }) ? {} : courseMarkOfSteps(scenario.lab);
}

/** A program's final dump in one scenario. */
export interface FinalResult {
  readonly scenario: string | null;
  readonly agrees: boolean;
  readonly isBeyondCourse: boolean;
}

export interface CourseMarks {
  readonly beyond_course?: true | undefined;
  readonly has_published_hashes?: true | undefined;
}

/** The members that mark a whole program. It gets none if it misses a hash that the course fixes. */
export function courseMarksOfProgram(lab: Lab, results: readonly FinalResult[]): CourseMarks {
  if (
    lab.course === undefined ||
    results.some((result) => !result.agrees && !result.isBeyondCourse)
  )
    return {};
  const hasAll = lab.scenarios.every(({ id }) => results.some(({ scenario }) => scenario === id));
  return { beyond_course: true, ...(hasAll && { has_published_hashes: true }) };
}

/** The member that marks an invariant which a program from the course can break. */
export function courseMarkOfInvariant({ course }: Lab, id: string): { course_may_break?: true } {
  return course?.may_break.includes(id) ? { course_may_break: true } : {};
}
