import { unexcusedViolation } from "../course/whose_rule.ts";
import type { Case, Exam } from "../exam/exam.ts";
import { idOfCase } from "../exam/summary.ts";
import type { RunDivergence } from "../explain/explain_schema.ts";

/** An invariant that the course's rules keep too, and that the program breaks. */
export interface BrokenInvariant {
  readonly invariant: string;
  readonly sentence: string;
  /** The run that ends in that state; null if Assay only simulated it. */
  readonly command: string | null;
  /** The name of that run's case, if it is one. */
  readonly case?: string;
}

/** Prefers the run that the log would show anyway: a `published` case with a wrong hash, else that of the first divergence. */
export function findBrokenDump(exam: Exam, published?: Case): BrokenInvariant | null {
  const { cases, conclusion } = exam;
  const { shorter_runs: shorter, case: diverging } = conclusion?.first_fault ?? {};
  const ofCase = (one: Case) =>
    brokenIn(one.report, idOfCase(exam, one), { command: one.command, case: one.name });
  const inOrder = [
    published && ofCase(published),
    shorter && brokenIn(shorter.report ?? null, "a shorter run", { command: shorter.wrong }),
    ...cases.filter(({ name }) => name === diverging).map(ofCase),
    ...cases.filter(({ outcome }) => outcome === "failed").map(ofCase),
    ...cases.filter(({ outcome }) => outcome === "known-failing").map(ofCase),
    conclusion?.first_fault && brokenInSearch(conclusion.first_fault),
  ];
  return inOrder.find((one) => one != null) ?? null;
}

function brokenIn(
  report: Case["report"],
  name: string,
  run: Pick<BrokenInvariant, "command" | "case">,
): BrokenInvariant | null {
  const violation = report && unexcusedViolation(report);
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

/** An impossible state that the search for a divergence saw, such as one in the middle of a run. */
export function brokenInSearch({ broken }: RunDivergence): BrokenInvariant | null {
  if (broken === undefined) return null;
  const { invariant, state, detail, command } = broken;
  return { invariant, sentence: describeBrokenDump(state, invariant, detail), command };
}

export function describeBrokenDump(dump: string, invariant: string, detail: string): string {
  return `${dump} breaks the invariant ${invariant}, which no correct run does: ${detail}.`;
}
