import { expect } from "vitest";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { renderGithub } from "../../../src/exam/formats/github.ts";
import { renderSarif } from "../../../src/exam/formats/sarif.ts";
import { renderTap } from "../../../src/exam/formats/tap.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { examOfReport } from "../../../src/exam/verdict/exam_of.ts";
import { withGuess } from "../../../src/report/dump/guessed_report.ts";
import { withRebuiltDump } from "../../../src/report/dump/rebuilt_dump.ts";
import { renderText } from "../../../src/report/text.ts";

/**
 * The law that the short formats give the runbook advice and the origin's check that the text
 * gives, and no other. JUnit, Markdown and HTML embed the detailed report instead.
 */

/** Renders only the entry of one case, without the log that each format appends. */
const ENTRIES = {
  github: (answer) => renderGithub([answer]).match(/^::error .*/m)[0],
  sarif: (answer) => JSON.parse(renderSarif([answer])).runs[0].results[0].message.text,
  tap: (answer) => renderTap([answer]).replace(/^#.*/gm, ""),
};

/** Removes each format's escapes and punctuation. */
const plain = (text: string) => text.replace(/%[\dA-F]{2}|\\x[\da-f]{2}|[^a-z\d]/gi, "");

/** Lists the sentences of advice that `output` gives on a report. */
function listAdviceIn(output: string, report): string[] {
  const { first_divergence: first, origin } = withRebuiltDump(report);
  const rows = [first?.culprit, first?.published_row, first?.underlying_row];
  return [...rows.map((row) => row?.text), first?.corrected_advice, ...(origin?.check ?? [])]
    .filter((advice) => advice !== undefined)
    .filter((advice) => plain(output).includes(plain(advice)));
}

/** Checks the case that an exam's log shows, and returns the advice that it gets. */
export function expectSameAdviceInExam(exam, log = renderExamText(exam)): string[] {
  const answer = chooseAnswer(exam);
  const row = answer.rows.find(({ name }) => name === answer.failure?.name);
  if (!row?.report || row.cross) return [];
  const inLog = listAdviceIn(log, row.report);
  for (const [format, renderEntry] of Object.entries(ENTRIES)) {
    const inEntry = listAdviceIn(renderEntry({ ...answer, rows: [row] }), row.report);
    expect(inEntry, `${format} differs from\n${log}`).toEqual(inLog);
  }
  return inLog;
}

/**
 * Checks a report on one dump or hash, and returns its advice with and without a known scenario.
 */
export function expectSameAdvice(report): Record<"named" | "guessed", string[]> {
  const check = (variant) =>
    expectSameAdviceInExam(examOfReport(variant, "case", "program"), renderText(variant));
  return { named: check(report), guessed: check(withGuess(report, { others: [] })) };
}
