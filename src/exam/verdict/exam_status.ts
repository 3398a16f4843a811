import { joinList } from "../../base/text/lists.ts";
import { allOf, plural } from "../../base/text/plural.ts";
import { formatName } from "../case_facts.ts";
import type { Exam } from "../exam.ts";

/**
 * Decides whether an exam passed. Every format prints this status, and the exit code must agree
 * with it.
 */

export type ExamStatus = NonNullable<Exam["status"]>;

/** A failure of the exam as a whole, rather than of one case. */
export interface ExamFailure {
  readonly kind:
    | "stale-entry"
    | "empty-exam"
    | "missing-inputs"
    | "same-output"
    | "unfinished"
    | "random-runs";
  readonly name: string;
  readonly message: string;
  readonly isInterruption?: true;
}

export function decideExamStatus(exam: Exam): ExamStatus {
  if (exam.interrupted !== undefined || exam.not_run > 0) return "unfinished";
  return countBadCases(exam) > 0 || listExamFailures(exam).length > 0 ? "failed" : "passed";
}

export function countBadCases({ totals }: { readonly totals: Partial<Exam["totals"]> }): number {
  const { failed = 0, trouble = 0, unexpectedly_passed = 0 } = totals;
  return failed + trouble + unexpectedly_passed;
}

/**
 * Lists the exam-level failures. Every exam that doesn't pass has either one of these or a bad
 * case, so formats that only list results still show a failure.
 */
export function listExamFailures(exam: Exam): ExamFailure[] {
  const stale = exam.stale_entries.map(
    (entry): ExamFailure => ({
      kind: "stale-entry",
      name: `known-failing list: ${formatName(entry)}`,
      message: `${formatName(entry)} in the known-failing list matches no case; remove it`,
    }),
  );
  const examWide = [findMissingVerdict(exam), findMissingInputs(exam), findRandomDifference(exam)];
  return [
    ...examWide.flatMap((failure) => (failure === null ? [] : { ...failure, name: "exam" })),
    ...stale,
  ];
}

function findMissingVerdict(exam: Exam): Omit<ExamFailure, "name"> | null {
  const { interrupted, not_run, totals, random, cross } = exam;
  if (interrupted !== undefined) {
    const message = describeInterruption(interrupted.running);
    return { kind: "unfinished", message, isInterruption: true };
  }
  // After --fail-fast or too many timeouts, the bad cases already explain why the exam stopped.
  if (countBadCases(exam) > 0) return null;
  if (not_run > 0) return { kind: "unfinished", message: `${plural(not_run, "case")} did not run` };
  const compared = random ? random.agreed + random.differed : totals.passed + totals.known_failing;
  if (compared === 0) return { kind: "empty-exam", message: "no case was examined" };
  if (cross?.flag_without_effect === undefined) return null;
  const seen = `every program gave the same output in ${allOf(compared, "cases")}, although ${cross.flag_without_effect} varies`;
  return { kind: "same-output", message: `${seen}. Do the flags reach the programs?` };
}

function findMissingInputs({ missing_inputs }: Exam): Omit<ExamFailure, "name"> | null {
  return missing_inputs ? { kind: "missing-inputs", message: missing_inputs.join(". ") } : null;
}

/**
 * Reports random runs that differed without producing a case. In a custom lab, only a reproducible
 * failure becomes a case.
 */
function findRandomDifference(exam: Exam): Omit<ExamFailure, "name"> | null {
  const { random, differing_runs } = exam;
  if (!random?.differed || countBadCases(exam) > 0) return null;
  const differed = `${random.differed} of ${plural(random.runs, "random run")} differed`;
  return { kind: "random-runs", message: differing_runs?.message ?? differed };
}

function describeInterruption(running: readonly string[]): string {
  if (running.length === 0) return "the exam was interrupted";
  const verb = running.length === 1 ? "was" : "were";
  return `the exam was interrupted while ${joinList(running.map(formatName))} ${verb} running`;
}
