import type { Report } from "../schema.ts";
import { type Block, block, prose } from "../text_parts/block.ts";

/**
 * Presents a report on a hash as one on the dump that was rebuilt from it. Any other report is
 * returned unchanged. Use this to describe the bytes and to choose among the causes. Take the
 * verdict, and the runbook row and field that identify a SARIF alert, from the submitted report:
 * those have released values.
 */
export function withRebuiltDump<R extends Pick<Report, "rebuilt" | "actual">>(report: R): R {
  if (report.rebuilt === undefined) return report;
  const { size_bytes, ...comparison } = report.rebuilt;
  return { ...report, ...comparison, actual: { ...report.actual, size_bytes } };
}

/** The first divergence of the submitted or rebuilt dump; null if there is neither. */
export function firstDivergenceOf(report: Report | null): Report["first_divergence"] {
  return (report?.rebuilt ?? report)?.first_divergence ?? null;
}

export function rebuiltBlock({ rebuilt }: Report): Block {
  return block(
    "dump",
    prose(rebuilt && "Assay rebuilt your dump from its hash: these bytes have the same SHA-256."),
  );
}
