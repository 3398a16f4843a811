import { plural } from "../../base/text/plural.ts";
import { causeSuffix } from "../../report/blocks.ts";
import { withRebuiltDump } from "../../report/dump/rebuilt_dump.ts";
import {
  describeFilesDivergence,
  describeMismatch,
  describeWithoutPlace,
  offsetInFiles,
  stepNameOf,
} from "../../report/dump/verdict_text.ts";
import { isPreviousRecording } from "../../report/files/custom_lab.ts";
import {
  EMPTY_SUMMARY,
  type ReportSummary,
  type SummaryOptions,
  summarizeReport,
} from "../../report/report_summary.ts";
import type { Report } from "../../report/schema.ts";
import { summarizeWithNextStep } from "../../report/text.ts";
import {
  dumpFileIn,
  formatCommand,
  withDumpSaved,
} from "../../report/text_parts/runnable_command.ts";
import { shorten, visible } from "../../report/text_parts/visible.ts";
import { isDigestsFailure } from "../case_facts.ts";
import { describeCross } from "../cross/cross_messages.ts";
import { describeOffset } from "../divergence/shown_divergence.ts";
import type { Case, Exam, RunFailure } from "../exam.ts";

/** Sums up a case, or an exam's totals, in one line. */

/** The limit for a quoted line, in UTF-16 units. JSON reports aren't truncated. */
export const LINE_LENGTH = 500;

/** A case with what the exam has chosen to show for it, where that isn't the default. */
export interface SummarizedCase extends Case {
  readonly summary?: ReportSummary;
  /** Replaces the commands in the case and its report. */
  readonly rerun?: string;
  /** Replaces a name that means nothing to people, such as `files/diff`. */
  readonly title?: string;
  /** Whether the case is a pair of files, for which no program ran. */
  readonly isFile?: boolean;
  /** The file that the exam's commands save a dump to. */
  readonly dump_file?: string | undefined;
}

export function reportSummaryOf({ summary, report }: SummarizedCase): ReportSummary {
  return summary ?? (report === null ? EMPTY_SUMMARY : summarizeCase(report));
}

/** The command that shows a case's wrong output or crash. Empty if there is nothing to run. */
export function formatCaseCommand(testCase: SummarizedCase): string {
  const { rerun, trouble, command, report, isFile } = testCase;
  if (rerun !== undefined) return rerun;
  if (trouble !== null || report === null || isFile)
    return formatCommand(withDumpSaved(trouble?.command ?? command, dumpFileIn(testCase)));
  // In a custom lab, the command already includes --digests.
  if (isDigestsFailure(testCase)) {
    const from = testCase.listing?.from_step;
    const filter = from === undefined ? "sha256sum" : `tail -n +${from + 1}`;
    return formatCommand(command + (report.files === undefined ? ` --digests | ${filter}` : ""));
  }
  // The report's command needs --dump. Without that, the plain command prints the wrong hash.
  return formatCommand(testCase.dump_fault === "unsupported" ? command : report.reproduce.program);
}

export function labelOfTrouble({ isFile }: SummarizedCase, { kind }: RunFailure): string {
  return isFile ? "not compared" : kind;
}

export function reportInOneLine(submitted: Report, summary = summarizeReport(submitted)): string {
  const { verdict } = submitted;
  const report = withRebuiltDump(submitted);
  const first = report.first_divergence;
  if (verdict === "match") return "match";
  const cause = causeSuffix(summary.causes, summary.isAmbiguous);
  if (first === null) return `${verdict}: ${describeWithoutPlace(report)}${cause}`;
  const leadsWithDamage = report.files?.damage && summary.causes[0]?.kind === "transport";
  const needsCause = leadsWithDamage || isPreviousRecording(report);
  const wrong =
    report.files === undefined
      ? `${first.field}${describeMismatch(report)}${cause}`
      : describeFilesDivergence(report, first) + (needsCause ? cause : "");
  const guessed = report.guess ? " in a guessed scenario" : "";
  return `${verdict}${guessed} at ${describeOffset(offsetInFiles(report, first))}, ${wrong}`;
}

/** Describes wrong digests in one sentence without a full stop. */
export function describeWrongDigests({ listing, report }: Case): string {
  const step = stepNameOf(report);
  const { first_step = null, agrees_again = null, extra_lines = 0 } = listing ?? {};
  const where = first_step === null ? "" : `: the first wrong ${step} is ${first_step}`;
  const again = agrees_again === null ? "" : `, and ${step} ${agrees_again} is correct again`;
  const ends =
    extra_lines === 0
      ? ""
      : `${first_step === null ? ":" : ", and"} ${describeLineCount(extra_lines, step)}`;
  return `the final dump is correct, but the digests aren't${where}${again}${ends}`;
}

function describeLineCount(extraLines: number, step: string): string {
  return extraLines > 0
    ? `the output has ${plural(extraLines, "line")} after the last ${step}`
    : `the output stops ${plural(-extraLines, step)} early`;
}

export function caseSummary(testCase: SummarizedCase): string {
  const { report, trouble, note } = testCase;
  const parts: string[] = [];
  if (testCase.cross !== undefined) parts.push(...describeCross(testCase.cross));
  else if (trouble !== null) parts.push(`${labelOfTrouble(testCase, trouble)}: ${trouble.message}`);
  else if (isDigestsFailure(testCase)) parts.push(describeWrongDigests(testCase));
  else if (report !== null) parts.push(reportInOneLine(report, testCase.summary));
  if (note !== null) parts.push(note);
  return parts.map((part) => visible(shorten(part, LINE_LENGTH))).join("; ");
}

/**
 * Summarizes one case. For a built-in lab it omits the next step and "cause not found", which the
 * exam prints once.
 */
export function summarizeCase(report: Report, options?: SummaryOptions): ReportSummary {
  return report.files === undefined
    ? { ...summarizeReport(report, options), searchTarget: null }
    : summarizeWithNextStep(report);
}

/** Formats the log's last line. Rare outcomes appear only if they occurred. */
export function totalsLine({
  totals,
  not_run,
  interrupted,
  left_out,
  unused_entries,
  comment_rows,
  missing_inputs,
  stale_entries,
}: Exam): string {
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
  else if (interrupted) parts.push("interrupted");
  if (left_out) parts.push(`${left_out} left out`);
  if (unused_entries) parts.push(plural(unused_entries, "unused entry", "unused entries"));
  if (comment_rows) parts.push(plural(comment_rows, "comment row"));
  if (missing_inputs) parts.push("inputs missing");
  if (stale_entries.length > 0) {
    parts.push(plural(stale_entries.length, "stale entry", "stale entries"));
  }
  return parts.join(", ");
}
