import { findCourseViolation } from "../../report/course/may_follow_course.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import { idOfCase } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";

/** An invariant that the program breaks, and that also holds under the course's rules. */
export interface InvariantFinding {
  readonly invariant: string;
  readonly sentence: string;
  /**
   * The command that produces the invalid state; null if there is none to show, e.g. because Assay
   * only simulated the run.
   */
  readonly command: string | null;
  /** The name of the case, if that command is one of the exam's cases. */
  readonly case?: string;
}

/**
 * Finds a dump that breaks an invariant. Prefers the run that the log would show anyway: the
 * `published` case with a wrong hash, or else the run with the first divergence.
 */
export function findBrokenDump(exam: Exam, published?: Case): InvariantFinding | null {
  const { cases, conclusion } = exam;
  const { shorter_runs: shorterRuns, case: divergingCase } = conclusion?.first_fault ?? {};
  const findInCase = (testCase: Case) =>
    findInReport(testCase.report, idOfCase(exam, testCase), {
      command: testCase.command,
      case: testCase.name,
    });
  const candidates = [
    published && findInCase(published),
    shorterRuns &&
      findInReport(shorterRuns.report ?? null, "a shorter run", { command: shorterRuns.wrong }),
    ...cases.filter(({ name }) => name === divergingCase).map(findInCase),
    ...cases.filter(({ outcome }) => outcome === "failed").map(findInCase),
    ...cases.filter(({ outcome }) => outcome === "known-failing").map(findInCase),
    conclusion?.first_fault && findViolationInSearch(conclusion.first_fault),
  ];
  return candidates.find((candidate) => candidate != null) ?? null;
}

function findInReport(
  report: Case["report"],
  name: string,
  run: Pick<InvariantFinding, "command" | "case">,
): InvariantFinding | null {
  const violation = report && findCourseViolation(report.rebuilt ?? report);
  if (!violation) return null;
  const {
    invariant,
    details: [detail = ""],
  } = violation;
  return {
    invariant,
    sentence: describeBrokenDump(`The dump of ${name}`, invariant, detail),
    ...run,
  };
}

function findViolationInSearch({ broken }: RunDivergence): InvariantFinding | null {
  if (broken === undefined) return null;
  const { invariant, state, detail, command } = broken;
  return { invariant, sentence: describeBrokenDump(state, invariant, detail), command };
}

export function describeBrokenDump(dump: string, invariant: string, detail: string): string {
  return `${dump} violates the ${invariant} invariant, which no correct run does: ${detail}.`;
}
