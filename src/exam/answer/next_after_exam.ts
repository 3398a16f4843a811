import { isSameCommand } from "../../custom_labs/golden/manifest_program.ts";
import { nextBlocks } from "../../report/blocks.ts";
import { isEncodingOrTransport, isSure } from "../../report/cause.ts";
import { IF_COURSE, IF_SPECIFICATION } from "../../report/course/course_messages.ts";
import { pointsToEncoding } from "../../report/dump/encoding_evidence.ts";
import {
  namedCauseOf,
  namesUnfinishedWork,
  PREVIOUS_RECORDING,
  type ReportSummary,
  type SuggestedStep,
} from "../../report/report_summary.ts";
import {
  formatAssayCommand,
  nextStepAfterMatch,
  suggestExplain,
  suggestFoundation,
  suggestFullExam,
  suggestRandomRuns,
  textStep,
} from "../../report/suggested_steps.ts";
import { asDetails, type Block, block, prose, proseAround } from "../../report/text_parts/block.ts";
import { passedParameters } from "../../report/text_parts/local_commands.ts";
import { hasOneCause } from "../cause/conclusion.ts";
import { hasWrongPublishedHash } from "../cause/rank_failures.ts";
import { suggestDumps, suggestEventLogs, suggestPublishedExam } from "../cross/cross_conclusion.ts";
import type { Case, Exam } from "../exam.ts";
import {
  ADD_DUMP,
  lacksDump,
  largerSuiteBlocks,
  nondeterminismAdvice,
  suggestNextOutput,
} from "./advice/advice.ts";
import { autoCommand, crossCommand, describeNextExams } from "./advice/next_exams.ts";
import { advisesLikeExam } from "./case_choices.ts";
import { BISECTION, EXPLANATION, folderCommand, referenceToBisect } from "./exam_commands.ts";
import { findDumpCause } from "./exam_findings.ts";
import type { LeadStep } from "./leads.ts";
import type { Programs } from "./programs_exam.ts";

/** Suggests a single next step after an exam. `failure` is the case that the answer shows. */
export function suggestAfterExam(
  exam: Exam,
  step: LeadStep,
  lead: ReportSummary,
  failure: Case | undefined,
  programs: Programs,
): Block[] {
  const { cases, conclusion, differing_runs, folder, program, totals } = exam;
  if (step === "fix" || !advisesLikeExam(exam)) return [];
  if (step === "fix-first") return nextBlocks(suggestFoundation(lead));
  if (cases[0]?.cross) return suggestAfterCross(exam);
  if (step === "find-variation" && differing_runs !== undefined) {
    // Skip the advice for a custom lab, where a timestamp is as likely a cause as hash map order.
    const needsAdvice = folder === undefined && lead.causes.length === 0;
    const dumps = cases.map(({ report }) => report);
    return needsAdvice ? [nondeterminismAdvice(differing_runs, dumps, lacksDump(exam))] : [];
  }
  // The change that a program lacks is in the team's history, so there is nothing to search for.
  if (lead.causes[0]?.id === PREVIOUS_RECORDING.id) return [];
  const builtInExam = suggestBuiltInExam(exam);
  if (builtInExam !== null) return nextBlocks(builtInExam);
  if (folder !== undefined && program !== "")
    return nextBlocks(suggestBisect(exam, folder, programs));
  if (totals.failed === 0 && conclusion === null) return suggestAfterPass(exam);
  const suggestion = suggestAfterFailure(exam, lead, failure);
  if (suggestion !== null) return suggestion.map((next) => withRuleFirst(next, lead));
  return folder === undefined ? largerSuiteBlocks([exam]) : [];
}

/**
 * A quoted rule is more likely to reveal the bug than any further run is, but less likely than the
 * `check` line that comes from the dump's values.
 */
function withRuleFirst(next: Block, { rule, divergence, hasOriginCheck }: ReportSummary): Block {
  if (rule === null || hasOriginCheck || divergence?.state_only !== undefined) return next;
  const lines = next.lineParts.map((parts) => proseAround(...parts));
  return { ...next, ...block("next", prose("Check the quoted rule first."), lines) };
}

function suggestAfterCross(exam: Exam): Block[] {
  const publishedExam = suggestPublishedExam(exam);
  if (publishedExam !== null) return nextBlocks(publishedExam);
  return [
    ...nextBlocks(suggestDumps(exam) ?? suggestEventLogs(exam)),
    ...largerSuiteBlocks([exam]),
  ];
}

/** The last resort, once the program has no output flag left to add. */
function suggestLongerSearch(exam: Exam, { report }: Case): SuggestedStep {
  if (exam.suite === EXPLANATION)
    return textStep("Debug the failing run, and compare it with the output of assay trace.");
  // A scenario outside the suites has no id, so pass its parameters.
  const run = report?.scenario === null ? passedParameters(report) : [];
  return suggestExplain(exam, run);
}

/** Suggests how to confirm or find the cause; null if there is nothing to suggest. */
function suggestAfterFailure(
  exam: Exam,
  lead: ReportSummary,
  failure: Case | undefined,
): Block[] | null {
  const { conclusion, folder, program, without } = exam;
  const cause = namedCauseOf(lead);
  // More scenarios can wait if the log already says what to work on.
  const isEncoding = pointsToEncoding(lead);
  const hasTask = namesUnfinishedWork(lead) || (cause !== undefined && isSure(cause)) || isEncoding;
  // Beyond the published scenarios, a single program is checked against Assay's rules, which it may
  // not follow. So after a published exam, offer an option for each specification.
  const courseSteps = conclusion?.is_published_exam
    ? asDetails([block("next", ...describeNextExams(exam))], hasTask)
    : null;
  if (hasOneCause(conclusion)) {
    const isJob = program === "" && exam.cases.length > 0;
    const step =
      isJob && cause ? suggestAfterJobCause(exam, lead) : suggestMoreEvidence(exam, lead, failure);
    if (step) return courseSteps ?? asDetails(nextBlocks(step), hasTask && !!step.isLargerSuite);
    if (cause) return null;
  }
  if (cause && (conclusion?.in_common.length || findDumpCause(exam))) return null;
  if (cause?.findings[0]?.gives_published) return null;
  const addDumpStep = lacksDump(exam) ? { text: ADD_DUMP, command: null } : null;
  if (addDumpStep && failure && hasWrongPublishedHash(failure)) return nextBlocks(addDumpStep);
  if (courseSteps !== null) return courseSteps;
  if (conclusion?.may_have_other_rules && failure && hasWrongPublishedHash(failure))
    return asDetails(
      [suggestForBothRules(exam, { ...lead, divergence: conclusion.first_fault ?? null })],
      hasTask,
    );
  const addOutputStep = suggestNextOutput(lead, addDumpStep !== null, without);
  if (addOutputStep !== null) return asDetails(nextBlocks(addOutputStep), isEncoding);
  if (failure === undefined) return null;
  if (addDumpStep !== null) return nextBlocks(addDumpStep);
  // `assay explain` works only in built-in labs.
  if (folder !== undefined || (cause && exam.suite === EXPLANATION)) return null;
  return nextBlocks(suggestLongerSearch(exam, failure));
}

/**
 * Suggests the steps that follow a published exam. If the auto suite has already run, event logs
 * take its place.
 */
function suggestForBothRules(exam: Exam, lead: ReportSummary): Block {
  if (exam.auto === undefined) return block("next", ...describeNextExams(exam));
  const events = suggestNextOutput(lead, false, exam.without);
  const ifSpecification = events && `${IF_SPECIFICATION}: ${events.text}`;
  return block(
    "next",
    proseAround(`${IF_COURSE}: `, crossCommand(exam)),
    prose(ifSpecification),
    events?.command,
  );
}

/** Adapts the diagnosis's suggested step to the program's flags, and to what the log shows. */
function suggestMoreEvidence(
  exam: Exam,
  lead: ReportSummary,
  failure: Case | undefined,
): SuggestedStep | null {
  const { next: step, divergence } = lead;
  if (step === null || exam.cases.length === 0) return step;
  const ask = exam.conclusion?.diagnosis?.next?.ask;
  if (!step.scenario && ask === "events" && exam.without?.includes("--events")) return null;
  if (ask === "fresh" && exam.suite === EXPLANATION) return null;
  const isStepKnown = (divergence && !divergence.is_final) || failure?.listing?.first_step != null;
  const needsMoreRuns = step.scenario || ask === "suite" || (ask === "listing" && isStepKnown);
  if (!needsMoreRuns && exam.lacks.length === 0) return step;
  if (exam.auto === undefined) return suggestAutoSuite(exam);
  // Never ask for a scenario flag here: more failing cases can't correct a wrong lead.
  const isHashOnly = lacksDump(exam);
  return (
    suggestNextOutput(lead, isHashOnly, exam.without) ?? (isHashOnly ? textStep(ADD_DUMP) : null)
  );
}

/** The curl job doesn't test a cause against event logs or new scenarios, as `assay exam` does. */
function suggestAfterJobCause(exam: Exam, lead: ReportSummary): SuggestedStep | null {
  if (lead.causes.some(isSure) || isEncodingOrTransport(lead)) return null;
  if (exam.auto === undefined) return suggestAutoSuite(exam);
  const text = "Test this cause with assay exam, which also checks it against --events:";
  return suggestFullExam(text, exam);
}

function suggestAutoSuite(exam: Exam): SuggestedStep {
  const text = "Narrow it down with more scenarios:";
  return { text, command: autoCommand(exam), isLargerSuite: true };
}

function suggestAfterPass(exam: Exam): Block[] {
  const { program, score, totals, cases, not_run, auto, lacks } = exam;
  const nextScenario = suggestNextScenario(exam);
  if (nextScenario !== null) return nextBlocks(nextScenario);
  const largerSuite = largerSuiteBlocks([exam]);
  if (largerSuite.length > 0 || program === "" || score === null) return largerSuite;
  if (cases.length < 2 || totals.passed < cases.length || not_run > 0) return [];
  const hasAllFlags = auto
    ? auto.next_flag === null
    : score.suite.id === "thorough" && !lacks.includes("--digests");
  return hasAllFlags ? nextBlocks(suggestRandomRuns(exam)) : [];
}

/**
 * After a single submitted dump, suggests the scenario that catches the most remaining bugs.
 * Returns null if Assay ran the program, which may lack the flags for that scenario.
 */
function suggestNextScenario({
  cases: [firstCase, ...others],
  compared,
}: Exam): SuggestedStep | null {
  return others.length === 0 && !compared && firstCase?.report
    ? nextStepAfterMatch(firstCase.report)
    : null;
}

/** Lists the reports on the failed cases of a custom lab whose cause is unknown. */
function listUnexplained({ cases }: Exam) {
  const reports = cases.flatMap(({ outcome, report }) => (outcome === "failed" && report) || []);
  return reports.filter(({ files }) => !files?.cause && !files?.damage);
}

/** Only the built-in lab can name a protocol bug, and only where its hashes still hold. */
function suggestBuiltInExam(exam: Exam): SuggestedStep | null {
  const { exported_from: source, without = [], folder } = exam;
  if (source === undefined || folder?.reference) return null;
  const wrong = listUnexplained(exam).filter(({ verdict }) => verdict !== "match");
  if (!wrong.some(({ scenario }) => source.unchanged.includes(scenario ?? ""))) return null;
  // Digests and event logs would only find the intended change.
  const skipped = [...new Set([...without, "--digests", "--events"])];
  const builtIn = { ...exam, lab: source.lab, required: [], without: skipped };
  const skip = source.changed.length > 0 ? [["skip", source.changed.join()] as const] : [];
  const text = "Look for the cause in the cases that still have their published hashes:";
  return { text, command: formatAssayCommand("exam", builtIn, skip) };
}

/**
 * Suggests `assay bisect` to find the first wrong step in a custom lab, if a reference program is
 * available.
 */
function suggestBisect(
  exam: Exam,
  folder: NonNullable<Exam["folder"]>,
  programs: Programs,
): SuggestedStep | null {
  const [failed] = listUnexplained(exam);
  const reference = referenceToBisect(exam, folder);
  if (failed === undefined || reference === null || exam.differing_runs) return null;
  // A reference that fails this exam can't show the correct states.
  const examined = programs.find((other) => isSameCommand(other.exam.program, reference));
  if (examined?.exam.totals.failed) return null;
  if (folder.is_stepless || exam.suite === BISECTION) return null;
  const steps = folder.lacks_steps === true ? "N" : null;
  const options = { reference, steps };
  return {
    text: `If both programs support --dump-after, find the first wrong step${steps === null ? "" : " out of N"}:`,
    command: folderCommand("bisect", exam, folder, failed.scenario ?? "", options),
  };
}
