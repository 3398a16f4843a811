import { causeListBlocks, leadBlocks, runBlocks, wrongBlock } from "../blocks.ts";
import { runbookBlocks } from "../diagnosis/field_hint.ts";
import { describeMissingFlags } from "../exam/advice.ts";
import { caseLines, isDigestsFailure, summaryOf } from "../exam/summary.ts";
import { renderVerdict } from "../exam/verdict_text.ts";
import { isExplained, type ReportSummary } from "../report_summary.ts";
import { type Block, block, linesOf, type RenderOptions } from "../words/block.ts";
import { indented } from "../words/labelled.ts";
import type { Answer } from "./answer.ts";
import { titledCaseLines } from "./case_text.ts";
import type { LeadPart } from "./leads.ts";

/** Prints the lead and the run of a plain exam, and with --details the other findings. */

const ALSO = block(
  "also",
  "The next finding comes from another run, and assumes Assay's rules. If yours differ, it may not explain this failure.",
);

export function findingParagraphs(answer: Answer, look: RenderOptions): string[][] {
  const { leadKind, layout, lead, isPublished } = answer;
  const run = runLines(answer, look);
  const details = look.isDetailed ? detailParagraphs(answer, look) : [];
  // Without a lead, these blocks say what was and wasn't tried.
  if (leadKind === null) return [run, linesOf(causeListBlocks(lead), look), ...details];
  const parts = leadParts(answer, look);
  const first = layout.first.flatMap((part) => parts[part]);
  const later = layout.later.flatMap((part) => parts[part]);
  if (!isPublished) return [linesOf([...first, ...later], look), run, ...details];
  return [linesOf(first, look), run, linesOf(later, look), ...details];
}

/** The blocks of each part that a lead may print. */
function leadParts(answer: Answer, look: RenderOptions): Record<LeadPart, Block[]> {
  const { leadKind, layout, pattern, lead, failure, isPublished } = answer;
  const { wrong } = lead;
  const causes = lead.causes.length === 0 ? [] : shownCauseBlocks(answer, look);
  // Without a wrong published hash, the log shows the run of the divergence.
  const isSameRun = wrong?.case === failure?.name || (!isPublished && leadKind !== "foundation");
  // Only a lead of its own gets the commands of a second run.
  const hasCommands = isSameRun || leadKind === "event" || leadKind === "state" || look.isDetailed;
  const isOfOtherRun = layout.later.includes("causes") || (wrong !== null && !isSameRun);
  return {
    observation: observationBlocks(answer),
    causes,
    pattern: patternBlocks(pattern),
    divergence: divergenceBlocks(lead, answer, hasCommands),
    broken: [brokenBlock(answer, causes)],
    also: isPublished && isOfOtherRun ? [ALSO] : [],
    runs: isPublished && hasCommands ? runBlocks(lead) : [],
  };
}

/** The ignored flags, or the nondeterminism, which counts as the cause unless a dump shows its source. */
function observationBlocks({ exam, lead, failure, hasOwnCause }: Answer): Block[] {
  if (exam.differing_runs === undefined) return [block("flags", ...describeMissingFlags(exam))];
  const { message, command } = exam.differing_runs;
  const { causes } = hasOwnCause && failure ? summaryOf(failure) : lead;
  return [
    causes.length > 0
      ? block("wrong", message)
      : { ...block("cause", message), painted: [0, "cause"] },
    block("run twice", command),
  ];
}

export function patternBlocks(pattern: Answer["pattern"]): Block[] {
  return pattern ? [block("wrong", ...pattern.sentences), block("check", pattern.fix)] : [];
}

/** The effect and the harm of a cause must belong to the run that is shown. */
function shownCauseBlocks(
  { pattern, lead, failure, isFailureShown }: Answer,
  { isDetailed }: RenderOptions,
): Block[] {
  const causes = lead.causes.map((one) => {
    const isSameRun = isFailureShown && one.departure?.scenario === failure?.report?.scenario;
    // A pattern has chosen the run, and says what goes wrong in it.
    const isShown = pattern === null && (!failure || isSameRun);
    return isShown || isDetailed ? one : { ...one, departure: undefined, harm: undefined };
  });
  return causeListBlocks({ ...lead, causes });
}

/** A broken invariant has one line, which may be the harm of the cause. As the lead, it names a run that isn't shown. */
function brokenBlock({ leadKind, lead, broken, failure }: Answer, causes: readonly Block[]): Block {
  const hasHarm = causes.some(({ label, lines }) => label === "harm" && lines.length > 0);
  const isShown = broken?.case === failure?.name || broken?.command === lead.wrong?.command;
  const command = leadKind === "invariant" && !isShown ? broken?.command : null;
  const isSaid = hasHarm && lead.causes[0]?.harm?.invariant === broken?.invariant;
  return { ...block("broken", broken?.sentence, command), isDetail: isSaid };
}

/** What goes wrong first, the command that shows it, and where to look. */
function divergenceBlocks(
  summary: ReportSummary,
  { failure }: Answer,
  hasCommands = true,
): Block[] {
  const { wrong } = summary;
  const isRerun = [failure?.command, `${failure?.command} --dump`].includes(wrong?.command);
  const isSaid =
    wrong?.shorter_runs || isRerun || (wrong?.case === failure?.name && isExplained(summary));
  const shownBy = block("shown by", hasCommands && !isSaid ? wrong?.command : null);
  return [wrongBlock(summary), shownBy, ...leadBlocks(summary)];
}

/** The log's one run, with its first divergence, its runbook row and its commands. */
function runLines(answer: Answer, look: RenderOptions): string[] {
  const { leadKind, lead, failure, isFailureShown } = answer;
  if (!isFailureShown) return shorterRunLines(lead, look);
  if (failure === undefined) return [];
  // The case in trouble is the run of that pattern, and follows anyway.
  if (answer.trouble && answer.pattern?.kind === "hash" && isDigestsFailure(failure)) return [];
  // In a user's own lab, the report on a case is all that Assay has.
  if (failure.report?.files) return titledCaseLines(failure, answer, look);
  const summary = failure.summary && { ...failure.summary, causes: lead.causes };
  const isDetail = failure.note === failure.detail_notes?.join("; ");
  const note = isDetail && !look.isDetailed ? null : failure.note;
  const shown = { ...failure, ...(summary && { summary }), note };
  const beside = { ...look, isBesideLead: leadKind !== null, hidesCause: true };
  return titledCaseLines(failure, answer, look, caseLines(shown, beside));
}

/** The first wrong byte after the wrong step, its runbook row, and the two commands. */
function shorterRunLines(summary: ReportSummary, look: RenderOptions): string[] {
  const report = summary.wrong?.shorter_runs?.report;
  if (report === undefined) return linesOf(runBlocks(summary), look);
  const runbook = runbookBlocks(report, { cause: summary.causes[0], isBesideLead: true });
  const lines = linesOf([...runbook, ...runBlocks(summary)], look);
  return [renderVerdict(report, look.paint).trimEnd(), ...indented(lines)];
}

function detailParagraphs(answer: Answer, look: RenderOptions): string[][] {
  const { lead, details, failure, isPublished } = answer;
  const causes = linesOf(causeListBlocks(details), look);
  if (details.wrong === null) return [causes];
  // A cause of all output has its own rule, so the divergence gets none.
  const summary = { ...details, causes: lead.causes };
  const also = isPublished && details.wrong.case !== failure?.name ? [ALSO] : [];
  return [
    causes,
    linesOf([...also, ...divergenceBlocks(summary, answer)], look),
    shorterRunLines(summary, look),
  ];
}
