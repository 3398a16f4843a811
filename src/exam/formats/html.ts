import { toBase64 } from "../../base/base64.ts";
import { hex } from "../../base/hex.ts";
import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { RuleId } from "../../labs/parts/rule_id.ts";
import { ONLY_A_HASH } from "../../report/dump/seen_messages.ts";
import { describeResult, stepNameOf } from "../../report/dump/verdict_text.ts";
import { linkToRule } from "../../report/links/specification_address.ts";
import type { ReportSummary } from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { reportBlocks, submissionBlocks, summarizeWithNextStep } from "../../report/text.ts";
import { type Block, block, renderBlocks } from "../../report/text_parts/block.ts";
import {
  escapeHtml,
  escapeHtmlLines,
  folded,
  htmlDocument,
  table,
  tableRow,
} from "../../report/text_parts/html_document.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { chooseAnswer } from "../answer/choose_answer.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import { formatName, isDigestsFailure } from "../case_facts.ts";
import type { Exam } from "../exam.ts";
import { renderOverview } from "../text/answer_text.ts";
import { describeOutcome, formatTitle, TOOL, withCaseCommands } from "../text/case_lines.ts";
import { detailedRowLines } from "../text/case_text.ts";
import { onlyReportOf } from "../verdict/exam_of.ts";
import { describeRandomRuns } from "../verdict/random_totals.ts";
import type { ReportFormat } from "./formats.ts";
import { describeExamined, divergenceCells, headOfCases, titledCrossTable } from "./page_parts.ts";
import { buildScoreboard } from "./scoreboard.ts";
import { renderScoreboardHtml } from "./scoreboard_html.ts";

/** Renders reports as HTML. */

/** The most cases to show in full. The table lists all of them. */
const FULL_REPORTS = 50;
/** How many differing fields are visible at first; the rest are collapsed. */
const OPEN_FIELDS = 12;

/** Renders labelled lines so that long ones wrap to the right of the label column. Hex rows never wrap. */
function wrapLabelledLines(lines: readonly string[], isHex = false): string {
  if (lines.length === 0) return "";
  return `<pre class="told${isHex ? " hex" : ""}">${lines.map((line) => `<span>${escapeHtml(line)}</span>`).join("")}</pre>`;
}

/**
 * Links to the specification's rules on the same host as `page`. Empty if `page` isn't a web UI
 * URL.
 */
function ruleLinks(rules: readonly (RuleId | null)[], page: string | null): string {
  if (page === null || !PAGE_ADDRESS.test(page)) return "";
  const origin = URL.canParse(page) ? new URL(page).origin : undefined;
  const links = [...new Set(rules)].flatMap((id) => {
    const link = id && linkToRule(id, origin);
    return link ? `<a href="${escapeHtml(link)}" rel="noreferrer">${escapeHtml(id)}</a>` : [];
  });
  return links.length === 0 ? "" : `<p>In the specification: ${links.join(" · ")}</p>`;
}

/**
 * The HTML format. The API doesn't offer it, so that the oracle's origin never serves markup built
 * from user input.
 */
export const HTML: ReportFormat = { mediaType: "text/html", render: renderHtml };

function renderHtml(exam: Exam): string {
  const only = onlyReportOf(exam);
  if (only !== null) return htmlOfReport(only.report, only.name);
  const title = `${TOOL}: ${formatName(exam.program || joinList(exam.files ?? [exam.lab]))}`;
  const answer = chooseAnswer(exam);
  const scoreboard = buildScoreboard([answer]);
  if (scoreboard !== null) return renderScoreboardHtml([answer], scoreboard);
  return htmlDocument(title, examParts(answer, renderOverview([answer], { isDetailed: true })));
}

/** Builds the HTML fragments of a whole exam. `concluding` is printed above the cases. */
export function examParts(answer: Answer, concluding: readonly string[] = []): string[] {
  const { exam, rows, failures } = answer;
  const bad = rows.filter(({ isFailing }) => isFailing);
  const hidden = bad.length - FULL_REPORTS;
  return [
    statusLine(answer),
    `<p class="faint">${escapeHtml(describeExamined({ ...exam, program: "" }))}</p>`,
    ...failures.map(({ message }) => `<p>${escapeHtml(message)}</p>`),
    concluding.length === 0 ? "" : `<pre>${escapeHtmlLines(concluding)}</pre>`,
    rows.length === 0 ? "" : casesTable(exam, rows),
    ...bad.slice(0, FULL_REPORTS).flatMap(caseParts),
    hidden > 0
      ? `<p>${escapeHtml(plural(hidden, "more case"))} did not pass; see the table.</p>`
      : "",
  ];
}

/** Renders a program's totals, between `before` and `after`. */
export function statusLine(answer: Answer, before = "", after = ""): string {
  const { random } = answer.exam;
  const totals = random ? describeRandomRuns(random) : mergeAnswers([answer]).totals;
  const text = escapeHtml(before + totals + after);
  return `<p class="verdict${answer.status === "passed" ? " match" : ""}">${text}</p>`;
}

/** Renders one report as a standalone HTML file. `name` is the scenario's name, for the title. */
export function htmlOfReport(
  report: Report,
  name: string,
  dumps?: SavedDumps,
  summary = summarizeWithNextStep(report),
): string {
  // Only the web UI passes the dumps.
  const reader = { isWeb: dumps !== undefined };
  return htmlDocument(
    `${TOOL}: ${formatName(name)}`,
    reportParts(report, summary, (shown) => submissionBlocks(shown, summary, reader), dumps),
  );
}

/** What the web UI adds to a saved report: the differing fields and bytes of both dumps. */
export interface SavedDumps {
  /**
   * Rows of bytes. Each cell has the byte's offset in both files, or null where a file lacks it.
   * Equal rows may be collapsed into a count.
   */
  readonly rows: readonly (
    | {
        readonly cells: readonly {
          readonly expected: number | null;
          readonly actual: number | null;
        }[];
      }
    | { readonly equal_bytes: number }
  )[];
  /** Extra notes from the web UI, such as that the scenario is a guess. */
  readonly notes: readonly Block[];
  /**
   * The first differing fields, as the web UI shows them: shifted values are compared with their
   * counterparts.
   */
  readonly fields: readonly {
    readonly field: string;
    readonly expected: string;
    readonly actual: string;
  }[];
  readonly more_fields: number;
  /** The expected file, then the actual file if known. */
  readonly files: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  /** Whether the report includes the whole files, so that its reader can save them. */
  readonly embedsFiles: boolean;
}

function dumpParts({ rows, files, embedsFiles }: SavedDumps): string[] {
  if (files.length === 0 || (rows.length === 0 && !embedsFiles)) return [];
  const [expectedBytes, actualBytes] = files.map(({ bytes }) => bytes);
  const hexAt = (bytes: Uint8Array | undefined, at: number | null): string =>
    at === null || bytes === undefined ? "··" : hex(bytes.subarray(at, at + 1));
  const shown = rows.map((row) => {
    if ("equal_bytes" in row) {
      return `<tr><th></th><td colspan="2">… ${plural(row.equal_bytes, "equal byte")}</td></tr>`;
    }
    const pairs = row.cells.map(
      ({ expected, actual }) =>
        [hexAt(expectedBytes, expected), hexAt(actualBytes, actual)] as const,
    );
    const offset = row.cells[0]?.expected ?? row.cells[0]?.actual ?? 0;
    return bytesRow(offset, pairs);
  });
  const names = files.map(({ name }) => escapeHtml(name));
  return [
    `<h3>${names.join(" and ")}</h3>`,
    embedsFiles ? `<p>${files.map(downloadLink).join(" · ")}</p>` : "",
    shown.length === 0
      ? ""
      : `<details><summary>The bytes that differ</summary><div class="bytes">${table(["offset", ...names], shown)}</div></details>`,
  ];
}

function downloadLink({ name, bytes }: SavedDumps["files"][number]): string {
  const address = `data:application/octet-stream;base64,${toBase64(bytes)}`;
  return `<a download="${escapeHtml(name)}" href="${address}">Save ${escapeHtml(name)}</a> (${plural(bytes.length, "byte")})`;
}

function differingFields({ fields, more_fields, files }: SavedDumps): string[] {
  if (fields.length === 0) return [];
  const rows = fields.map(({ field, expected, actual }) => tableRow([field, expected, actual]));
  const names = files.map(({ name }) => escapeHtml(name));
  const tableOf = (some: readonly string[]) => table(["field", ...names], some);
  const rest = rows.slice(OPEN_FIELDS);
  return [
    "<h3>Differing fields</h3>",
    tableOf(rows.slice(0, OPEN_FIELDS)),
    rest.length > 0 ? folded(plural(rest.length, "more difference"), tableOf(rest)) : "",
    more_fields > 0
      ? `<p>${plural(more_fields, "later difference")} didn't fit. To see all, compare the files in Assay.</p>`
      : "",
  ];
}

function bytesRow(offset: number, pairs: readonly (readonly [string, string])[]): string {
  const side = (sideIndex: 0 | 1) =>
    pairs
      .map((pair) => (pair[0] === pair[1] ? pair[sideIndex] : `<mark>${pair[sideIndex]}</mark>`))
      .join(" ");
  return `<tr><th scope="row">${offset.toString(16).padStart(8, "0")}</th><td>${side(0)}</td><td>${side(1)}</td></tr>`;
}

/** Renders a report on digests or an event log as HTML, using the command line's text. */
export function htmlOfRunLog(
  reported: {
    readonly verdict: string;
    readonly sentence: string;
    readonly text: string;
    /** The URL of this result in the web UI; null if the log is too large for a link. */
    readonly page: string | null;
    readonly rules: readonly (RuleId | null)[];
  },
  name: string,
): string {
  const title = `${TOOL}: ${formatName(name)}`;
  return htmlDocument(title, [
    verdictLine(reported.verdict, reported.sentence),
    linkTo(reported.page),
    wrapLabelledLines(linesBelow(reported.text)),
    ruleLinks(reported.rules, reported.page),
  ]);
}

function linesBelow(text: string): string[] {
  const [, ...lines] = text.trimEnd().split("\n");
  return lines.map((line) => line.replace(/^ {2}/, ""));
}

function verdictLine(verdict: string, sentence: string): string {
  const isMatch = verdict === "match";
  return `<p class="verdict${isMatch ? " match" : ""}">${escapeHtml(verdict.toUpperCase())}: ${escapeHtml(sentence)}</p>`;
}

function casesTable(exam: Exam, cases: readonly CaseRow[]): string {
  const [crossHead, ...crossRows] = titledCrossTable(cases);
  if (crossHead && !exam.files) return table(crossHead, crossRows.map(tableRow));
  const rows = cases.map((testCase) =>
    tableRow([formatTitle(testCase), describeOutcome(testCase), ...divergenceCells(testCase)]),
  );
  return table(headOfCases(exam), rows);
}

function caseParts(testCase: CaseRow): string[] {
  const { report, trouble, cross, outcome, note } = testCase;
  const heading = `<h2>${escapeHtml(`${formatTitle(testCase)}: ${describeOutcome(testCase)}`)}</h2>`;
  if (report === null || cross || trouble || isDigestsFailure(testCase) || outcome !== "failed")
    return [heading, `<pre>${escapeHtmlLines(detailedRowLines(testCase))}</pre>`];
  return [
    heading,
    ...reportParts(withCaseCommands(testCase, report), testCase.detailedSummary, reportBlocks),
    wrapLabelledLines(renderBlocks([block("note", note)])),
  ];
}

function reportParts(
  report: Report,
  summary: ReportSummary,
  blocksOf: (report: Report, summary: ReportSummary) => Block[][],
  dumps?: SavedDumps,
): string[] {
  const { verdict, lab, scenario, after, reproduce } = report;
  const subject = [
    ...(report.files && report.provenance === "given"
      ? [`compared with ${report.files.expected}`]
      : [`lab ${lab}`]),
    ...(scenario === null ? [] : [`scenario ${scenario}`]),
    ...(after === null ? [] : [`after ${stepNameOf(report)} ${after}`]),
  ];
  const actual = dumps?.files[1]?.name ?? "Your dump";
  const sentence = describeResult(report, { actual, right: "correct" });
  // Leave the URL out of the text, since it becomes a link below.
  const groups = blocksOf({ ...report, reproduce: { ...reproduce, page: null } }, summary)
    // Drop this line, because the verdict's sentence already says the same.
    .map((blocks) => blocks.filter(({ lines }) => lines[0] !== ONLY_A_HASH));
  return [
    verdictLine(verdict, sentence),
    `<p class="faint">${escapeHtml(subject.join(", "))}</p>`,
    linkTo(reproduce.page),
    ...[dumps?.notes ?? [], ...groups].map((blocks) =>
      wrapLabelledLines(
        renderBlocks(blocks, { isDetailed: true }),
        blocks.some(({ isHexRow }) => isHexRow),
      ),
    ),
    ruleLinks(
      summary.causes.map(({ rule }) => rule),
      reproduce.page,
    ),
    ...(dumps === undefined ? [] : [...differingFields(dumps), ...dumpParts(dumps)]),
  ];
}

/** Matches a web UI URL as page_url.ts writes it: the root path, then a tab and its state. */
const PAGE_ADDRESS =
  /^https?:\/\/[\w.-]+(:\d+)?\/#(verify|explore|compare|suites|api)\?[\w.~!'()*%&=,:+-]+$/;

/** Links back to the web UI. Reports are untrusted, so any other URL is shown as plain text. */
function linkTo(page: string | null): string {
  if (page === null) return "";
  const text = escapeHtml(page);
  return PAGE_ADDRESS.test(page)
    ? `<p><a href="${text}" rel="noreferrer">Open this result in Assay</a></p>`
    : `<p>Page: <code>${text}</code></p>`;
}
