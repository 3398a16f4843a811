import type { Report } from "../schema.ts";
import { leadingDifference } from "./files_summary.ts";

/**
 * Helpers for a custom lab's report. It holds the same data as one from `assay diff`, but prints
 * like a built-in lab's if there is a layout.
 */

type LabReport = Pick<Report, "provenance" | "files" | "first_divergence">;

export function hasCustomLayout({ provenance, files }: LabReport): boolean {
  return (provenance === "recorded" || provenance === "reference") && files?.read_as === "layout";
}

/** Whether a wrong output is the one that its case's recording replaced. */
export function isPreviousRecording({ files, actual }: Pick<Report, "files" | "actual">): boolean {
  return files?.previous_sha256 === actual.sha256;
}

/** Duplicated from corruption_bugs.ts, to avoid loading the bug catalogue for a report. */
const SHELL_VARIABLE = "shell-variable";

/**
 * Whether the damage may be a coincidence. A shell variable and `curl -d` drop every NUL, but in a
 * small dump so does a missing terminator, missing padding, a narrow integer or UTF-8 instead of
 * UTF-16.
 */
export function hasDoubtfulDamage({ files }: Pick<Report, "files">): boolean {
  return files?.damage?.bug === SHELL_VARIABLE || files?.damage?.lacks_only_nuls === true;
}

/** Whether damage in transit is the only explanation, which makes the dump's values meaningless. */
export function isDamaged({ files }: Pick<Report, "files">): boolean {
  return files?.damage !== undefined && !files.cause && !hasDoubtfulDamage({ files });
}

/**
 * Returns the report's `files` with its differences in print order. `assay diff` leads with an extra
 * element rather than the count before it. A lab leads with the first wrong byte, because the hex
 * rows and the runbook row are about that byte.
 */
export function inPrintedOrder(report: LabReport): Report["files"] {
  const { files, first_divergence: first } = report;
  if (!files || !hasCustomLayout(report) || leadingDifference(files) === null) return files;
  const { finding = "", besides = [], differences = [] } = files;
  const sentences = [finding, ...besides];
  const offsets = differences.map(({ actual_offset }) => actual_offset);
  // Match by path first, because bit fields share an offset. Fall back to the lowest offset,
  // because a path with a key won't match.
  const byPath = differences.findIndex(({ path }) => path === first?.field);
  const index = byPath >= 0 ? byPath : offsets.indexOf(Math.min(...offsets));
  return {
    ...files,
    finding: sentences[index],
    besides: sentences.toSpliced(index, 1),
    differences: [...differences.slice(index, index + 1), ...differences.toSpliced(index, 1)],
  };
}

/** In JSON, `recorded` also stands for a suite's answer or an `expected` file. */
export function describeProvenance({ provenance }: Pick<Report, "provenance">): string {
  return provenance === "recorded" ? "from the lab" : provenance;
}
