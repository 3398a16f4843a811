import type { Exam, Outcome } from "../exam.ts";
import { decideExamStatus } from "../verdict/exam_status.ts";

/** Keeps known failures from burying what a reader has to act on. */

const URGENCY: Readonly<Record<Outcome, number>> = {
  failed: 0,
  trouble: 0,
  "unexpectedly-passed": 1,
  "known-failing": 2,
  passed: 3,
};

/**
 * Puts regressions first, then unexpected passes, then known failures. If no row is in a
 * known-failing list, the suite's order stays.
 */
export function regressionsFirst<TRow>(
  rows: readonly TRow[],
  outcomesOf: (row: TRow) => readonly Outcome[],
): readonly TRow[] {
  const isListed = (outcome: Outcome) =>
    outcome === "known-failing" || outcome === "unexpectedly-passed";
  if (!rows.some((row) => outcomesOf(row).some(isListed))) return rows;
  const rank = (row: TRow) => Math.min(...outcomesOf(row).map((outcome) => URGENCY[outcome]));
  return rows.toSorted((a, b) => rank(a) - rank(b));
}

/** Whether the exams passed with known failures, which a short log then only counts. */
export function passesWithKnownFailures(exams: readonly Exam[]): boolean {
  return (
    exams.some(({ totals }) => totals.known_failing > 0) &&
    exams.every((exam) => decideExamStatus(exam) === "passed")
  );
}
