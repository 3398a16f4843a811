import type { Report } from "../../report/schema.ts";
import { submissionBlocks, summarizeWithNextStep } from "../../report/text.ts";
import { selectBlocks } from "../../report/text_parts/block.ts";

/** Returns the text report's lines by label, so that the web UI shows and hides the same things. */
export function linesByLabel(report: Report, isDetailed: boolean): Partial<Record<string, string>> {
  const summary = summarizeWithNextStep(report, { isWeb: true });
  // Link to the manual that is served with this page.
  const reproduce = { ...report.reproduce, origin: location.origin };
  const blocks = submissionBlocks({ ...report, reproduce }, summary).flat();
  return Object.fromEntries(
    selectBlocks(blocks, isDetailed).map((block) => [
      block.label,
      (block.withoutHint ?? block).lines.join(" "),
    ]),
  );
}
