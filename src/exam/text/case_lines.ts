import { crashIn, errorLines, quotedLines } from "../../base/text/error_output.ts";
import { plural } from "../../base/text/plural.ts";
import type { DumpAdvice } from "../../report/dump/dump_advice.ts";
import { renderVerdict } from "../../report/dump/verdict_text.ts";
import { isPreviousRecording } from "../../report/files/custom_lab.ts";
import { EMPTY_SUMMARY, withoutCourseLine } from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { reportBlocks } from "../../report/text.ts";
import {
  asDetails,
  type Block,
  block,
  prose,
  type RenderOptions,
  renderBlocks,
  renderParagraphs,
} from "../../report/text_parts/block.ts";
import { curlVerifyCommand } from "../../report/text_parts/dump_commands.ts";
import { findingLine, indented, UNPAINTED, verdictLine } from "../../report/text_parts/labelled.ts";
import {
  dumpFileIn,
  formatCommand,
  withDumpSaved,
} from "../../report/text_parts/runnable_command.ts";
import { shorten, visible } from "../../report/text_parts/visible.ts";
import {
  describeWrongDigests,
  formatCaseCommand,
  LINE_LENGTH,
  labelOfTrouble,
  reportSummaryOf,
  type SummarizedCase,
  summarizeCase,
} from "../answer/case_summary.ts";
import { formatName, isBad, isDigestsFailure } from "../case_facts.ts";
import {
  describeCross,
  describeSwapped,
  differenceBlocks,
  differingCommands,
  orientDifference,
} from "../cross/cross_messages.ts";
import type { Case, Cross } from "../exam.ts";
import { withoutDescribedSides } from "./side_blocks.ts";

/**
 * Renders a case for all exam formats. Text is escaped, because names, messages and stderr come
 * from the program under test and may contain markup or control characters.
 */

export const TOOL = "Assay";

const STDERR_FIRST_LINES = 8;
const STDERR_LAST_LINES = 12;

export function formatTitle({ title, name }: SummarizedCase): string {
  return formatName(title ?? name);
}

export function describeOutcome(testCase: SummarizedCase): string {
  const { outcome, trouble } = testCase;
  if (isBad(outcome) && trouble !== null) return `${outcome}: ${labelOfTrouble(testCase, trouble)}`;
  return outcome.replace("-", " ");
}

/**
 * Renders a case in full: the text report, or the run failure with an excerpt of stderr. Without
 * `advice`, the report gets the advice that it would get outside an exam.
 */
export function caseLines(
  testCase: SummarizedCase,
  renderOptions: RenderOptions = {},
  advice?: DumpAdvice,
): string[] {
  if (testCase.cross !== undefined) return crossLines(testCase, testCase.cross, renderOptions);
  const { report, trouble } = testCase;
  const { paint = UNPAINTED } = renderOptions;
  const render = (...blocks: readonly Block[]) => indented(renderBlocks(blocks, { paint }));
  const lines: string[] = [];
  if (trouble !== null) {
    const label = labelOfTrouble(testCase, trouble);
    const message = visible(shorten(`${label}: ${trouble.message}`, LINE_LENGTH));
    const { printed, expected } = trouble.hashes ?? {};
    lines.push(
      // If the program couldn't be started, the message may suggest a command.
      trouble.kind === "not-started" ? paint("finding", message) : findingLine(message, paint),
      ...render(block("printed", printed), block("expected", expected)),
      ...stderrLines(trouble.stderr, paint),
      ...render(block("rerun", formatCaseCommand(testCase) || null)),
    );
  }
  if (isDigestsFailure(testCase)) lines.push(...wrongDigestsLines(testCase, renderOptions));
  else if (report !== null) {
    const shown = withCaseCommands(testCase, report);
    const blocks = reportBlocks(shown, reportSummaryOf(testCase), false, renderOptions, advice).map(
      (group) => withoutDescribedSides(testCase, group),
    );
    const text = `${renderVerdict(report, renderOptions.paint)}${renderParagraphs(blocks, renderOptions)}`;
    lines.push(...text.trimEnd().split("\n"));
    // The plain command prints only a hash, so show the hash to compare it with.
    if (testCase.dump_fault === "unsupported" && !renderOptions.isDetailed)
      lines.push(...render(block("expected", report.expected.sha256)));
  }
  return [...lines, ...render(noteBlock(testCase))];
}

/** A shrunk case's note isn't marked as prose, because it has the original command. */
function noteBlock(testCase: Case): Block {
  const note = testCase.note === null ? null : noteLine(testCase);
  return block("note", testCase.shrunk_from === undefined ? prose(note) : note);
}

/** Gives a case's report the rerun commands that suit the case. */
export function withCaseCommands(testCase: SummarizedCase, report: Report): Report {
  const program = formatCaseCommand(testCase);
  const isUsual = program === formatCommand(report.reproduce.program);
  const plain = { ...report.reproduce, program, curl: null, assay: undefined };
  return { ...report, reproduce: isUsual ? withoutDiagnosis(report, dumpFileIn(testCase)) : plain };
}

/**
 * Turns off the diagnosis in a case's rerun commands, because a single dump may fit a cause that
 * the exam's other cases rule out. A comparison of two given dumps has no diagnosis to turn off.
 */
function withoutDiagnosis(
  { lab, reproduce, files, provenance }: Report,
  file: string,
): Report["reproduce"] {
  const { curl, assay, origin, arguments: parts } = reproduce;
  if (files !== undefined || provenance === "given") return reproduce;
  return {
    ...reproduce,
    curl:
      origin && parts
        ? curlVerifyCommand(origin, lab, { ...parts.query, diagnosis: "0" }, file)
        : curl,
    assay: assay && `${assay} --no-cause`,
  };
}

/**
 * Renders a report under a verdict that blames its expected side. Omits the causes, which would
 * describe the actual side.
 */
function swappedLines(report: Report, sentence: string, renderOptions: RenderOptions): string[] {
  const { paint = UNPAINTED } = renderOptions;
  const rest = renderParagraphs(reportBlocks(report, EMPTY_SUMMARY, true), renderOptions);
  return [verdictLine("mismatch", sentence, paint), ...rest.trimEnd().split("\n")];
}

/** Lists the groups that agree, then prints each difference and failure like a separate case. */
function crossLines(
  testCase: SummarizedCase,
  cross: Cross,
  renderOptions: RenderOptions,
): string[] {
  const { paint = UNPAINTED } = renderOptions;
  const { differences, failures = [], own_failures = [], outputs = [] } = cross;
  const { name, outcome, command, seconds, dump_file } = testCase;
  const plain = {
    name,
    outcome,
    command,
    seconds,
    dump_file,
    report: null,
    trouble: null,
    note: null,
  };
  // Omit the cause of shifted bytes, which assumes that the built-in specification is correct.
  // Leave a previous recording to the exam's cause.
  const summarize = (report: Report) =>
    report.first_divergence?.shift || isPreviousRecording(report)
      ? EMPTY_SUMMARY
      : withoutCourseLine(summarizeCase(report));
  const differing = differences.flatMap((difference) => {
    const { report } = difference;
    const commands = report === null ? differingCommands(cross, difference) : [];
    const blocks = [...differenceBlocks(difference, cross.baseline), block("rerun", ...commands)];
    const swapped = describeSwapped(orientDifference(difference, cross));
    return [
      "",
      ...indented(renderBlocks(blocks, renderOptions)),
      ...(report && swapped
        ? swappedLines(report, swapped, renderOptions)
        : caseLines(
            { ...plain, report, ...(report && { summary: summarize(report) }) },
            renderOptions,
          )),
    ];
  });
  const failed = failures.flatMap(({ name, ...failure }) => {
    const [first, ...rest] = caseLines({ ...plain, ...failure }, { paint });
    return ["", paint("heading", `${formatName(name)}: ${first}`), ...rest];
  });
  const failingAlone = outputs.filter(({ name }) =>
    own_failures.some((failure) => failure.name === name),
  );
  const rerun = block(
    "rerun",
    ...failingAlone.map(({ command }) => withDumpSaved(command, dumpFileIn(testCase))),
  );
  return [
    ...describeCross(cross).map((sentence) => findingLine(visible(sentence), paint)),
    ...indented(renderBlocks([noteBlock(testCase), rerun], { paint })),
    ...differing,
    ...failed,
  ];
}

function wrongDigestsLines(testCase: Case, renderOptions: RenderOptions): string[] {
  const { expected_sha256 = null, actual_sha256 = "", from_step } = testCase.listing ?? {};
  const printsHash = testCase.report?.files === undefined && from_step === undefined;
  const hashes = [
    block("expected", expected_sha256 ?? "(not stored in a suite)"),
    block("actual", actual_sha256),
  ];
  return indented([
    findingLine(describeWrongDigests(testCase), renderOptions.paint),
    ...renderBlocks([block("rerun", formatCaseCommand(testCase))], renderOptions),
    ...renderBlocks(printsHash ? asDetails(hashes, expected_sha256 === null) : [], renderOptions),
  ]);
}

export function noteLine({ note }: Case): string {
  return visible(shorten(note ?? "", LINE_LENGTH));
}

/** Quotes the first and last lines of stderr, plus any crash message between them. */
export function stderrLines(stderr: string, paint = UNPAINTED): string[] {
  const all = quotedLines(stderr);
  if (all.length === 1 && all[0] === "") return [];
  const reason = errorLines(stderr);
  const isReason = (line: string) => reason.includes(line.replaceAll("\t", " ").trim());
  const format = (lines: readonly string[]): string[] =>
    lines.map((line) => {
      const quote = `  | ${visible(shorten(line.replaceAll("\t", "    "), LINE_LENGTH))}`;
      return isReason(line) ? paint("crash", quote) : quote;
    });
  const middle = all.slice(STDERR_FIRST_LINES, -STDERR_LAST_LINES);
  if (middle.length === 0) return format(all);
  const isCrash = crashIn(stderr) !== null;
  const at = middle.findIndex((line) => isCrash && (isReason(line) || crashIn(line) !== null));
  const gap = (count: number) =>
    count > 0 ? [`  (${plural(count, "line")} of stderr left out)`] : [];
  return [
    ...format(all.slice(0, STDERR_FIRST_LINES)),
    ...(at < 0
      ? gap(middle.length)
      : [...gap(at), ...format(middle.slice(at, at + 2)), ...gap(middle.length - at - 2)]),
    ...format(all.slice(-STDERR_LAST_LINES)),
  ];
}
