import { joinList } from "../../base/text/lists.ts";
import { causeLineBlock, causeListBlocks, progressBlock } from "../../report/blocks.ts";
import { runbookBlocks } from "../../report/diagnosis/runbook_line.ts";
import { valueSourceBlocks } from "../../report/dump/advice_text.ts";
import { BESIDE_LEAD, chooseAdvice } from "../../report/dump/dump_advice.ts";
import { nodeTableBlock } from "../../report/dump/node_table_text.ts";
import { rebuiltBlock, withRebuiltDump } from "../../report/dump/rebuilt_dump.ts";
import { renderVerdict } from "../../report/dump/verdict_text.ts";
import { EMPTY_SUMMARY } from "../../report/report_summary.ts";
import {
  asDetails,
  type Block,
  block,
  prose,
  type RenderOptions,
  renderBlocks,
  withTone,
} from "../../report/text_parts/block.ts";
import { findingLine, indented } from "../../report/text_parts/labelled.ts";
import { dumpFileIn, withDumpHashed } from "../../report/text_parts/runnable_command.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { describeIgnoringPorts } from "../answer/advice/advice.ts";
import type { Answer, CrossAnswer, OddAnswer } from "../answer/answer.ts";
import type { SummarizedCase } from "../answer/case_summary.ts";
import { idOfCase } from "../case_facts.ts";
import { baselineBlocks, groupBlock, summarizeEncodingBugs } from "../cross/cross_conclusion.ts";
import {
  describeDifferingRuns,
  describeGroupDifference,
  describeGroups,
  describeLogs,
  differenceBlocks,
  differingCommands,
} from "../cross/cross_messages.ts";
import { legendBlock } from "../cross/program_legend.ts";
import type { Exam, GroupDifference, LogDifference, Split, WrongPort } from "../exam.ts";
import { renderCase, renderTitledCase } from "./case_text.ts";
import { otherRunBlock, patternBlocks, renderFindings, withShownNote } from "./finding_text.ts";

/** Renders a cross exam's lead and example run. --details adds the findings for all pairs. */

const LOST_FLAGS = `The flags don't seem to reach the programs. A wrapper script must pass them on with "$@".`;

export function renderCrossFindings(
  answer: Answer,
  cross: CrossAnswer,
  renderOptions: RenderOptions,
): string[][] {
  const { exam, failure, trouble } = answer;
  // Omit the counts, which would only say that the programs agree.
  if (answer.failures.some(({ kind }) => kind === "same-output"))
    return [renderBlocks([block("flags", prose(LOST_FLAGS))], renderOptions)];
  const counts = [groupBlock(exam), ...baselineBlocks(exam)];
  const legend = renderBlocks([legendBlock(exam.cross?.programs ?? [])], renderOptions);
  const shared = renderBlocks(cross.shared?.blocks ?? [], renderOptions);
  // If nothing failed, there is no run to show, so print the counts.
  if (!failure && !trouble)
    return [
      shared,
      [...legend, ...renderBlocks([...programFaultBlocks(exam), ...counts], renderOptions)],
    ];
  const paragraphs = cross.leadingOdd
    ? oddParagraphs(cross.leadingOdd, renderOptions)
    : pairParagraphs(answer, cross, renderOptions);
  paragraphs.unshift(legend);
  paragraphs.push(shared);
  if (!renderOptions.isDetailed) return paragraphs;
  const { logs = [], splits = [] } = exam.cross ?? {};
  return [
    ...paragraphs,
    ...cross.odd
      .filter((odd) => odd !== cross.leadingOdd)
      .flatMap((odd) => oddParagraphs(odd, renderOptions)),
    ...logs
      .filter((log) => log !== cross.log)
      .map((log) => renderBlocks(logBlocks(log, exam), renderOptions)),
    ...splits
      .filter((split) => split !== cross.split)
      .map((split) => renderBlocks(splitBlocks(split, {}), renderOptions)),
    renderBlocks(counts, renderOptions),
  ];
}

function oddParagraphs(odd: OddAnswer, renderOptions: RenderOptions): string[][] {
  const why = `${odd.like} matches Assay's specification in every case, so Assay checked ${odd.name} against it.`;
  const [first = [], ...rest] = renderFindings(odd, renderOptions).filter(
    ({ length }) => length > 0,
  );
  return [
    [...renderBlocks([withTone("heading", block("odd", prose(why)))], renderOptions), ...first],
    ...rest,
  ];
}

function programFaultBlocks(exam: Exam): Block[] {
  return [
    ...(exam.cross?.differing_runs ?? []).flatMap((runs) => [
      causeLineBlock(describeDifferingRuns(runs)),
      block(
        "run twice",
        runs.may_share_file ? null : withDumpHashed(runs.command, dumpFileIn(exam)),
      ),
    ]),
    block("flags", prose(...describeIgnoringPorts(exam))),
  ];
}

function pairParagraphs(
  answer: Answer,
  { log, split, wrongPorts }: CrossAnswer,
  renderOptions: RenderOptions,
): string[][] {
  const { exam, leadKind, failure, isFailureShown, isPublished, broken } = answer;
  const lines = (...blocks: readonly Block[]) => renderBlocks(blocks, renderOptions);
  const hasDifferingLogs = leadKind === "event";
  const causes = causeListBlocks(answer.lead);
  const faults = [...programFaultBlocks(exam), ...causes, ...patternBlocks(answer.pattern)];
  const logs = log === undefined ? [] : logBlocks(log, exam);
  const invariant = block("broken", prose(broken?.sentence));
  const step = split
    ? splitBlocks(split, {
        hasLines: hasDifferingLogs,
        isSecondRun: isFailureShown,
        isBesideLead: hasSuspect(answer),
      })
    : [];
  const failed =
    failure && isFailureShown
      ? failureLines(withShownNote(failure, renderOptions), answer, renderOptions)
      : [];
  // Identical event logs can't be the lead, but they tell the user where not to look.
  const [lead, equalLogs] = hasDifferingLogs ? [[...logs, invariant], []] : [[invariant], logs];
  if (isPublished) {
    const ports = wrongPorts.map((port) => wrongPortLines(port, answer, renderOptions));
    const pair = lines(...lead, ...equalLogs, ...step);
    return [lines(...faults), failed, ...(hasDifferingLogs ? [pair, ...ports] : [...ports, pair])];
  }
  if (hasDifferingLogs) return [lines(...faults, ...lead), lines(...step), failed];
  if (failure?.is_example && split && split.case !== failure.name) {
    const also = otherRunBlock(answer, answer.lead);
    return [lines(...faults, ...lead, ...equalLogs), failed, lines(also, ...step)];
  }
  return [lines(...faults, ...lead, ...step, ...equalLogs), failed];
}

/** Names a port with a wrong published hash, with its encoding bug, progress and rebuilt dump. */
function wrongPortLines(port: WrongPort, answer: Answer, renderOptions: RenderOptions): string[] {
  const { names, like, report } = port;
  const wrong = `${joinList(names)} ${names.length === 1 ? "is" : "are"} wrong`;
  const why = `${like} has the published hash of scenario ${report.scenario}, so ${wrong} in that scenario.`;
  const progress = progressBlock({ progress: report.progress, causes: [] });
  const summary = summarizeEncodingBugs(port);
  const opening = renderBlocks(
    [withTone("heading", block("port", prose(why))), ...causeListBlocks(summary), progress],
    renderOptions,
  );
  if (report.rebuilt === undefined) return opening;
  const dump = withRebuiltDump(report);
  const { nodes, valueSource, runbook } = chooseAdvice(dump, summary);
  const blocks = [
    rebuiltBlock(report),
    nodeTableBlock(nodes),
    // Omit all advice, which an exam of this port would weigh against its cause.
    ...valueSourceBlocks(valueSource && { ...valueSource, check: [] }),
    ...runbookBlocks(dump, runbook === "shifted" ? runbook : "name"),
    block("rerun", port.case === answer.shownCase ? null : report.reproduce.command),
  ];
  const verdict = renderVerdict(report, renderOptions.paint).trimEnd();
  return [...opening, verdict, ...indented(renderBlocks(blocks, renderOptions))];
}

/**
 * Whether the lead points to a likely culprit. A split only shows where two programs diverge, so
 * the runbook's advice is then still the best guess.
 */
function hasSuspect({ leadKind }: Answer): boolean {
  return leadKind !== null && leadKind !== "state";
}

function logBlocks(log: LogDifference, exam: Exam): Block[] {
  const shrunk = exam.cases.find(
    ({ is_example, shrunk_from }) => is_example && shrunk_from && shrunk_from === log.flags,
  );
  const origin =
    shrunk &&
    `These logs are from ${idOfCase(exam, shrunk)} before it was shrunk. The shrunk run's logs don't show a difference.`;
  return [
    block("logs", describeLogs(log), prose(origin)),
    ...asDetails([block("shown by", ...log.commands)], log.line === null),
  ];
}

interface SplitOptions {
  /** Whether the event logs of the same run are shown, with their commands. */
  readonly hasLines?: boolean;
  /** Whether the log also shows a failed case with its first divergence. */
  readonly isSecondRun?: boolean;
  readonly isBesideLead?: boolean;
}

function splitBlocks(
  split: Split,
  { hasLines: hasDifferingLogs = false, isSecondRun = false, isBesideLead = false }: SplitOptions,
): Block[] {
  const { difference, step, step_name, is_first, equal_flags, commands } = split;
  const { name, from } = difference;
  const when = step === null ? `Before the first ${step_name}` : `After ${step_name} ${step}`;
  const caveat = "They may also have differed earlier.";
  const runs = [block("differ", ...commands), block("agree", equal_flags && `with ${equal_flags}`)];
  return [
    block(
      "split",
      prose(
        `${when}, ${name} differs from ${from}${describeGroupDifference(difference)}.`,
        is_first || hasDifferingLogs ? null : caveat,
      ),
    ),
    // The runbook describes final dumps. In mid-run, any change in timing can affect any field.
    ...(isSecondRun ? [] : dumpBlocks(difference, isBesideLead || step !== null)),
    ...asDetails(runs, hasDifferingLogs),
  ];
}

/** Shows the runbook row, and any fields or elements that the two dumps order differently. */
function dumpBlocks(
  { report }: GroupDifference,
  isBesideLead: boolean,
  wrongPort?: WrongPort,
): Block[] {
  if (report === null) return [];
  const { reordered = [], swapped = [] } = report.alignment ?? {};
  const moved = [...reordered, ...swapped].map(({ description }) => description);
  const lead = isBesideLead || moved.length > 0 ? BESIDE_LEAD : undefined;
  const summary = wrongPort ? summarizeEncodingBugs(wrongPort) : EMPTY_SUMMARY;
  const progress = wrongPort?.report.progress;
  const { runbook } = chooseAdvice({ ...report, progress }, summary, lead);
  return [...runbookBlocks(report, runbook), block("bytes", prose(...moved))];
}

/**
 * Renders a failed case. A simple mismatch in a built-in lab is shortened to one pair's first
 * divergence. Any other case gets its full report.
 */
function failureLines(
  failure: SummarizedCase,
  answer: Answer,
  renderOptions: RenderOptions,
): string[] {
  const { cross, note } = failure;
  const [difference] = cross?.differences ?? [];
  const isPlain =
    cross?.baseline && cross.baseline.provenance !== "recorded" && !cross.failures?.length;
  if (!isPlain || difference === undefined || note !== null || renderOptions.isDetailed)
    return renderTitledCase(failure, answer, renderOptions, renderCase(failure, renderOptions));
  const { report } = difference;
  const commands = report
    ? [report.reproduce.program, report.reproduce.assay]
    : differingCommands(cross, difference);
  const wrongPort = answer.cross?.wrongPorts.find(
    ({ names, case: name }) =>
      name === failure.name && (names.includes(difference.from) || names.includes(difference.name)),
  );
  const blocks = [
    ...differenceBlocks({ ...difference, report: null, note: undefined }),
    ...dumpBlocks(difference, hasSuspect(answer), wrongPort),
    block("rerun", ...commands),
  ];
  const lines = [
    findingLine(visible(describeGroups(cross, describeGroupDifference)), renderOptions.paint),
    ...indented(renderBlocks(blocks, renderOptions)),
  ];
  return renderTitledCase(failure, answer, renderOptions, lines);
}
