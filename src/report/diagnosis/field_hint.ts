import { sharedRows } from "../../labs/parts/runbook.ts";
import { type Cause, isSure } from "../cause.ts";
import { hasCustomLayout } from "../files/custom_lab.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../text_parts/block.ts";
import { unwrapped, visible } from "../text_parts/visible.ts";
import { hasMoved } from "./shift_messages.ts";

type Culprit = NonNullable<Report["first_divergence"]>["culprit"];

/**
 * Whether a runbook row is only a hint based on which field is wrong. The rows that all labs share inspect the bytes, for example to
 * detect a file that isn't a dump, so they count as causes.
 */
export function isOnlyHint(culprit: Culprit): boolean {
  return culprit !== null && !sharedRows.some(({ id }) => id === culprit.id);
}

type HintSource = Pick<
  Report,
  "first_divergence" | "files" | "versions" | "alignment" | "provenance"
>;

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
  /** Whether to name the row without advice. */
  readonly isBrief?: boolean;
}

/**
 * The runbook's one line; null if no row covers the first wrong byte. It names the published row, or else Assay's, and gives the advice
 * of the most specific row that fits the bytes.
 */
export function describeRunbook(report: HintSource, options: RunbookOptions = {}): string | null {
  if (hasCustomLayout(report)) return describeCustomRow(report);
  const rows = rowsOf(report);
  const [named, specific] = [rows[0], rows.at(-1)];
  if (named === undefined || specific === undefined) return null;
  if (hasOnlyMoved(report))
    return visible(`${nameOf(named)} covers this offset, but the fields have shifted`);
  if (!mayAdvise(specific, options)) return visible(nameOf(named));
  if (specific === named) return visible(describeRow(named, report));
  const source =
    specific.source === "published" ? `From row "${specific.where}"` : "Assay's advice";
  return visible(`${nameOf(named)}. ${source}: ${specific.text}`);
}

/** A row's name and advice. If Assay corrects the advice of a published row, the line says so. */
function describeRow(row: Row, { first_divergence: first }: HintSource): string {
  const corrected = row.id === first?.culprit?.id ? first.corrected_advice : undefined;
  return corrected !== undefined && row.source === "published"
    ? `${nameOf(row)}. Assay's advice: ${corrected}`
    : `${nameOf(row)}: ${corrected ?? row.text}`;
}

/** A custom lab's row always gives its advice, because Assay has no simulation that could rule it out. */
function describeCustomRow({ first_divergence: first }: HintSource): string | null {
  const row = first?.culprit;
  return row ? visible(`${nameOf(row)}: ${unwrapped(row.text)}`) : null;
}

/** The rows that fit the first wrong byte: the published one first, and the most specific one last. */
function rowsOf(report: HintSource): Row[] {
  const first = report.first_divergence;
  if (first === null || comparesUserFiles(report)) return [];
  const rows = [first.published_row, first.culprit, first.underlying_row].filter(
    (row) => row != null,
  );
  return rows.filter(({ id }, i) => id !== rows[i - 1]?.id);
}

function hasOnlyMoved(report: HintSource): boolean {
  const { culprit, last_agreeing_field } = report.first_divergence ?? {};
  // The magic's row also covers a magic of the wrong length.
  const isOfMagic = culprit?.id === "magic" && (last_agreeing_field ?? "magic") === "magic";
  return hasMoved(report) && !isOfMagic;
}

/** Advice depends only on the bytes, so it may contradict a lead or a found bug that belongs to another row. */
function mayAdvise(row: Row, { cause, isBesideLead, isBrief }: RunbookOptions): boolean {
  if (isBrief || !isOnlyHint(row)) return false;
  const ofBug = cause?.findings[0]?.runbook_row;
  const isDecided = isBesideLead || (cause !== undefined && isSure(cause) && ofBug !== undefined);
  return !isDecided || row.id === ofBug;
}

/** {@link describeRunbook} for a short report. The details have every row that fits, with its advice. */
export function runbookBlocks(report: HintSource, options: RunbookOptions = {}): Block[] {
  const line = describeRunbook(report, options);
  const isSeen = !isOnlyHint(report.first_divergence?.culprit ?? null) || hasOnlyMoved(report);
  if (isSeen || options.isBrief || hasCustomLayout(report)) return [block("runbook", line)];
  const all = rowsOf(report).map((row) => describeRow(row, report));
  return [
    { ...block("runbook", line), isSummary: true },
    { ...block("runbook", ...all), isDetail: true },
  ];
}

/** {@link describeRunbook} as at most one labelled line, for formats that don't include the whole report. */
export function runbookNote(report: HintSource, options: RunbookOptions = {}): string[] {
  const line = describeRunbook(report, options);
  return line === null ? [] : [`runbook: ${line}`];
}

function nameOf({ source, where }: Row): string {
  return `${source === "published" ? "Row" : "Assay's row"} "${where}"`;
}

/** The layout's or runbook's hint for the first wrong field. If `isBrief`, runbook rows are only named. */
export function describeHints(report: Report, isBrief: boolean): string[] {
  const culprit = report.first_divergence?.culprit ?? null;
  if (culprit === null || report.files === undefined || isBrief || hasCustomLayout(report))
    return runbookNote(report, { isBrief });
  return [`hint: ${visible(unwrapped(culprit.text))}`];
}
