import { sharedRows } from "../../labs/parts/runbook.ts";
import { type Cause, isSure } from "../cause.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../words/block.ts";
import { unwrapped, visible } from "../words/visible.ts";
import { hasMoved } from "./shift_words.ts";

type Culprit = NonNullable<Report["first_divergence"]>["culprit"];

/**
 * Whether a runbook row is only a hint based on which field is wrong. The rows that all labs share inspect the bytes, for example to
 * detect a file that isn't a dump, so they count as causes.
 */
export function isOnlyHint(culprit: Culprit): boolean {
  return culprit !== null && !sharedRows.some(({ id }) => id === culprit.id);
}

type HintSource = Pick<Report, "first_divergence" | "files" | "versions" | "alignment">;

/** Whether the files are from the user's own program. A built-in lab's report has `files` too, if bytes were ignored. */
export function comparesUserFiles({ files, versions }: HintSource): boolean {
  return files !== undefined && versions.specification === "layout";
}

type Row = NonNullable<Culprit>;

interface RunbookOptions {
  /** The likeliest cause, if one was looked for. */
  readonly cause?: Cause | undefined;
  /** Whether a log has a lead. Then only the row that its cause belongs to gives advice. */
  readonly isBesideLead?: boolean | undefined;
  /** Whether to name the rows without their advice. */
  readonly isBrief?: boolean;
  /** Whether to give even the advice that Assay has ruled out. */
  readonly isDetailed?: boolean;
}

/**
 * A line for each runbook row that covers the first wrong byte, the published row first. The rows are only named, on one line, if
 * the bytes already show the cause, since their advice would then mislead.
 */
export function describeRunbook(
  report: HintSource,
  { cause, isBesideLead, isBrief = false, isDetailed = false }: RunbookOptions = {},
): string[] {
  const first = report.first_divergence;
  if (first === null || comparesUserFiles(report)) return [];
  const { culprit, published_row: published } = first;
  const rows = (published?.id === culprit?.id ? [culprit] : [published, culprit]).filter(
    (row) => row != null,
  );
  if (rows[0] === undefined) return [];
  // The magic's row also covers a magic of the wrong length.
  const isOfMagic = culprit?.id === "magic" && (first.last_agreeing_field ?? "magic") === "magic";
  if (hasMoved(report) && !isOfMagic)
    return [visible(`${nameOf(rows[0])} has this offset, but the fields have moved`)];
  // The advice depends only on the offset, so it may contradict a lead.
  const mayAdvise = (row: Row) =>
    isBesideLead ? row.id === cause?.findings[0]?.runbook_row : !isRuledOut(row, culprit, cause);
  const advising = isDetailed ? rows : rows.filter(mayAdvise);
  if (isBrief || !isOnlyHint(culprit) || advising.length === 0)
    return [visible(rows.map(nameOf).join("; "))];
  return rows.map((row) =>
    visible(advising.includes(row) ? `${nameOf(row)} suggests: ${row.text}` : nameOf(row)),
  );
}

/** Whether a row's advice can't be right: a found bug belongs to another row, or else the bytes fit a more specific one. */
function isRuledOut(row: Row, culprit: Culprit, cause: Cause | undefined): boolean {
  const ofBug = cause && isSure(cause) ? cause.findings[0]?.runbook_row : undefined;
  return row.id !== (ofBug === undefined ? culprit?.id : ofBug);
}

/** {@link describeRunbook} for a short report, and for one with details. */
export function runbookBlocks(report: HintSource, options: RunbookOptions = {}): Block[] {
  const blockOf = (isDetailed: boolean) =>
    block("runbook", ...describeRunbook(report, { ...options, isDetailed }));
  return [
    { ...blockOf(false), isSummary: true },
    { ...blockOf(true), isDetail: true },
  ];
}

/** {@link describeRunbook} as at most one labelled line, for formats that don't include the whole report. */
export function runbookNote(report: HintSource, options: RunbookOptions = {}): string[] {
  const lines = describeRunbook(report, options);
  return lines.length === 0 ? [] : [`runbook: ${lines.join("; ")}`];
}

function nameOf({ source, where }: Row): string {
  return `${source === "published" ? "Published" : "Assay's"} row "${where}"`;
}

/** The layout's or runbook's hint for the first wrong field. If `isBrief`, runbook rows are only named. */
export function describeHints(report: Report, isBrief: boolean): string[] {
  const culprit = report.first_divergence?.culprit ?? null;
  if (culprit === null || report.files === undefined || isBrief)
    return runbookNote(report, { isBrief });
  return [`hint: ${visible(unwrapped(culprit.text))}`];
}
