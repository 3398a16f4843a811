import { plural } from "../../base/text/plural.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import { type Answer, answerOf } from "../answer.ts";
import { briefNameOf, isOnlyCause } from "../diagnosis/findings.ts";
import type { FindingDocument, Report } from "../schema.ts";
import { wrongWidthIn } from "../sentence.ts";
import { reportBlocks, wholeAnswerOf } from "../text.ts";
import { type Look, textOf } from "../words/block.ts";
import { indented, labelled } from "../words/labelled.ts";
import { shownValue } from "../words/shown_value.ts";
import { shorten, visible } from "../words/visible.ts";
import type { Case, Exam, Outcome } from "./exam.ts";
import { renderVerdict, stepNameOf, wrongInFiles, wrongInWords } from "./verdict_text.ts";

/**
 * Shared by all renderings of an exam. It makes text safe, because names, messages and standard error come from the program under
 * exam and may contain markup or control characters.
 */

export const TOOL = "Assay";

/** Limits for quoted text, in UTF-16 units. JSON has all of it. */
const NAME_LENGTH = 200;
const VALUE_LENGTH = 80;
const LINE_LENGTH = 500;
/** Enough for a command line with every flag, but not for a long table of outages. */
const COMMAND_LENGTH = 4000;
const STDERR_FIRST_LINES = 8;
const STDERR_LAST_LINES = 12;

export function shownName(name: string): string {
  return visible(shorten(name, NAME_LENGTH));
}

export function shownCommand({ command }: Case): string {
  return visible(shorten(command, COMMAND_LENGTH));
}

/** Whether a case makes the exam fail. */
export function isBad(outcome: Outcome): boolean {
  return outcome === "failed" || outcome === "trouble" || outcome === "unexpectedly-passed";
}

/** Outcomes in words. */
export function outcomeWords({ outcome, trouble }: Case): string {
  if (outcome === "trouble" && trouble !== null) return `trouble: ${trouble.kind}`;
  return outcome.replace("-", " ");
}

/** The first divergence, each part as one visible line. */
export interface ShownDivergence {
  readonly offset: string;
  readonly field: string;
  readonly expected: string;
  readonly actual: string;
}

export function shownDivergence(report: Report | null): ShownDivergence | null {
  const first = report?.first_divergence ?? null;
  if (report === null || first === null) return null;
  const width = report.files === undefined ? wrongWidthIn(report) : null;
  const { type, expected_value, expected_bytes, actual_value, actual_bytes } = first;
  const shown = (text: string): string => visible(shorten(text, VALUE_LENGTH));
  return {
    offset: `${first.offset_hex} (byte ${first.offset})`,
    field: shown(width?.field ?? first.field),
    expected: shown(width?.expected ?? shownValue(type, expected_value, expected_bytes)),
    actual: shown(width?.actual ?? shownValue(type, actual_value, actual_bytes)),
  };
}

/** A report in one line: the verdict, what is wrong where, and the cause if it was found. */
function reportSummary(report: Report): string {
  const { verdict, first_divergence: first } = report;
  if (verdict === "match") return "match";
  if (first === null) return `${verdict}: ${wrongInWords(report)}${causeSuffix(report)}`;
  const wrong =
    report.files === undefined
      ? `${first.field}${wrongInWords(report)}${causeSuffix(report)}`
      : wrongInFiles(report, first);
  return `${verdict} at ${first.offset_hex} (byte ${first.offset}), ${wrong}`;
}

/** `; cause: this-bug`, with `likely` if it may be another one; empty without a cause. */
export function causeSuffix(report: Pick<Report, "diagnosis">): string {
  const cause = reproducedBy(report);
  if (cause === "" || report.diagnosis === null) return "";
  return `; cause: ${isOnlyCause(report.diagnosis) ? "" : "likely "}${cause}`;
}

/** The known bugs and single changes that explain the whole submission. */
export function reproducingFindings(
  report: Pick<Report, "diagnosis"> | null,
): readonly FindingDocument[] {
  return (report?.diagnosis?.findings ?? []).filter(isReproducing);
}

/** The findings for a summary: the known bugs, or else the likeliest change. */
export function foremostFindings(
  report: Pick<Report, "diagnosis"> | null,
): readonly FindingDocument[] {
  const findings = reproducingFindings(report);
  const named = findings.filter(({ bug }) => bug !== null);
  return named.length > 0 ? named : findings.slice(0, 1);
}

/** The same as text: `this-bug or that-bug`. Empty if nothing explains the submission. */
export function reproducedBy(report: Pick<Report, "diagnosis"> | null): string {
  return foremostFindings(report)
    .map((one) => briefNameOf(one))
    .join(" or ");
}

/** Whether a case failed only because of its listing, with the right dump at the end. */
export function isListingFailure({ listing, report }: Pick<Case, "listing" | "report">): boolean {
  return listing?.verdict === "mismatch" && report?.verdict === "match";
}

/** What is wrong with a listing, in one sentence without a full stop. */
function listingWords({ listing, report }: Case): string {
  const step = stepNameOf(report);
  const { first_step = null, agrees_again = null, extra_lines = 0 } = listing ?? {};
  const where = first_step === null ? "" : `: the first wrong ${step} is ${first_step}`;
  const again = agrees_again === null ? "" : `, and ${step} ${agrees_again} is right again`;
  const ends =
    extra_lines === 0
      ? ""
      : `${first_step === null ? ":" : ", and"} ${endWords(extra_lines, step)}`;
  return `the final dump is right, but --digests is not${where}${again}${ends}`;
}

function endWords(extraLines: number, step: string): string {
  return extraLines > 0
    ? `${plural(extraLines, "line")} too many after the last ${step}`
    : `${plural(-extraLines, "line")} missing at the end: the program stops before the last ${step}`;
}

/** A case in one line: its report or its trouble, and its note. */
export function caseSummary(one: Case): string {
  const { report, trouble, note } = one;
  const parts: string[] = [];
  if (trouble !== null) parts.push(`${trouble.kind}: ${trouble.message}`);
  else if (isListingFailure(one)) parts.push(listingWords(one));
  else if (report !== null) parts.push(reportSummary(report));
  if (note !== null) parts.push(note);
  return parts.map((part) => visible(shorten(part, LINE_LENGTH))).join("; ");
}

/** A case in full, for a person: the text report, or the trouble with the end of standard error. */
export function caseLines(one: Case, look: Look = {}, answerTo = answerOfCase): string[] {
  const { report, trouble, note } = one;
  const lines: string[] = [];
  if (trouble !== null) {
    lines.push(visible(shorten(`${trouble.kind}: ${trouble.message}`, LINE_LENGTH)));
    lines.push(...stderrLines(trouble.stderr), ...indented(labelled("rerun", shownCommand(one))));
  }
  if (isListingFailure(one)) lines.push(...listingLines(one));
  else if (report !== null) {
    const text = `${renderVerdict(report, look.paint)}${textOf(reportBlocks(report, answerTo(report)), look)}`;
    lines.push(...text.trimEnd().split("\n"));
  }
  if (note !== null) lines.push(...indented(labelled("note", noteLine(one))));
  return lines;
}

/** The answer on one case. The exam itself says how to go on with a lab, and that nothing was found. */
export function answerOfCase(report: Report): Answer {
  return report.diagnosis === null ? wholeAnswerOf(report) : { ...answerOf(report), seen: null };
}

function listingLines(one: Case): string[] {
  // The command of a user's own program has the flag, and what goes on stands below the exam.
  if (one.report?.files !== undefined) {
    return indented([listingWords(one), ...labelled("rerun", shownCommand(one))]);
  }
  const { expected_sha256 = null, actual_sha256 = "" } = one.listing ?? {};
  return indented([
    listingWords(one),
    ...labelled(
      "next",
      `Run assay bisect to see what a right run does in that ${stepNameOf(one.report)}.`,
    ),
    ...labelled("rerun", `${shownCommand(one)} --digests | sha256sum`),
    ...labelled("expected", expected_sha256 ?? "(no suite has its hash)"),
    ...labelled("actual", actual_sha256),
  ]);
}

/** The note of a case as one visible line. */
export function noteLine({ note }: Case): string {
  return visible(shorten(note ?? "", LINE_LENGTH));
}

/** The first and the last lines of standard error, each behind a bar: a crash says why in either. */
export function stderrLines(stderr: string): string[] {
  const all = stderr.replace(/\r?\n$/, "").split(/\r?\n/);
  if (all.length === 1 && all[0] === "") return [];
  const shown = (lines: readonly string[]): string[] =>
    lines.map((line) => `  | ${visible(shorten(line, LINE_LENGTH))}`);
  const hidden = all.length - STDERR_FIRST_LINES - STDERR_LAST_LINES;
  if (hidden <= 0) return shown(all);
  return [
    ...shown(all.slice(0, STDERR_FIRST_LINES)),
    `  (${plural(hidden, "line")} of stderr left out)`,
    ...shown(all.slice(-STDERR_LAST_LINES)),
  ];
}

/** A reason for an exam to fail that is no case. */
export interface ExamFault {
  readonly kind: "stale-entry" | "empty-exam";
  readonly name: string;
  readonly message: string;
}

/** Entries of the known-failing list that match no case; and an exam of nothing, which is no pass. */
export function faultsOf({ cases, stale_entries }: Exam): ExamFault[] {
  const faults: ExamFault[] = stale_entries.map((entry) => ({
    kind: "stale-entry",
    name: `known-failing list: ${shownName(entry)}`,
    message: `the known-failing list has ${shownName(entry)}, which matches no case: remove it`,
  }));
  if (cases.length > 0) return faults;
  return [{ kind: "empty-exam", name: "exam", message: "no case was examined" }, ...faults];
}

/** The totals in words; rare outcomes only if there are any. */
export function totalsLine({ totals, not_run, stale_entries }: Exam): string {
  const parts = [
    `${totals.passed} passed`,
    `${totals.failed} failed`,
    `${totals.trouble} in trouble`,
  ];
  if (totals.known_failing > 0) parts.push(`${totals.known_failing} known failing`);
  if (totals.unexpectedly_passed > 0) {
    parts.push(`${totals.unexpectedly_passed} unexpectedly passed`);
  }
  if (not_run > 0) parts.push(`${not_run} not run`);
  if (stale_entries.length > 0) {
    parts.push(plural(stale_entries.length, "stale entry", "stale entries"));
  }
  return parts.join(", ");
}
