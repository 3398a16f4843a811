import { rulesOutErrata } from "../../report/course/errata.ts";
import { pointsToEncoding } from "../../report/dump/encoding_evidence.ts";
import type { ReportSummary } from "../../report/report_summary.ts";
import { hasWrongPublishedHash } from "../cause/rank_failures.ts";
import type { Case, Exam } from "../exam.ts";
import type { Answer } from "./answer.ts";

/**
 * Returns the course's errata if an exam's log should list them. A crash or a wrong event is a fact
 * about this program, and so a better place to start. A nondeterministic program has no conclusion.
 */
export function chooseErrata(
  exam: Exam,
  lead: ReportSummary,
  failure: Case | undefined,
): Answer["errata"] {
  const { divergence } = lead;
  const hasCrashed = exam.cases.some(({ trouble }) => trouble?.kind === "crashed");
  const hasWrongEvent = divergence !== null && divergence.section !== null;
  const lines = exam.conclusion?.course_errata;
  if (!lines || hasCrashed || hasWrongEvent || isExplainedByIgnoredFlags(exam)) return null;
  // The errata may still explain the other failures, which only --details shows.
  const isRuledOut = failure?.report != null && rulesOutErrata(failure.report);
  return { lines, isDetail: isRuledOut || pointsToEncoding(lead) };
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
