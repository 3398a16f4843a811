import { plural } from "../../base/text/plural.ts";
import { utf8Length } from "../../base/utf8_bytes.ts";
import { escapeHtml } from "../../report/text_parts/html_document.ts";
import { visible } from "../../report/text_parts/visible.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { totalsLine } from "../answer/case_summary.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import type { Programs } from "../answer/programs_exam.ts";
import { formatName } from "../case_facts.ts";
import { notableCases } from "../cross/cross_conclusion.ts";
import type { Exam } from "../exam.ts";
import { renderOverview, renderRemarks, repeatsFailure } from "../text/answer_text.ts";
import { CaseLabels } from "../text/case_labels.ts";
import { describeOutcome, formatTitle, TOOL } from "../text/case_lines.ts";
import { regressionsFirst } from "../text/case_order.ts";
import { detailedRowLines } from "../text/case_text.ts";
import type { ExamFailure } from "../verdict/exam_status.ts";
import { describeExamined, divergenceCells, headOfCases, titledCrossTable } from "./page_parts.ts";
import { programsTable } from "./programs_text.ts";
import { buildScoreboard, formatPercent, type Scoreboard } from "./scoreboard.ts";

/**
 * GitHub drops a step summary that exceeds 1 MiB (GitHub Docs, "Workflow commands", step isolation
 * and limits). The tables may use only part of it, which leaves space for the reports.
 */
const SUMMARY_BYTES = 1024 * 1024;
const TABLE_BYTES = SUMMARY_BYTES / 2;
const SCORES_BYTES = SUMMARY_BYTES / 8;
/** Space for the footer and the blank lines between blocks. */
const RESERVED_BYTES = 4096;
const FULL_REPORTS = 10;
const MAX_LISTED_FAILURES = 10;

/** Renders the exam as GitHub-flavoured Markdown, for a step summary or a comment. */
export function renderMarkdown(answers: readonly Answer[]): string {
  const { heading, totals, rows, leading, failing, failures } = mergeAnswers(answers);
  const { exam } = answers[0] as Answer;
  const isAlone = answers.length === 1;
  const overview = answers.some(repeatsFailure) ? renderRemarks : renderOverview;
  const ordered = regressionsFirst(rows, ({ outcome }) => [outcome]);
  const scoreboard = buildScoreboard(answers, code);
  const listed = scoreboard ? ordered.filter(({ outcome }) => outcome !== "passed") : ordered;
  const blocks = [
    `## ${TOOL}: ${heading}`,
    ...(scoreboard ? scoreTables(exam, scoreboard) : []),
    // The overview has the totals of random runs, which its few cases don't add up to.
    exam.random ? "" : isAlone ? totals : answers.map(totalsItem).join("\n"),
    fencedLines(overview(answers, { hidesDetailsHints: true })),
    isAlone ? casesTable(exam, notableCases(exam, listed)) : programsRows(answers),
    failureList(failures),
  ].filter((block) => block !== "");
  const used = blocks.reduce((sum, block) => sum + utf8Length(block) + 2, 0);
  // With several programs, show one report each, since the rest mostly repeat the same bug.
  const reports = details(isAlone ? failing : leading, SUMMARY_BYTES - RESERVED_BYTES - used);
  const footer = describeExamined(isAlone ? exam : { ...exam, program: "" }, (name) =>
    code(formatName(name)),
  );
  return `${[...blocks, ...reports, footer].join("\n\n")}\n`;
}

function scoreTables({ lab }: Exam, { scores, parts, gaps }: Scoreboard): string[] {
  const scoreRows = scores.map(({ name, passed, total }) => [
    code(name),
    `**${formatPercent(passed, total)}**`,
    `${passed} of ${total}`,
  ]);
  const partRows = parts.map(({ label, cells }) => [code(label), ...cells]);
  const names = scores.map(({ name }) => code(name));
  return [
    table(["program", `score in ${code(formatName(lab))}`, "passed"], scoreRows),
    gaps,
    table(["section or file", ...names], partRows, { bytes: SCORES_BYTES, rowName: "row" }),
  ];
}

function totalsItem({ name, exam }: Answer): string {
  return `- ${code(name)}: ${totalsLine(exam)}`;
}

function casesTable(exam: Exam, cases: readonly CaseRow[]): string {
  const isFirst = (index: number) => cases[index]?.outcome !== "passed";
  const [crossHead, ...rows] = titledCrossTable(cases);
  if (crossHead && !exam.files)
    return table(
      crossHead,
      rows.map((cells) => cells.map(code)),
      { isFirst },
    );
  const labels = new CaseLabels(exam.cases);
  const cells = cases.map((testCase) => row(testCase, labels));
  return table([...headOfCases(exam), "cause"], cells, { isFirst });
}

/**
 * Renders a table. If not all rows fit into `bytes`, those that satisfy `isFirst` take
 * priority.
 */
function table(
  head: readonly string[],
  cells: readonly (readonly string[])[],
  { isFirst = (_index: number): boolean => true, bytes = TABLE_BYTES, rowName = "case" } = {},
): string {
  if (cells.length === 0) return "";
  const line = (rowCells: readonly string[]): string => `| ${rowCells.join(" | ")} |`;
  const rows = cells.map(line);
  const order = [...rows.keys()].sort((a, b) => Number(isFirst(b)) - Number(isFirst(a)));
  let left = bytes;
  const shown = new Set(
    order.filter((index) => {
      left -= utf8Length(rows[index] ?? "") + 1;
      return left >= 0;
    }),
  );
  const lines = [line(head), line(head.map(() => "---")), ...rows.filter((_, i) => shown.has(i))];
  const hidden = rows.length - shown.size;
  if (hidden > 0) {
    lines.push(
      "",
      `${plural(hidden, `more ${rowName}`)} left out of the table: a summary is limited to 1 MiB.`,
    );
  }
  return lines.join("\n");
}

function row(testCase: CaseRow, labels: CaseLabels): string[] {
  const [offset = "", ...values] = divergenceCells(testCase);
  const cause = testCase.summary.isAmbiguous ? "ambiguous" : code(testCase.cause);
  return [
    code(testCase.place ? labels.labelOf(testCase) : formatTitle(testCase)),
    describeOutcome(testCase),
    offset,
    ...values.map(code),
    cause,
  ];
}

function fencedLines(lines: readonly string[]): string {
  return lines.length === 0 ? "" : fenced(lines.join("\n"));
}

function failureList(all: readonly ExamFailure[]): string {
  const lines = all.slice(0, MAX_LISTED_FAILURES).map(({ message }) => `- ${code(message)}`);
  const rest = all.length - lines.length;
  if (rest > 0) lines.push(`- and ${plural(rest, "more entry", "more entries")}`);
  return lines.join("\n");
}

/** Renders the failing cases' full reports, up to `bytes` in total. */
function details(bad: readonly CaseRow[], bytes: number): string[] {
  const blocks: string[] = [];
  let left = bytes;
  let tooLong = 0;
  for (const testCase of bad.slice(0, FULL_REPORTS)) {
    const block = report(testCase);
    const size = utf8Length(block) + 2;
    if (size > left) {
      tooLong++;
      continue;
    }
    left -= size;
    blocks.push(block);
  }
  const past = bad.length - blocks.length - tooLong;
  if (past > 0) {
    blocks.push(
      `${plural(past, "more case")} did not pass; the first ${FULL_REPORTS} reports are shown.`,
    );
  }
  if (tooLong > 0) {
    blocks.push(`${plural(tooLong, "report")} left out: a summary is limited to 1 MiB.`);
  }
  return blocks;
}

/**
 * Wraps text in a fence longer than any run of backticks in it, so that the text can't close the
 * fence (CommonMark 4.5).
 */
export function fenced(text: string, language = "text"): string {
  const longest = (text.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length), 0);
  const fence = "`".repeat(Math.max(3, longest + 1));
  return `${fence}${language}\n${text}\n${fence}`;
}

/**
 * Renders a collapsible report. Everything between `<details>` and the blank line is parsed as HTML
 * (CommonMark 4.6, condition 6).
 */
function report(testCase: CaseRow): string {
  return [
    "<details>",
    `<summary><code>${escapeHtml(`${formatTitle(testCase)}: ${testCase.reason}`)}</code></summary>`,
    "",
    fenced(detailedRowLines(testCase).join("\n")),
    "",
    "</details>",
  ].join("\n");
}

/**
 * Wraps text in a code span, which disables markup, links, mentions and emoji. Backticks and pipes
 * could end the span or its table cell, so they become `\xNN`. A backslash wouldn't do: parsers
 * disagree on `\|` there (GFM 4.10, CommonMark 6.1).
 */
export function code(text: string): string {
  const inert = visible(text).replaceAll("`", "\\x60").replaceAll("|", "\\x7c");
  return inert.trim() === "" ? "" : `\`${inert}\``;
}

function programsRows(programs: Programs): string {
  const [head = [], ...cells] = programsTable(programs, { hasLabels: true });
  const rows = cells.map(([name = "", ...results]) => [code(name), ...results]);
  return table(
    head.map((title, i) => (i === 0 ? title : code(title))),
    rows,
  );
}
