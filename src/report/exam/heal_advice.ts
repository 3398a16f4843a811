import { joinList } from "../../base/text/lists.ts";
import { autoCommand, crossCommand } from "../course/next_steps.ts";
import type { Exam } from "./exam.ts";
import { decideExamStatus } from "./exam_status.ts";

/** Tells the user that a passing exam hasn't tested how followers catch up, and how to test that. */

/** null unless the exam passed without that test. */
export function describeUntestedHeal(exam: Exam): string | null {
  if (exam.untested_heal === undefined || decideExamStatus(exam) !== "passed") return null;
  const { procedure, followers_seen } = exam.untested_heal;
  switch (followers_seen) {
    case "never":
      return `${procedure} wasn't tested: no follower's snapshot was compared after it.`;
    case "later":
      return `${procedure} was only partly tested: followers were compared only after the next proposal, which hides many bugs.`;
    case "unknown":
      return `${procedure} was only partly tested: unknown flags are ignored, so every snapshot may have been the leader's.`;
  }
}

/** The step that tests it for these passing exams; null if none is missing, or the user has left out a flag that it needs. */
export function suggestHealTest(exams: readonly Exam[]): string | null {
  const open = exams.filter(({ untested_heal }) => untested_heal !== undefined);
  const [first] = open;
  if (first?.untested_heal === undefined) return null;
  const flags = [...new Set(open.flatMap(({ untested_heal }) => untested_heal?.needs_flags ?? []))];
  if (first.untested_heal.flag_names?.some((flag) => first.without?.includes(flag))) return null;

  const programs =
    first.cross?.programs.map(({ command }) => command) ?? open.map(({ program }) => program);
  const who = programs.length > 1 ? "your programs" : "your program";
  const goal = `To test ${first.untested_heal.procedure}`;
  if (open.every(({ untested_heal }) => untested_heal?.followers_seen === "unknown"))
    return `${goal}, make ${who} support ${joinList(flags)} and reject unknown flags.`;
  if (first.auto !== undefined && flags.length > 0)
    return `${goal}, add ${joinList(flags)} to ${who}.`;
  // A fixed suite doesn't show whether a program has the flags.
  const needs = flags.length > 0 ? ` (it needs ${joinList(flags)})` : "";
  const command = first.cross ? crossCommand(first, programs) : autoCommand(first, programs);
  return `${goal}, run the auto suite${needs}: ${command}`;
}
