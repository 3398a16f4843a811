import { runbookBlocks } from "../diagnosis/field_hint.ts";
import { describeIgnoringPorts } from "../exam/advice.ts";
import { baselineBlocks, groupBlock } from "../exam/cross_conclusion.ts";
import {
  describeDifference,
  describeDifferingRuns,
  describeGroups,
  describeLogs,
  differenceBlocks,
  differingCommands,
} from "../exam/cross_words.ts";
import type { Exam, GroupDifference, LogDifference, Split } from "../exam/exam.ts";
import { caseLines, type SummarizedCase } from "../exam/summary.ts";
import { asDetails, type Block, block, linesOf, type RenderOptions } from "../words/block.ts";
import { indented } from "../words/labelled.ts";
import { visible } from "../words/visible.ts";
import type { Answer, CrossAnswer, OddAnswer } from "./answer.ts";
import { titledCaseLines } from "./case_text.ts";
import { findingParagraphs, patternBlocks } from "./finding_text.ts";

/** Prints the lead and the run of a cross exam, and with --details the findings about all pairs. */

export function crossParagraphs(
  answer: Answer,
  cross: CrossAnswer,
  look: RenderOptions,
): string[][] {
  const { exam, failure, trouble } = answer;
  const counts = [groupBlock(exam), ...baselineBlocks(exam)];
  // Without a failure, the counts are the answer.
  if (!failure && !trouble) return [linesOf([...certainBlocks(exam), ...counts], look)];
  const shown = cross.leadingOdd
    ? oddParagraphs(cross.leadingOdd, look)
    : pairParagraphs(answer, cross, look);
  if (!look.isDetailed) return shown;
  const { logs = [], splits = [] } = exam.cross ?? {};
  return [
    ...shown,
    ...cross.odd
      .filter((one) => one !== cross.leadingOdd)
      .flatMap((one) => oddParagraphs(one, look)),
    ...logs.filter((one) => one !== cross.log).map((one) => linesOf(logBlocks(one), look)),
    ...splits
      .filter((one) => one !== cross.split)
      .map((one) => linesOf(splitBlocks(one, {}), look)),
    linesOf(counts, look),
  ];
}

function oddParagraphs(odd: OddAnswer, look: RenderOptions): string[][] {
  const why = `${odd.like} matches Assay's specification in every case, so Assay checked ${odd.name} against that.`;
  const [first = [], ...rest] = findingParagraphs(odd, look).filter(({ length }) => length > 0);
  return [[...linesOf([block("odd", why)]), ...first], ...rest];
}

/** The programs that are nondeterministic, or ignore a flag. */
function certainBlocks(exam: Exam): Block[] {
  return [
    ...(exam.cross?.differing_runs ?? []).flatMap((one) => [
      block("cause", describeDifferingRuns(one)),
      block("run twice", one.command),
    ]),
    block("flags", ...describeIgnoringPorts(exam)),
  ];
}

function pairParagraphs(
  answer: Answer,
  { log, split }: CrossAnswer,
  look: RenderOptions,
): string[][] {
  const { exam, leadKind, failure, isFailureShown, isPublished, broken } = answer;
  const lines = (...blocks: readonly Block[]) => linesOf(blocks, look);
  const hasLines = leadKind === "event";
  const certain = [...certainBlocks(exam), ...patternBlocks(answer.pattern)];
  const logs = log === undefined ? [] : logBlocks(log);
  const invariant = block("broken", broken?.sentence);
  const step = split
    ? splitBlocks(split, {
        hasLines,
        isSecondRun: isFailureShown,
        isBesideLead: hasSuspect(answer),
      })
    : [];
  const failed = failure && isFailureShown ? failureLines(failure, answer, look) : [];
  // Equal logs are no lead, but they say where not to look.
  const [lead, equal] = hasLines ? [[...logs, invariant], []] : [[invariant], logs];
  if (isPublished) return [lines(...certain), failed, lines(...lead, ...equal, ...step)];
  if (hasLines) return [lines(...certain, ...lead), lines(...step), failed];
  return [lines(...certain, ...lead, ...step, ...equal), failed];
}

/** A split only says where two programs part, so beside it the runbook's advice is still the best guess. */
function hasSuspect({ leadKind }: Answer): boolean {
  return leadKind !== null && leadKind !== "state";
}

function logBlocks(log: LogDifference): Block[] {
  return [
    block("logs", ...describeLogs(log)),
    ...asDetails([block("shown by", ...log.commands)], log.line === null),
  ];
}

interface SplitOptions {
  /** Whether the event logs of the same run are shown, with their commands. */
  readonly hasLines?: boolean;
  /** Whether the log has a failed case too, with its first divergence. */
  readonly isSecondRun?: boolean;
  readonly isBesideLead?: boolean;
}

/** The step in which a pair parts. */
function splitBlocks(
  split: Split,
  { hasLines = false, isSecondRun = false, isBesideLead = false }: SplitOptions,
): Block[] {
  const { difference, step, step_name, is_first, equal_flags, commands } = split;
  const { name, from } = difference;
  const when = step === null ? `Even without any ${step_name}` : `After ${step_name} ${step}`;
  const healed = `They may also have differed for a while before that ${step_name}.`;
  const runs = [block("differ", ...commands), block("agree", equal_flags && `with ${equal_flags}`)];
  return [
    block(
      "split",
      `${when}, ${name} differs from ${from}${describeDifference(difference)}.`,
      is_first || hasLines ? null : healed,
    ),
    ...(isSecondRun ? [] : dumpBlocks(difference, isBesideLead)),
    ...asDetails(runs, hasLines),
  ];
}

/** The runbook's row, and the fields or elements that the two dumps have in another order. */
function dumpBlocks({ report }: GroupDifference, isBesideLead: boolean): Block[] {
  if (report === null) return [];
  const { reordered = [], swapped = [] } = report.alignment ?? {};
  const moved = [...reordered, ...swapped].map(({ description }) => description);
  return [
    ...runbookBlocks(report, { isBesideLead: isBesideLead || moved.length > 0 }),
    block("bytes", ...moved),
  ];
}

/** In a built-in lab, the first divergence of one pair stands for the case. Other cases have only their whole report. */
function failureLines(failure: SummarizedCase, answer: Answer, look: RenderOptions): string[] {
  const { cross, note } = failure;
  const [difference] = cross?.differences ?? [];
  const isPlain =
    cross?.baseline && cross.baseline.provenance !== "recorded" && !cross.failures?.length;
  if (!isPlain || difference === undefined || note !== null || look.isDetailed)
    return titledCaseLines(failure, answer, look, caseLines(failure, look));
  const { report } = difference;
  const commands = report
    ? [report.reproduce.program, report.reproduce.assay]
    : differingCommands(cross, difference);
  const blocks = [
    ...differenceBlocks({ ...difference, report: null, note: undefined }),
    ...dumpBlocks(difference, hasSuspect(answer)),
    block("rerun", ...commands),
  ];
  const lines = [
    visible(describeGroups(cross, describeDifference)),
    ...indented(linesOf(blocks, look)),
  ];
  return titledCaseLines(failure, answer, look, lines);
}
