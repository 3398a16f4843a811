import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import {
  escapeHtml,
  escapeHtmlLines,
  htmlDocument,
  table,
} from "../../report/text_parts/html_document.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { buildCaseCommand, type SharedCase, sharedCases } from "../answer/programs_exam.ts";
import { formatName } from "../case_facts.ts";
import type { Exam } from "../exam.ts";
import { renderOverview } from "../text/answer_text.ts";
import { describeOutcome, TOOL } from "../text/case_lines.ts";
import { rowHints } from "../text/case_text.ts";
import { examParts, statusLine } from "./html.ts";
import { buildScoreboard } from "./scoreboard.ts";
import { renderScoreboardHtml } from "./scoreboard_html.ts";

/**
 * On a phone, the table scrolls sideways while the case names stay in view. A checkbox hides
 * passing cases, using only CSS.
 */
const STYLE = `
body{max-width:1400px}
.matrix{overflow-x:auto}
.matrix th[scope=row]{position:sticky;left:0;background:Canvas;min-width:7em;max-width:40vw;font-weight:400}
.ok{color:light-dark(#14682d,#56d364)}
.bad{background:light-dark(#fdecec,#3a1618)}
.matrix td{min-width:6em;padding-left:6px}
.bad details{margin:0}.bad pre{margin:4px 0 4px 18px}
.bad summary{font-weight:600;color:light-dark(#b3151f,#ff8178)}
.bad p,.bad pre{min-width:14em}
main:has(#failed:checked) .right{display:none}
h2{overflow-wrap:anywhere}`;

/**
 * Renders several programs side by side as a standalone page, with a row per case and a column per
 * program. A failed cell expands to show the first wrong field and the rerun command.
 */
export function renderProgramsHtml(programs: readonly Answer[]): string {
  const scoreboard = buildScoreboard(programs);
  if (scoreboard !== null) return renderScoreboardHtml(programs, scoreboard);
  const title = `${TOOL}: ${joinList(programs.map(({ name }) => name))}`;
  const cases = sharedCases(programs.map(({ rows }) => rows));
  const passedCount = cases.filter(allPassed).length;
  const overview = renderOverview(programs);
  const heads = ["case", ...programs.map(({ name }) => escapeHtml(name))];
  const filter =
    passedCount === 0 || passedCount === cases.length
      ? ""
      : `<p><label><input type="checkbox" id="failed"> Hide the ${plural(passedCount, "case")} that every program passes</label></p>`;
  return htmlDocument(
    title,
    [
      ...programs.map(totals),
      overview.length === 0 ? "" : `<pre>${escapeHtmlLines(overview)}</pre>`,
      filter,
      `<div class="matrix">${table(
        heads,
        cases.map((sharedCase) => row(sharedCase, programs)),
      )}</div>`,
      ...programs.map(
        (answer) =>
          `<details><summary><b>${escapeHtml(answer.name)}</b>: all reports</summary>\n${examParts(answer).join("\n")}\n</details>`,
      ),
    ],
    STYLE,
  );
}

function allPassed({ results }: SharedCase): boolean {
  return results.every((testCase) => testCase?.outcome === "passed");
}

function totals(answer: Answer): string {
  const { name, exam } = answer;
  const where = exam.machine === undefined ? "" : `, on ${exam.machine}`;
  return statusLine(answer, `${name}: `, where);
}

function row(shared: SharedCase<CaseRow>, programs: readonly Answer[]): string {
  const cells = shared.results.map((testCase, i) => cell(testCase, (programs[i] as Answer).exam));
  const state = allPassed(shared) ? ' class="right"' : "";
  return `<tr${state}><th scope="row">${escapeHtml(formatName(shared.name))}</th>${cells.join("")}</tr>`;
}

function cell(testCase: CaseRow | null, exam: Exam): string {
  if (testCase === null) return "<td>not run</td>";
  if (!testCase.isFailing) {
    return `<td${testCase.outcome === "passed" ? ' class="ok"' : ""}>${escapeHtml(describeOutcome(testCase))}</td>`;
  }
  const command = testCase.report === null ? testCase.rerun : buildCaseCommand(exam, testCase);
  const parts = [
    `<p>${escapeHtml(testCase.reason)}</p>`,
    ...rowHints(testCase).map((hint) => `<p>${escapeHtml(hint)}</p>`),
    `<pre>${escapeHtml(command)}</pre>`,
  ];
  const field = testCase.divergence?.field || describeOutcome(testCase);
  return `<td class="bad"><details><summary>${escapeHtml(field)}</summary>${parts.join("")}</details></td>`;
}
