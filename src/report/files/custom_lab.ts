import type { Report } from "../schema.ts";
import { leadingDifference } from "./files_summary.ts";

/** Reads a finished report of a custom lab. It has the data of `assay diff`, but with a layout it prints like a built-in lab's report. */

type LabReport = Pick<Report, "provenance" | "files" | "first_divergence">;

/** Whether the dump was checked against a custom lab that has a layout. */
export function hasCustomLayout({ provenance, files }: LabReport): boolean {
  return (provenance === "recorded" || provenance === "reference") && files?.read_as === "layout";
}

/** Whether damage in transit is the only explanation, so that the values read from the dump mean nothing. */
export function isDamaged({ files }: Pick<Report, "files">): boolean {
  return files?.damage !== undefined && !files.cause;
}

/**
 * The report's `files`, with its sentences in the order in which they are printed. `assay diff` leads with an extra element rather
 * than the count before it. A lab leads with the first wrong byte, because the hex rows and the runbook's row are about that byte.
 */
export function inPrintedOrder(report: LabReport): Report["files"] {
  const { files, first_divergence: first } = report;
  if (!files || !hasCustomLayout(report) || leadingDifference(files) === null) return files;
  const { finding = "", besides = [], differences = [] } = files;
  const sentences = [finding, ...besides];
  const offsets = differences.map(({ actual_offset }) => actual_offset);
  // Bit fields share an offset, so the path comes first. It won't match if it names an element by its key.
  const byPath = differences.findIndex(({ path }) => path === first?.field);
  const index = byPath >= 0 ? byPath : offsets.indexOf(Math.min(...offsets));
  return { ...files, finding: sentences[index], besides: sentences.toSpliced(index, 1) };
}
