import type { Exam } from "../exam/exam.ts";
import type { ReportSummary } from "../report_summary.ts";
import { hasWrongPublishedHash } from "./rank_failures.ts";

/**
 * Returns the course's errata if an exam's log should list them. A crash or a wrong event is a fact
 * about this program, and so a better place to start. A nondeterministic program has no conclusion.
 */
export function chooseErrata(exam: Exam, { divergence }: ReportSummary): string[] {
  const hasCrashed = exam.cases.some(({ trouble }) => trouble?.kind === "crashed");
  const hasWrongEvent = divergence !== null && divergence.section !== null;
  if (hasCrashed || hasWrongEvent || isExplainedByIgnoredFlags(exam)) return [];
  return exam.conclusion?.course_errata ?? [];
}

/** Whether every wrong published hash is from a scenario with a flag that the program ignores. */
function isExplainedByIgnoredFlags({ cases, ignored_flags }: Exam): boolean {
  if (ignored_flags === undefined) return false;
  return cases
    .filter(hasWrongPublishedHash)
    .every(({ report }) =>
      ignored_flags.some((flag) => report?.reproduce.arguments?.flags.includes(flag)),
    );
}
