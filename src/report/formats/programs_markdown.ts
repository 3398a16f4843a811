import { listed } from "../../labs/parts/narration.ts";
import type { ProgramsExam } from "../exam/exam.ts";
import { agreements, firstBadCases, firstFailures, mergedExam } from "../exam/programs_exam.ts";
import { isBad, TOOL, totalsLine } from "../exam/summary.ts";
import { plural } from "../words/plural.ts";
import { code, summary, table } from "./markdown.ts";
import { programsTable } from "./programs_text.ts";

/** Several programs side by side as GitHub-flavoured Markdown: the table, and the first failure of each program, in a line and in full. */
export function renderProgramsMarkdown(value: ProgramsExam): string {
  const { programs } = value;
  const blocks = [
    `## ${TOOL}: ${programsVerdict(value)}`,
    programs.map(({ name, exam }) => `- ${code(name)}: ${totalsLine(exam)}`).join("\n"),
    programsRows(value),
    firstFailures(value)
      .map((one) => `- ${code(one.name)}: ${code(one.summary)}<br>${code(one.command)}`)
      .join("\n"),
    agreements(value).map(code).join("\n\n"),
  ];
  // The other reports are mostly the same mistake again.
  return summary(blocks, mergedExam(value), firstBadCases(value));
}

function programsVerdict({ programs }: ProgramsExam): string {
  const bad = programs.filter(({ exam }) => exam.cases.some(({ outcome }) => isBad(outcome)));
  if (bad.length > 0) return `${listed(bad.map(({ name }) => name))} did not pass`;
  if (programs.some(({ exam }) => exam.stale_entries.length > 0)) {
    return "the known-failing list has stale entries";
  }
  if (programs.every(({ exam }) => exam.cases.length === 0)) return "no case was examined";
  const known = programs.reduce((sum, { exam }) => sum + exam.totals.known_failing, 0);
  return known > 0
    ? `passed, but for ${plural(known, "known failure")}`
    : `all ${programs.length} programs passed`;
}

function programsRows(value: ProgramsExam): string {
  const [head = [], ...cells] = programsTable(value);
  const rows = cells.map(([name = "", ...results]) => [code(name), ...results]);
  return table(
    head.map((title, i) => (i === 0 ? title : code(title))),
    rows,
  );
}
