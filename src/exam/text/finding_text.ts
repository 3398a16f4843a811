import { type RuleId, ruleOfSection } from "../../labs/parts/rule_id.ts";
import {
  causeLineBlock,
  causeListBlocks,
  guessedCauseBlocks,
  leadBlocks,
  progressBlock,
  runBlocks,
  wrongBlock,
} from "../../report/blocks.ts";
import { isDepartureOf } from "../../report/diagnosis/findings.ts";
import { runbookBlocks } from "../../report/diagnosis/runbook_line.ts";
import { BESIDE_LEAD, chooseAdvice } from "../../report/dump/dump_advice.ts";
import { renderVerdict } from "../../report/dump/verdict_text.ts";
import { linkToRule } from "../../report/links/specification_address.ts";
import { isExplained, isWrongFromStart, type ReportSummary } from "../../report/report_summary.ts";
import {
  type Block,
  block,
  prose,
  type RenderOptions,
  renderBlocks,
  withTone,
} from "../../report/text_parts/block.ts";
import { indented } from "../../report/text_parts/labelled.ts";
import {
  dumpFileIn,
  withDumpHashed,
  withDumpSaved,
} from "../../report/text_parts/runnable_command.ts";
import { describeMissingFlags } from "../answer/advice/advice.ts";
import type { Answer } from "../answer/answer.ts";
import { reportSummaryOf } from "../answer/case_summary.ts";
import { hasPart, type LeadPart } from "../answer/leads.ts";
import { isDigestsFailure } from "../case_facts.ts";
import type { Case } from "../exam.ts";
import { renderCase, renderTitledCase } from "./case_text.ts";

/** Renders a plain exam's lead and example run. --details adds the other findings. */

/** Introduces a finding from a run other than the failed published case or the example. */
export function otherRunBlock({ isPublished }: Answer, { divergence }: ReportSummary): Block {
  const doubt =
    isPublished && !divergence?.is_fixed_by_course
      ? ", and assumes Assay's rules. If yours differ, it may not explain this failure"
      : "";
  return block("also", prose(`The next finding comes from another run${doubt}.`));
}

/** Drops a case's note from the short log, if all of it is detail. */
export function withShownNote<T extends Case>(testCase: T, { isDetailed }: RenderOptions): T {
  const isDetail = testCase.note === testCase.detail_notes?.join("; ");
  return isDetail && !isDetailed ? { ...testCase, note: null } : testCase;
}

export function renderFindings(answer: Answer, renderOptions: RenderOptions): string[][] {
  const { leadKind, layout, lead, isPublished } = answer;
  const run = runLines(answer, renderOptions);
  const details = renderOptions.isDetailed ? detailParagraphs(answer, renderOptions) : [];
  // Without a lead, these blocks say what was and wasn't tried.
  if (leadKind === null)
    return [
      renderBlocks([progressBlock(lead)], renderOptions),
      run,
      renderBlocks(
        [...causeListBlocks(lead), digestRuleBlock(answer, renderOptions)],
        renderOptions,
      ),
      ...details,
    ];
  const parts = buildLeadParts(answer, renderOptions);
  const first = [progressBlock(lead), ...layout.first.flatMap((part) => parts[part])];
  const later = layout.later.flatMap((part) => parts[part]);
  const hasOtherRun = hasPart(layout, "also") && parts.also.length > 0;
  if (!isPublished && !hasOtherRun)
    return [renderBlocks([...first, ...later], renderOptions), run, ...details];
  return [renderBlocks(first, renderOptions), run, renderBlocks(later, renderOptions), ...details];
}

/**
 * Cites the definition of a digest if every final dump is correct, but no digest of the shown case
 * is. The program then probably hashes the wrong bytes.
 */
function digestRuleBlock(
  { exam, failure, isOnlyDigests }: Answer,
  { origin }: RenderOptions,
): Block {
  const { first_step, agrees_again } = failure?.listing ?? {};
  const isFromStart = isOnlyDigests && first_step === 0 && agrees_again === null;
  const isShifted = exam.conclusion?.first_fault?.digest_shift !== undefined;
  if (!isFromStart || isShifted || failure?.report?.files) return block("check");
  const section = `${exam.lab}.md, "Mid-run state and digests"`;
  return block(
    "check",
    prose(`The digests are wrong from the first one on. Check what a digest covers: ${section}.`),
    linkToRule(ruleOfSection(section) as RuleId, origin, section),
  );
}

function buildLeadParts(answer: Answer, renderOptions: RenderOptions): Record<LeadPart, Block[]> {
  const { leadKind, layout, pattern, lead, failure, publishedOrExample } = answer;
  const { divergence } = lead;
  const causes = lead.causes.length === 0 ? [] : shownCauseBlocks(answer, renderOptions);
  // Without a published failure or an example, the log shows the run with the divergence.
  const isSameRun =
    divergence?.case === failure?.name || (!publishedOrExample && leadKind !== "foundation");
  // The short log gives a second run's commands only if the lead was found in that run.
  const isCauseOfOtherRun = layout.later.includes("causes");
  const hasCommands =
    isSameRun ||
    isCauseOfOtherRun ||
    (failure?.is_example === true && divergence?.shorter_runs !== undefined) ||
    isWrongFromStart(divergence) ||
    leadKind === "event" ||
    leadKind === "state" ||
    renderOptions.isDetailed;
  const isFromOtherRun = isCauseOfOtherRun || (divergence !== null && !isSameRun);
  return {
    observation: observationBlocks(answer),
    causes,
    pattern: [
      ...patternBlocks(pattern),
      ...(leadKind === "hash" ? [digestRuleBlock(answer, renderOptions)] : []),
    ],
    divergence: divergenceBlocks(lead, answer, hasCommands),
    broken: [brokenBlock(answer, causes)],
    also: publishedOrExample && isFromOtherRun ? [otherRunBlock(answer, lead)] : [],
    runs: answer.isFailureShown && hasCommands ? runBlocks(lead) : [],
  };
}

/**
 * Reports ignored flags or nondeterminism. Nondeterminism is labelled as the cause, unless a dump
 * reveals its source.
 */
function observationBlocks({ exam, lead, failure, hasCaseCause }: Answer): Block[] {
  if (exam.differing_runs === undefined)
    return [block("flags", prose(...describeMissingFlags(exam)))];
  const { message, command, may_share_file } = exam.differing_runs;
  const { causes } = hasCaseCause && failure ? reportSummaryOf(failure) : lead;
  return [
    causes.length > 0
      ? withTone("finding", block("wrong", prose(message)))
      : causeLineBlock(message),
    block("run twice", may_share_file ? null : withDumpHashed(command, dumpFileIn(exam))),
  ];
}

export function patternBlocks(pattern: Answer["pattern"]): Block[] {
  if (!pattern) return [];
  return [
    withTone("finding", block("wrong", prose(...pattern.sentences))),
    block("check", prose(pattern.fix)),
  ];
}

/**
 * Lists the causes. The short log omits a cause's effect and harm if they come from another run.
 */
function shownCauseBlocks(
  { pattern, lead, failure, isFailureShown }: Answer,
  { isDetailed }: RenderOptions,
): Block[] {
  const causes = lead.causes.map((cause) => {
    const isSameRun = isFailureShown && isDepartureOf(cause.departure, failure?.report);
    // With a pattern, omit the effects: the pattern already describes what goes wrong.
    const isShown = pattern === null && (!failure || isSameRun);
    return isShown || isDetailed ? cause : { ...cause, departure: undefined, harm: undefined };
  });
  return causeListBlocks({ ...lead, causes });
}

/**
 * Reports a broken invariant, which moves to --details if the cause's `harm` line already covers
 * it. If the invariant is the lead and its run isn't shown, adds that run's command.
 */
function brokenBlock(
  { exam, leadKind, lead, broken, failure }: Answer,
  causes: readonly Block[],
): Block {
  const hasHarm = causes.some(({ label, lines }) => label === "harm" && lines.length > 0);
  const isShown = broken?.case === failure?.name || broken?.command === lead.divergence?.command;
  const command = leadKind === "invariant" && !isShown ? broken?.command : null;
  const isRedundant = hasHarm && lead.causes[0]?.harm?.invariant === broken?.invariant;
  return {
    ...block(
      "broken",
      prose(broken?.sentence),
      command && withDumpSaved(command, dumpFileIn(exam)),
    ),
    isDetail: isRedundant,
  };
}

/** Describes the first divergence, the command that shows it, and where to look for the bug. */
function divergenceBlocks(
  summary: ReportSummary,
  { exam, failure }: Answer,
  hasCommands = true,
): Block[] {
  const { divergence } = summary;
  const isRerun = [failure?.command, `${failure?.command} --dump`].includes(divergence?.command);
  const isRedundant =
    divergence?.shorter_runs ||
    isRerun ||
    (divergence?.case === failure?.name && isExplained(summary));
  const command = hasCommands && !isRedundant ? divergence?.command : undefined;
  const shownBy = block("shown by", command && withDumpSaved(command, dumpFileIn(exam)));
  return [wrongBlock(summary), shownBy, ...leadBlocks(summary)];
}

/** Renders the log's example run: its first divergence, runbook row and commands. */
function runLines(answer: Answer, renderOptions: RenderOptions): string[] {
  const { leadKind, lead, failure, isFailureShown } = answer;
  if (!isFailureShown) return shorterRunLines(lead, renderOptions);
  if (failure === undefined) return [];
  // The `trouble` case, which is printed next, already illustrates the hashing bug.
  if (answer.trouble && answer.pattern?.kind === "hash" && isDigestsFailure(failure)) return [];
  // A custom lab has no exam-wide diagnosis, so print the case's full report.
  if (failure.report?.files) return renderTitledCase(failure, answer, renderOptions);
  const { causes, isAmbiguous = false } = lead;
  const summary = failure.summary && { ...failure.summary, causes, isAmbiguous };
  const shown = { ...withShownNote(failure, renderOptions), ...(summary && { summary }) };
  const caseOptions = { ...renderOptions, hidesBytes: leadKind !== null, hidesCause: true };
  // A correct hash only makes the advice unlikely to help, so --details gives all of it.
  const isWhole = lead.isOnlyDumpWrong && renderOptions.isDetailed;
  const advice = isWhole
    ? undefined
    : answer.rows.find(({ name }) => name === failure.name)?.advice;
  return renderTitledCase(failure, answer, renderOptions, renderCase(shown, caseOptions, advice));
}

/**
 * Renders the first wrong byte of a shorter run, its runbook row, and the commands that pass and
 * fail.
 */
function shorterRunLines(summary: ReportSummary, renderOptions: RenderOptions): string[] {
  const report = summary.divergence?.shorter_runs?.report;
  if (report === undefined) return renderBlocks(runBlocks(summary), renderOptions);
  const { runbook } = chooseAdvice(report, summary, BESIDE_LEAD);
  const lines = renderBlocks(
    [...runbookBlocks(report, runbook), ...runBlocks(summary)],
    renderOptions,
  );
  return [renderVerdict(report, renderOptions.paint).trimEnd(), ...indented(lines)];
}

function detailParagraphs(answer: Answer, renderOptions: RenderOptions): string[][] {
  const { lead, details, failure } = answer;
  const causes = renderBlocks(
    [...guessedCauseBlocks(lead), ...causeListBlocks(details)],
    renderOptions,
  );
  if (details.divergence === null) return [causes];
  // Pass in the lead's causes: if one explains all output, the divergence lists no suspects.
  const summary = { ...details, causes: lead.causes };
  const isOtherRun = answer.publishedOrExample && details.divergence.case !== failure?.name;
  const also = isOtherRun ? [otherRunBlock(answer, details)] : [];
  return [
    causes,
    renderBlocks([...also, ...divergenceBlocks(summary, answer)], renderOptions),
    shorterRunLines(summary, renderOptions),
  ];
}
