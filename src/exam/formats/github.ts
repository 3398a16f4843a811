import { plural } from "../../base/text/plural.ts";
import { renderBlocks } from "../../report/text_parts/block.ts";
import { shorten, visible } from "../../report/text_parts/visible.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { mergeAnswers } from "../answer/merged_answer.ts";
import { formatName } from "../case_facts.ts";
import { renderAnswers, renderRemarks, repeatsFailure } from "../text/answer_text.ts";
import { describeOutcome, formatTitle, stderrLines, TOOL } from "../text/case_lines.ts";
import { rowBlocks, rowLines } from "../text/case_text.ts";
import { sideBlocks } from "../text/side_blocks.ts";

/** GitHub shows ten error annotations per step and silently drops the rest. */
const MAX_ANNOTATIONS = 10;
/** The runner keeps 4096 UTF-16 units of a message (actions/runner, ExecutionContext.cs). */
const MESSAGE_LENGTH = 4096 - "...".length;
/** Limits the summary, so that the rerun command still fits in the message. */
const SUMMARY_LENGTH = 1000;

/**
 * Renders the exam as GitHub Actions workflow commands, one per line: an error for each failing
 * case, then notices with each program's answer, the remarks and the totals. The syntax follows
 * actions/toolkit, packages/core/src/command.ts.
 */
export function renderGithub(answers: readonly Answer[]): string {
  const { failing, failures, totals } = mergeAnswers(answers);
  const errors = [
    ...failing.map((row) => ({
      title: `${formatTitle(row)}: ${describeOutcome(row)}`,
      lines: message(row),
      location: locationOf(row),
    })),
    ...failures.map(({ name, message: text }) => ({ title: name, lines: [text], location: "" })),
  ];
  const rest = errors.length - MAX_ANNOTATIONS;
  const ending = rest > 0 ? `\nand ${plural(rest, "more error")} in this exam` : "";
  const commands = errors
    .slice(0, MAX_ANNOTATIONS)
    .map(({ title, lines, location }, index) =>
      command("error", title, lines, index === MAX_ANNOTATIONS - 1 ? ending : "", location),
    );
  const notice = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [command("notice", title, lines.map(visible))];
  const noticed = answers.filter((answer) => !repeatsFailure(answer));
  return [
    ...commands,
    ...renderAnswers(noticed, { hidesDetailsHints: true }).flatMap((lines, i) =>
      notice(`${TOOL}: ${formatName(noticed[i]?.name || "the answer")}`, lines),
    ),
    // Never put the warning first: old reports are recognised by a leading error or notice.
    ...answers.flatMap(({ cross }) =>
      cross?.shared?.isWarning
        ? command("warning", `${TOOL}: invariant violated`, renderBlocks(cross.shared.blocks))
        : [],
    ),
    ...notice(`${TOOL}: conclusion`, renderRemarks(answers)),
    ...notice(TOOL, [totals]),
    "",
  ].join("\n");
}

/**
 * Builds an annotation's text. The summary and rerun command come first, because the rest may be
 * truncated.
 */
function message(row: CaseRow): string[] {
  if (row.cross) return rowLines(row);
  const lines = [
    shorten(row.reason, SUMMARY_LENGTH),
    ...renderBlocks(sideBlocks(row)),
    ...(row.rerun ? [`rerun: ${row.rerun}`] : []),
  ];
  if (row.trouble !== null) return [...lines, ...stderrLines(row.trouble.stderr)];
  const blocks = rowBlocks(row).filter(({ label }) => label !== "rerun");
  return [...lines, ...renderBlocks(blocks, { hidesDetailsHints: true })];
}

/** The properties that attach an annotation to a case's file; empty if it has none here. */
function locationOf({ place, artifact }: CaseRow): string {
  return place && artifact ? `,file=${escapeProperty(artifact)},line=${place.line ?? 1}` : "";
}

function command(
  name: "error" | "warning" | "notice",
  title: string,
  lines: readonly string[],
  ending = "",
  location = "",
): string {
  const text = shorten(lines.join("\n"), MESSAGE_LENGTH - ending.length);
  return `::${name} title=${escapeProperty(title)}${location}::${escapeData(text + ending)}`;
}

/** Escapes the percent sign first, because the other escapes contain it. */
function escapeData(text: string): string {
  return text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
}
