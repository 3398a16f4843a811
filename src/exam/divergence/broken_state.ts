import type { Scenario } from "../../labs/lab.ts";
import { dumpCommand } from "../../labs/parts/dump_command.ts";
import { findCourseViolation } from "../../report/course/may_follow_course.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import type { Report } from "../../report/schema.ts";

/** Finds an invariant that the dump violates and that also holds under the course's rules. */
export function findBrokenState(
  program: string,
  { lab, listed, flags, steps, after }: Scenario,
  report: Report,
): RunDivergence["broken"] {
  const violation = findCourseViolation(report);
  if (violation === undefined) return undefined;
  // After the last step, suggest the plain command, since the program may not support --dump-after.
  const step = after === steps - 1 ? null : after;
  const run = listed?.id ?? "another run";
  return {
    invariant: violation.invariant,
    detail: violation.details[0] ?? "",
    state:
      step === null
        ? `The dump of ${run}`
        : `The dump${listed ? ` of ${run}` : ""} after ${lab.step_name} ${step}`,
    command: step === null ? `${program} ${flags}` : dumpCommand(`${program} ${flags}`, step),
  };
}
