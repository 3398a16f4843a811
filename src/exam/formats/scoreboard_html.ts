import { LIMITS } from "../../base/limits.ts";
import { errorLines } from "../../base/text/error_output.ts";
import { plural } from "../../base/text/plural.ts";
import { capitalise } from "../../base/text/sentences.ts";
import { utf8Length } from "../../base/utf8_bytes.ts";
import {
  escapeHtml,
  escapeHtmlLines,
  folded,
  htmlDocument,
  table,
  tableRow,
} from "../../report/text_parts/html_document.ts";
import { UNPAINTED } from "../../report/text_parts/labelled.ts";
import { shorten } from "../../report/text_parts/visible.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { totalsLine } from "../answer/case_summary.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import type { SharedCase } from "../answer/programs_exam.ts";
import { formatName } from "../case_facts.ts";
import type { Side } from "../executions/case_sides.ts";
import { renderOverview } from "../text/answer_text.ts";
import { describeOutcome, TOOL } from "../text/case_lines.ts";
import { failureLines } from "../text/exam_text.ts";
import { formatCasePlace, splitSide } from "../text/side_blocks.ts";
import { describeExamined } from "./page_parts.ts";
import { formatPercent, hasPassed, rowOf, type Scoreboard } from "./scoreboard.ts";

/**
 * Each case is a `<details>`, so its columns are flex items. On a phone, the columns wrap and the
 * heading row is hidden, so each result shows its program's name.
 */
const STYLE = `
th{overflow-wrap:normal}.scores,.parts{overflow-x:auto}
.scores tr>*{vertical-align:middle}.scores td{white-space:nowrap}.scores b{font-size:1.4em}meter{width:min(14em,12vw)}
.parts td{white-space:nowrap}.parts tr>:first-child{position:sticky;left:0;background:Canvas}
.parts th[scope=row]{font-weight:400;min-width:11em;overflow-wrap:anywhere}
.cases details{margin:0;border-bottom:1px solid light-dark(#d1d9e0,#30363d);overflow-wrap:anywhere}
.cases summary,.heads{display:flex;gap:0 8px;padding:4px 0;font-size:.9em}
.cases summary>*,.heads>*{flex:0 1 10.5em;min-width:0;overflow-wrap:anywhere}
.cases summary>:first-child,.heads>:first-child{flex:1 1 14em}
.cases summary>:first-child::before{content:"\\25b8  "}.cases [open] summary>:first-child::before{content:"\\25be  "}
.heads{position:sticky;top:0;background:Canvas;font-weight:700;border-bottom:1px solid}
.heads>*{overflow-wrap:normal;overflow:hidden;text-overflow:ellipsis}
.cases i{font-style:normal;position:absolute;clip-path:inset(50%)}
.ok{color:light-dark(#14682d,#56d364)}.bad{color:light-dark(#b3151f,#ff8178);font-weight:600}
.cases p,.cases pre{margin:4px 0 4px 18px}.cases p{font-size:.9em}
.cases pre{padding:4px 8px;background:light-dark(#f3f5f7,#20252c)}
@media(max-width:700px){.heads{display:none}.cases summary{flex-wrap:wrap}.cases summary>:first-child{flex-basis:100%}
.cases summary>*{flex:0 1 auto}.cases i{position:static;clip-path:none}}`;

/** Renders a page to publish: the scores, the failing cases, and last the logs. */
export function renderScoreboardHtml(answers: readonly Answer[], scoreboard: Scoreboard): string {
  const { exam } = answers[0] as Answer;
  const { heading, failures } = mergeAnswers(answers);
  const { scores, parts, failing, gaps } = scoreboard;
  const names = scores.map(({ name }) => escapeHtml(name));
  const isPass = answers.every(({ status }) => status === "passed");
  const scoreRows = scores.map(({ passed, total }, i) => {
    const cells = [
      `<b>${formatPercent(passed, total)}</b>`,
      `<meter value="${passed}" max="${total}"></meter>`,
      `${passed} of ${total}`,
    ];
    return `<tr><th scope="row">${names[i]}</th><td>${cells.join("</td><td>")}</td></tr>`;
  });
  const partRows = parts.map(({ label, cells }) => tableRow([label, ...cells]));
  const commands = answers.map(({ exam: own }, i) =>
    tableRow([scores[i]?.name ?? "", own.program, totalsLine(own)]),
  );
  const log = renderOverview(answers, { hidesDetailsHints: true });
  const body = [
    `<div class="scores">${table(["program", "score", "", "passed"], scoreRows)}</div>`,
    gaps && `<p>${escapeHtml(gaps)}</p>`,
    `<p class="verdict${isPass ? " match" : ""}">Result: ${escapeHtml(heading)}</p>`,
    ...failureLines(failures, UNPAINTED).map((line) => `<p>${escapeHtml(line)}</p>`),
    parts.length === 0 ? "" : "<h2>Scores by section and file</h2>",
    parts.length === 0 ? "" : `<div class="parts">${table(["", ...names], partRows)}</div>`,
    failing.length === 0 ? "" : `<h2>${plural(failing.length, "failing case")}</h2>`,
    failing.length === 0 ? "" : renderCases(scoreboard, names),
    "<h2>This run</h2>",
    log.length === 0 ? "" : folded("Logs", `<pre>${escapeHtmlLines(log)}</pre>`),
    folded(
      "Commands and machine",
      `${table(["program", "command", "totals"], commands)}<p>${escapeHtml(exam.machine ?? "")}</p>
<p class="faint">${escapeHtml(describeExamined({ ...exam, program: "" }))}</p>`,
    ),
  ];
  return htmlDocument(`${TOOL}: ${formatName(exam.lab)}`, body, STYLE);
}

/** The shortest that a quote gets, however many cases fail. */
const MIN_QUOTE_LENGTH = 100;

/** Halves the quotes until the list fits its budget. `names` are escaped. */
function renderCases(
  scoreboard: Scoreboard,
  names: readonly string[],
  length: number = LIMITS.shown_input_bytes,
): string {
  const { failing, labels } = scoreboard;
  const rows = failing
    .map((shared) => renderCase(shared, labels.labelOf(...shared.results), names, length))
    .join("\n");
  if (length > MIN_QUOTE_LENGTH && utf8Length(rows) > LIMITS.page_cases_bytes)
    return renderCases(scoreboard, names, length / 2);
  const heads = ["case", ...names].map((name) => `<span>${name}</span>`).join("");
  return `<div class="cases"><div class="heads" aria-hidden="true">${heads}</div>\n${rows}\n</div>`;
}

/** The cell's mark already says that the case failed, so the kind of trouble is enough. */
function describeCell(row: CaseRow | null): string {
  if (row === null) return "not run";
  return row.trouble !== null && row.isFailing ? row.trouble.kind : describeOutcome(row);
}

function renderCase(
  shared: SharedCase<CaseRow>,
  label: string,
  names: readonly string[],
  length: number,
): string {
  const failed = shared.results.filter((row) => row && !hasPassed(row)) as [CaseRow, ...CaseRow[]];
  const quote = (text: string) => `<pre>${escapeHtmlLines(splitSide(shorten(text, length)))}</pre>`;
  const quoteSide = (row: CaseRow, side: Side, caption = "") => {
    const beginning = row.beginnings?.[side];
    const text = row[side] ?? (beginning && `${beginning}...`);
    return text === undefined ? "" : caption + quote(text);
  };
  const quoteShared = (side: Side) =>
    failed.map((row) => quoteSide(row, side, `<p>${capitalise(side)}</p>`)).find(Boolean) ?? "";
  const cells = shared.results.map((row, i) => {
    const [style, mark] = hasPassed(row) ? ["ok", "✓"] : row ? ["bad", "✗"] : ["faint", ""];
    return `<span class="${style}"><i>${names[i]} </i>${mark} ${describeCell(row)}</span>`;
  });
  const results = shared.results.map((row, i) => {
    if (row === null || hasPassed(row)) return "";
    const reason = [row.reason, row.known_reason].filter(Boolean).join(": ");
    const stderr = errorLines(row.trouble?.stderr ?? "").join("\n");
    return `<p><b>${names[i]}</b>: ${escapeHtml(shorten(reason, length))}</p>${quoteSide(row, "output")}${stderr && quote(stderr)}`;
  });
  const { place, name } = rowOf(shared);
  const where = `${place && formatCasePlace(place)}, ${name}`;
  return folded(
    `<span>${escapeHtml(label)}</span>${cells.join("")}`,
    [
      `<p class="faint">${escapeHtml(where)}</p>`,
      quoteShared("input"),
      failed[0].must_reject ? "<p>Expected: an error exit</p>" : quoteShared("expected"),
      ...results,
    ].join(""),
  );
}
