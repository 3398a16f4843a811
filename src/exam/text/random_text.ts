import { causeLineBlock } from "../../report/blocks.ts";
import { describeRunbook } from "../../report/diagnosis/runbook_line.ts";
import { chooseAdvice } from "../../report/dump/dump_advice.ts";
import { describeFilesDivergence, describeMismatch } from "../../report/dump/verdict_text.ts";
import { EMPTY_SUMMARY } from "../../report/report_summary.ts";
import { type Block, block, prose, renderBlocks } from "../../report/text_parts/block.ts";
import { indented, type Paint, paragraphs, UNPAINTED } from "../../report/text_parts/labelled.ts";
import { dumpFileIn, withDumpHashed } from "../../report/text_parts/runnable_command.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { remarkBlocks } from "../answer/advice/advice.ts";
import { caseSummary } from "../answer/case_summary.ts";
import { adviceLines, buildCaseCommand, type Programs } from "../answer/programs_exam.ts";
import { isDigestsFailure } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";
import { decideExamStatus, listExamFailures } from "../verdict/exam_status.ts";
import { describeRandomRuns } from "../verdict/random_totals.ts";
import { stderrLines } from "./case_lines.ts";
import { failedLine, failureLines } from "./exam_text.ts";

type RandomExam = NonNullable<Exam["random"]>;

interface KeepStatus {
  /** Maps flags to the names of the cases that --keep saved. */
  readonly savedCases?: ReadonlyMap<string, string>;
  /** Whether a rerun with --keep would add a case. */
  readonly isKeepUseful?: boolean;
}

/**
 * Renders random runs of one or more programs: the smallest flags for each kind of failure, then
 * the totals.
 */
export function renderRandomText(
  programs: Programs,
  { savedCases, isKeepUseful }: KeepStatus,
  paint = UNPAINTED,
): string {
  const prefixOf = programs.length > 1 ? ({ name }: Programs[number]) => `${name}: ` : () => "";
  // A terminal repeats only the first failure.
  const failures = programs
    .flatMap((program) => failureParagraphs(program.exam, prefixOf(program), savedCases, paint))
    .map((lines, i) => (i === 0 ? lines : lines.map((line) => paint("aside", line))));
  const totals = programs.map((program) => {
    const { random } = program.exam;
    return random === undefined ? "" : `${prefixOf(program)}${totalsOf(random, paint)}`;
  });
  if (programs.length > 1) totals.push(describePassedPrograms(programs));
  const next = isKeepUseful
    ? [paint("prose", "Rerun with --keep to add these flags to the lab's cases.")]
    : [];
  const remarks =
    programs.length > 1
      ? adviceLines(programs, paint)
      : renderBlocks(
          programs.flatMap(({ exam }) => remarkBlocks(exam)),
          { paint },
        );
  // Report an interruption only once, since one signal stops all programs. The totals cover the
  // other exam-level failures.
  const ended = programs
    .slice(0, 1)
    .flatMap(({ exam }) => listExamFailures(exam).filter(({ kind }) => kind === "unfinished"));
  const last = totals.map((line) => paint("totals", line));
  return paragraphs([...failures, failureLines(ended, paint), remarks, next, last]);
}

/** Renders each kind of failure of one program. `prefix` names the program if there are several. */
function failureParagraphs(
  exam: Exam,
  prefix: string,
  savedCases: KeepStatus["savedCases"],
  paint: Paint,
): string[][] {
  const { differing_runs: differing, random } = exam;
  const title = (sentence: string, word?: string) =>
    paint("verdict", failedLine(prefix + sentence, paint, word));
  const render = (...blocks: readonly Block[]) => indented(renderBlocks(blocks, { paint }));
  if (differing !== undefined) {
    const rerun = block("rerun", "twice:", withDumpHashed(differing.command, dumpFileIn(exam)));
    return [[title(visible(differing.message)), ...render(rerun)]];
  }
  return exam.cases.map((testCase, i) => {
    const { flags = "", runs = 0 } = random?.found[i] ?? {};
    const name = savedCases?.get(flags);
    return [
      title(describeFailure(testCase), testCase.outcome.toUpperCase()),
      ...render(block("flags", flags || "none")),
      ...indented(stderrLines(testCase.trouble?.stderr ?? "", paint)),
      ...render(
        ...caseDetailBlocks(testCase),
        block("runs", `${runs} of ${random?.runs} failed this way`),
        block("rerun", buildCaseCommand(exam, testCase)),
        block("kept", name === undefined ? null : `as case ${name}`),
      ),
    ];
  });
}

/** Scripts read the last line, so it must cover every program. */
function describePassedPrograms(programs: Programs): string {
  const passed = programs.filter(({ exam }) => decideExamStatus(exam) === "passed");
  return `${passed.length} of ${programs.length} programs passed`;
}

function describeFailure(testCase: Case): string {
  const { report, trouble, note } = testCase;
  if (isDigestsFailure(testCase)) return caseSummary(testCase);
  if (trouble !== null) return visible(trouble.message);
  if (report === null) return visible(note ?? "");
  const first = report.first_divergence;
  if (first !== null) return visible(describeFilesDivergence(report, first));
  return visible([describeMismatch(report), ...(report.files?.notes ?? [])].join("; "));
}

function caseDetailBlocks({ report, trouble, note }: Case): Block[] {
  if (trouble !== null) return [block("note", prose(note))];
  const runbook = report && describeRunbook(report, chooseAdvice(report, EMPTY_SUMMARY).runbook);
  return [
    block("runbook", prose(runbook)),
    causeLineBlock(report?.files?.damage?.title ?? null),
    block("note", prose(note)),
  ];
}

function totalsOf(random: RandomExam, paint: Paint): string {
  const totals = describeRandomRuns(random, "above");
  return random.agreed + random.differed === 0 ? failedLine(totals, paint) : paint("prose", totals);
}
