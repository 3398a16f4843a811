import { sharedRows } from "../../labs/parts/runbook.ts";
import type { Report } from "../schema.ts";
import { unwrapped, visible } from "../words/visible.ts";
import { isReproduced } from "./findings.ts";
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

/**
 * A line for each runbook row that covers the first wrong byte, the published row first. The rows are only named, on one line, with
 * `isBrief` or if the bytes already show the cause, since their advice would then mislead.
 */
export function describeRunbook(report: HintSource, isBrief = false): string[] {
  const first = report.first_divergence;
  if (first === null || comparesUserFiles(report)) return [];
  const { culprit, published_row: published } = first;
  // The magic's row also covers a magic of the wrong length.
  const isOfMagic = culprit?.id === "magic" && (first.last_agreeing_field ?? "magic") === "magic";
  if (hasMoved(report) && !isOfMagic) {
    return published
      ? [visible(`${nameOf(published)} has this offset, but the fields have moved`)]
      : [];
  }
  const rows = (published?.id === culprit?.id ? [culprit] : [published, culprit]).filter(
    (row) => row != null,
  );
  if (rows.length === 0) return [];
  if (isBrief || !isOnlyHint(culprit)) return [visible(rows.map(nameOf).join("; "))];
  return rows.map((row) => visible(`${nameOf(row)} suggests: ${row.text}`));
}

/** {@link describeRunbook} as at most one labelled line, for formats that don't include the whole report. */
export function runbookNote(report: HintSource, isBrief = false): string[] {
  const lines = describeRunbook(report, isBrief);
  return lines.length === 0 ? [] : [`runbook: ${lines.join(" ")}`];
}

function nameOf({ source, where }: NonNullable<Culprit>): string {
  return `${source === "published" ? "Published" : "Assay's"} row "${where}"`;
}

/** The layout's or runbook's hint for the first wrong field. If the cause is known, runbook rows are only named. */
export function describeHints(report: Report): string[] {
  const isKnown = report.diagnosis !== null && isReproduced(report.diagnosis);
  const culprit = report.first_divergence?.culprit ?? null;
  if (culprit === null || report.files === undefined || isKnown)
    return runbookNote(report, isKnown);
  return [`hint: ${visible(unwrapped(culprit.text))}`];
}
