import type { Report } from "../../report/schema.ts";
import { submissionBlocks, summarizeWithNextStep } from "../../report/text.ts";
import { selectBlocks } from "../../report/text_parts/block.ts";

/** Returns the text report's lines by label, so that the web UI shows and hides the same things. */
export function linesByLabel(report: Report, isDetailed: boolean): Partial<Record<string, string>> {
  const blocks = submissionBlocks(report, summarizeWithNextStep(report, { isWeb: true })).flat();
  return Object.fromEntries(
    selectBlocks(blocks, isDetailed).map(({ label, lines }) => [label, lines.join(" ")]),
  );
}
