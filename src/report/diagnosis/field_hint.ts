import { sharedRows } from "../../labs/parts/runbook.ts";
import type { Report } from "../schema.ts";
import { unwrapped, visible } from "../words/visible.ts";
import { isReproduced } from "./findings.ts";
import { hasMoved } from "./shift_words.ts";

type Culprit = NonNullable<Report["first_divergence"]>["culprit"];

/**
 * Whether the runbook only knows what this field usually means. That is no cause. Rows that all labs share look at the bytes
 * themselves, such as those of a file that is no dump.
 */
export function isOnlyHint(culprit: Culprit): boolean {
  return culprit !== null && !sharedRows.some(({ id }) => id === culprit.id);
}

type Placed = Pick<Report, "first_divergence" | "files" | "versions" | "alignment">;

/** Whether the files are from the user's own program. A built-in lab's report has `files` too, if bytes were ignored. */
export function isOfOwnFiles({ files, versions }: Placed): boolean {
  return files !== undefined && versions.specification === "layout";
}

/**
 * A line for each row of a lab's runbook that the first wrong byte falls into, the published one first. One line only names them if
 * it `isBrief`, or if the bytes themselves show the cause: what a field usually means would then mislead.
 */
export function describeRunbook(report: Placed, isBrief = false): string[] {
  const first = report.first_divergence;
  if (first === null || isOfOwnFiles(report)) return [];
  const { culprit, published_row: published } = first;
  // The row of the magic is about its length too.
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

/** The same as one labelled line, or none, for formats that lack the whole report. */
export function runbookNote(report: Placed, isBrief = false): string[] {
  const lines = describeRunbook(report, isBrief);
  return lines.length === 0 ? [] : [`runbook: ${lines.join(" ")}`];
}

function nameOf({ source, where }: NonNullable<Culprit>): string {
  return `${source === "published" ? "Published" : "Assay's"} row "${where}"`;
}

/** What the user's own layout or the lab's runbook says of the first wrong field. Beside a known cause, rows are only named. */
export function describeHints(report: Report): string[] {
  const isKnown = report.diagnosis !== null && isReproduced(report.diagnosis);
  const culprit = report.first_divergence?.culprit ?? null;
  if (culprit === null || report.files === undefined || isKnown)
    return runbookNote(report, isKnown);
  return [`hint: ${visible(unwrapped(culprit.text))}`];
}
