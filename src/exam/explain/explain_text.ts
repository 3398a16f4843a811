import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { causeListBlocks, nextBlocks, ruleBlocks } from "../../report/blocks.ts";
import { isEncodingOrTransport } from "../../report/cause.ts";
import type { SuggestedStep } from "../../report/report_summary.ts";
import { suggestFullExam, suggestRandomRuns } from "../../report/suggested_steps.ts";
import {
  asDetails,
  type Block,
  block,
  prose,
  renderBlocks,
  selectBlocks,
  truncatedBlocks,
} from "../../report/text_parts/block.ts";
import { paragraphs, UNPAINTED } from "../../report/text_parts/labelled.ts";
import { DEFAULT_PORT, parameterOptions } from "../../report/text_parts/local_commands.ts";
import { withDumpSaved } from "../../report/text_parts/runnable_command.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { describeMissingFlags } from "../answer/advice/advice.ts";
import type { Answer } from "../answer/answer.ts";
import { chooseAnswer } from "../answer/choose_answer.ts";
import type { Exam } from "../exam.ts";
import type { ExplainReport, ExplainResponse } from "../explain_schema.ts";
import { renderAnswers, renderRemarks } from "../text/answer_text.ts";
import { caveatLines } from "../text/exam_text.ts";
import { describeStatus, joinTitle, stepLines, type Title, triedBlocks } from "./response_text.ts";

/** The text report of `assay explain`: a headline, the exam's answer, and what `explain` adds. */

export interface TracedStep {
  readonly query: Scenario["query"];
  readonly step: number;
}

export interface Explanation {
  readonly report: ExplainReport;
  /** null if the program printed no hash, and so wasn't examined. */
  readonly exam: Exam | null;
  /** The scenario and step of the exam's first divergence; null if there is nothing to trace. */
  readonly traced: TracedStep | null;
}

export function renderExplainText(
  lab: Lab,
  explanation: Explanation,
  isDetailed = false,
  paint = UNPAINTED,
): string {
  const { title, text } = layOutExplanation(lab, explanation, isDetailed, paint);
  const [word, sentence] = title;
  const head = joinTitle([
    paint(word === "MATCH" ? "good" : "bad", word),
    paint("prose", visible(sentence)),
  ]);
  return `${paint("verdict", head)}\n${text}`;
}

export function layOutExplanation(
  lab: Lab,
  { report, exam, traced }: Explanation,
  isDetailed: boolean,
  paint = UNPAINTED,
): { title: Title; text: string } {
  const render = (blocks: readonly Block[]) => renderBlocks(blocks, { isDetailed, paint });
  if (exam === null) {
    const title: Title =
      report.trouble.length === 0 && !report.is_ended
        ? [
            "BROKEN",
            "the program doesn't print the hash that the contract requires, so nothing else was tried",
          ]
        : ["TROUBLE", "the program printed no hash, so nothing else was tried"];
    const trouble = report.trouble.map(({ message, command }) =>
      block("trouble", message, withDumpSaved(command)),
    );
    return { title, text: paragraphs([render([...trouble, ...contractBlocks(report)])]) };
  }
  const answer = chooseAnswer(exam);
  // The rejected flags and the next step are printed last, below the lines that `explain` adds.
  const { changeNote = block("note"), ...rest } = answer;
  const shown = [{ ...rest, exam: { ...answer.exam, refused_flags: undefined }, next: [] }];
  // Like an exam's short log, leave the unsupported flags to the next step.
  const lacks = exam.totals.failed > 0 && answer.next.length > 0 && !isDetailed ? [] : report.lacks;
  const isWrong = exam.totals.failed > 0 || report.faults.length > 0;
  const text = paragraphs([
    ...renderAnswers(shown, { isDetailed, paint }),
    render(addedBlocks(report, answer, traced)),
    ...detailBlocks(lab, report, answer).map((blocks) => render(asDetails(blocks))),
    [
      ...renderRemarks(shown, { paint }),
      ...caveatLines({ ...exam, lacks }, paint),
      ...render([
        block("flags", prose(...describeMissingFlags({ refused_flags: report.refused_flags }))),
        ...(answer.next.length > 0 ? answer.next : nextBlocks(suggestNext(report, answer))),
        changeNote,
        {
          ...block("more", prose(isWrong ? "--details shows everything found" : null)),
          isSummary: true,
        },
      ]),
    ],
  ]);
  return { title: chooseTitle(report, answer), text };
}

function hasStalled({ lead, details }: Answer): boolean {
  return [lead, lead.guesses, details].some((summary) => summary?.isAmbiguous);
}

function chooseTitle(report: ExplainReport, answer: Answer): Title {
  const { exam, lead, leadKind } = answer;
  const { answer: response, crash } = report;
  if (response === null) return ["BROKEN", `${report.differing_runs?.message}`];
  if (leadKind === "ignored-flag")
    return ["BROKEN", `the program ignores ${joinList(report.ignored_flags ?? [])}`];
  const { status, seen } = response;
  if (exam.conclusion?.first_fault?.is_foundation && status !== "explained")
    return lead.mayFollowCourse
      ? ["MISMATCH", "a low-level rule differs from Assay's specification"]
      : ["BROKEN", "a low-level rule is wrong; fix it first"];
  if (status === "ask") return ["ENDED", "stopped before any cause was tried"];
  if (hasStalled(answer))
    return ["UNEXPLAINED", "the run stalls, which many different bugs can cause"];
  const isShownByDump = lead.causes[0]?.certainty === "likely" || isEncodingOrTransport(lead);
  if (status === "unexplained" && isShownByDump)
    return [
      "UNEXPLAINED",
      "no simulated bug reproduces all output, but a dump shows a likely cause",
    ];
  if (status !== "right") return describeStatus(response, lead);
  const correct = `every state is correct in ${plural(seen.scenarios, "scenario")}`;
  if (crash) return ["TROUBLE", describeCrash(crash)];
  if (report.faults.length > 0) return ["UNEXPLAINED", `${correct}, but not every event`];
  if (report.contract.broken.length > 0)
    return ["BROKEN", `${correct}, but the program breaks the contract`];
  if (report.trouble.length > 0)
    return ["TROUBLE", "some scenarios have no result, but none is wrong"];
  return describeStatus(response, lead);
}

function addedBlocks(report: ExplainReport, answer: Answer, traced: TracedStep | null): Block[] {
  const { answer: response, crash, rule } = report;
  const { lead, details, leadKind, exam, shownCase } = answer;
  // Suggest a trace only if the log shows the divergence's command, whose output the user can
  // compare with the trace.
  const isRerunShown =
    leadKind === "event" || leadKind === "state" || lead.divergence?.case === shownCase;
  const isTraced = traced !== null && lead.divergence !== null && isRerunShown;
  const isExplained = response?.status === "explained" && !hasStalled(answer);
  // The headline EXPLAINED promises a cause, so show it even if the exam would leave it to
  // --details.
  const unshown = lead.guesses?.causes.length ? lead.guesses : details;
  const hidden = isExplained && lead.causes.length === 0 ? unshown : null;
  const causes = selectBlocks(hidden ? causeListBlocks(hidden) : []);
  return [
    ...causes.map((cause) => ({ ...cause, isSummary: true })),
    ...ruleBlocks(isExplained && !isEncodingOrTransport(hidden ?? lead) ? rule : null),
    block("trace", isTraced ? formatTraceCommand(exam, traced) : null),
    ...(response?.closest && lead.causes.length === 0 ? [closestBlock(response.closest)] : []),
    ...(crash === null ? [] : [crashBlock(crash)]),
    ...contractBlocks(report),
    block("stopped", prose(report.is_ended ? describeStopped(report) : null)),
  ];
}

function formatTraceCommand({ assay = "assay", lab }: Exam, { query, step }: TracedStep): string {
  const run = parameterOptions([["lab", lab], ...query]);
  return `${assay} trace ${run} --from ${Math.max(0, step - 2)} --until ${step + 1} --events`;
}

function closestBlock({ changes, sentence }: NonNullable<ExplainResponse["closest"]>): Block {
  const names = changes.map(({ title, bug }) => (bug === null ? title : `${title} (${bug})`));
  return block("closest", prose(...names, sentence));
}

function contractBlocks({ contract, differing_runs }: ExplainReport): Block[] {
  // The title already reports nondeterminism.
  const broken = contract.broken.filter(({ command }) => command !== differing_runs?.command);
  const lines = broken.flatMap(({ id, message, command }) => [
    ...prose(`${id}: ${message}`),
    withDumpSaved(command),
  ]);
  return truncatedBlocks("contract", lines, 2);
}

type Crash = NonNullable<ExplainReport["crash"]>;

function describeCrash({ scenarios, of, last_words, message }: Crash): string {
  return `the program crashes in ${scenarios} of ${plural(of, "scenario")}: ${last_words || message}`;
}

function crashBlock({ last_words, message, command }: Crash): Block {
  const sentence = `The smallest command found that crashes (${last_words || message}):`;
  return block("crash", prose(sentence), withDumpSaved(command));
}

function describeStopped({ spent_budget: spent }: ExplainReport): string {
  if (spent === null) return "by Ctrl-C or SIGTERM, before everything was tried";
  return `the ${spent} s budget ran out; use --budget ${Math.ceil((5 * spent) / 2)} to try more`;
}

/** Suggests a next step if the exam has none. */
function suggestNext(report: ExplainReport, { exam, lead }: Answer): SuggestedStep | null {
  // The `course` line already gives the next step.
  if (lead.mayFollowCourse || report.answer === null) return null;
  // Don't suggest a full exam: a program based on the course may fail it even after the fix.
  if (lead.causes[0]?.findings[0]?.gives_published) return null;
  if (exam.conclusion !== null) return suggestFullExam("After a fix, check every scenario:", exam);
  const isComplete = report.trouble.length === 0 && !report.refused_flags && !report.is_ended;
  return isComplete ? suggestRandomRuns(exam) : null;
}

/** Builds the paragraphs for --details. A program's divergences may come from different bugs. */
function detailBlocks(
  lab: Lab,
  { answer: response, faults, smallest }: ExplainReport,
  { exam }: Answer,
): Block[][] {
  const divergences = faults.map((fault) => [
    block("found", prose(fault.sentence)),
    // For a wrong state, the sentence already has both values.
    block("printed", fault.section === null ? null : [...fault.lines, ...fault.around]),
    block("rule", prose(fault.rule?.place ?? fault.section)),
    block("rerun", withDumpSaved(fault.command)),
    block("seen in", plural(fault.scenarios, "scenario")),
  ]);
  if (response === null) return divergences;
  const { first_wrong: first, page } = response;
  const serve = `${exam.assay ?? "assay"} serve, then open http://127.0.0.1:${DEFAULT_PORT}`;
  return [
    ...divergences,
    [
      block("smallest", smallest && withDumpSaved(smallest.command)),
      ...(first?.step == null
        ? []
        : [block("state", prose(first.sentence), stepLines(lab, first))]),
      block("page", page?.startsWith("/") ? `${serve}${page}` : page),
    ],
    response.status === "right" ? [] : triedBlocks(response),
  ];
}
