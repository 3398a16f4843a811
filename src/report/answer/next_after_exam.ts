import { nextBlocks } from "../blocks.ts";
import { waysOn } from "../course/ways_on.ts";
import {
  ADD_DUMP,
  lacksDump,
  largerSuiteBlocks,
  nondeterminismAdvice,
  suggestMoreOutput,
  suggestNextOutput,
} from "../exam/advice.ts";
import { hasOneCause } from "../exam/conclusion.ts";
import { suggestDumps, suggestEventLogs } from "../exam/cross_conclusion.ts";
import type { Case, Exam } from "../exam/exam.ts";
import {
  nextStepAfterMatch,
  suggestExplain,
  suggestFoundation,
  suggestRandomRuns,
} from "../next_step.ts";
import type { ReportSummary, SuggestedStep } from "../report_summary.ts";
import { type Block, block } from "../words/block.ts";
import {
  BISECTION,
  folderCommand,
  givenParameters,
  referenceToBisect,
} from "../words/local_commands.ts";
import { findDumpCause } from "./exam_findings.ts";
import type { LeadStep } from "./leads.ts";
import { hasWrongPublishedHash } from "./rank_failures.ts";

/** The one next step after an exam. `failure` is the case that its answer shows. */
export function nextAfterExam(
  exam: Exam,
  step: LeadStep,
  lead: ReportSummary,
  failure: Case | undefined,
): Block[] {
  const { cases, conclusion, differing_runs, folder, program, totals } = exam;
  if (step === "fix") return [];
  if (step === "fix-first") return nextBlocks(suggestFoundation(lead));
  if (cases[0]?.cross)
    return [
      ...nextBlocks(suggestDumps(exam) ?? suggestEventLogs(exam)),
      ...largerSuiteBlocks([exam]),
    ];
  if (step === "find-variation" && differing_runs !== undefined) {
    // In a user's own lab, a timestamp is as likely a cause as a hash map's order.
    const isOpen = folder === undefined && lead.causes.length === 0;
    const dumps = cases.map(({ report }) => report);
    return isOpen ? [nondeterminismAdvice(differing_runs, dumps, lacksDump(exam))] : [];
  }
  if (folder !== undefined && program !== "") return nextBlocks(nextForRecordedLab(exam, folder));
  if (totals.failed === 0 && conclusion === null) return nextAfterPass(exam);
  return nextAfterFailure(exam, lead, failure) ?? largerSuiteBlocks([exam]);
}

/** Suggests more evidence for the cause, or a way to find one; null if there is nothing to suggest. */
function nextAfterFailure(
  exam: Exam,
  lead: ReportSummary,
  failure: Case | undefined,
): Block[] | null {
  const { conclusion, program, without } = exam;
  const blocksOf = (step: SuggestedStep | null) => step && nextBlocks(step);
  // Every further run of this program alone is compared by Assay's rules.
  const ways = conclusion?.is_published_exam ? [block("next", ...waysOn(exam))] : null;
  if (hasOneCause(conclusion)) {
    const step = suggestMoreEvidence(exam, lead.next);
    return step && (ways ?? nextBlocks(step));
  }
  if (conclusion?.in_common.length || findDumpCause(exam)) return null;
  if (lead.causes[0]?.findings[0]?.gives_published) return null;
  const dump = lacksDump(exam) ? { text: ADD_DUMP, command: null } : null;
  if (dump && failure && hasWrongPublishedHash(failure)) return nextBlocks(dump);
  if (ways !== null) return ways;
  const output = suggestNextOutput(lead, dump !== null, without);
  if (output !== null || failure === undefined) return blocksOf(output);
  if (dump !== null || program === "") return blocksOf(dump);
  // A scenario that no suite has is named by its parameters.
  const { report } = failure;
  return nextBlocks(suggestExplain(exam, report?.scenario === null ? givenParameters(report) : []));
}

/** Adapts the step that the diagnosis suggests, since that doesn't know which flags the program has. */
function suggestMoreEvidence(exam: Exam, step: SuggestedStep | null): SuggestedStep | null {
  if (step === null || exam.cases.length === 0) return step;
  const ask = exam.conclusion?.diagnosis?.next?.ask;
  if (!step.scenario && ask === "events" && exam.without?.includes("--events")) return null;
  return step.scenario || ask === "suite" || exam.lacks.length > 0 ? suggestMoreOutput(exam) : step;
}

/** Suggests how to look for the bugs that this suite misses. */
function nextAfterPass(exam: Exam): Block[] {
  const { program, score, totals, cases, not_run, auto, lacks } = exam;
  const unseen = suggestUnseen(exam);
  if (unseen !== null) return nextBlocks(unseen);
  const larger = largerSuiteBlocks([exam]);
  if (larger.length > 0 || program === "" || score === null) return larger;
  if (cases.length < 2 || totals.passed < cases.length || not_run > 0) return [];
  const hasAllFlags = auto
    ? auto.next_flag === null
    : score.suite.id === "thorough" && !lacks.includes("--digests");
  return hasAllFlags ? nextBlocks(suggestRandomRuns(exam)) : [];
}

/** The scenario that catches most after a single dump. A program that was run may lack its flags, so it gets none. */
function suggestUnseen({ cases: [one, ...others], compared }: Exam): SuggestedStep | null {
  return others.length === 0 && !compared && one?.report ? nextStepAfterMatch(one.report) : null;
}

/** A command that finds the first wrong step, for which a reference program is needed. */
function nextForRecordedLab(exam: Exam, folder: NonNullable<Exam["folder"]>): SuggestedStep | null {
  const { cases, differing_runs } = exam;
  // A known cause needs no search.
  const failed = cases.find(
    ({ outcome, report }) =>
      outcome === "failed" && !report?.files?.cause && !report?.files?.damage,
  )?.report;
  const reference = referenceToBisect(exam, folder);
  if (failed == null || reference === null || differing_runs !== undefined) return null;
  if (folder.is_stepless || exam.suite === BISECTION) return null;
  const steps = folder.lacks_steps === true ? "N" : null;
  const options = { reference, steps };
  return {
    text: `Find the first wrong ${steps === null ? "step" : "of N steps"}, if both programs have --dump-after:`,
    command: folderCommand("bisect", exam, folder, failed.scenario ?? "", options),
  };
}
