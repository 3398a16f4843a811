import { describeRunbook } from "../diagnosis/runbook_line.ts";
import type { OriginDocument, Report } from "../schema.ts";
import { asDetails, type Block, block } from "../text_parts/block.ts";
import type { DumpAdvice } from "./dump_advice.ts";
import { nodeTableBlock } from "./node_table_text.ts";
import { withRebuiltDump } from "./rebuilt_dump.ts";

/** Renders the advice that dump_advice.ts has chosen. */

/**
 * Shows what else is wrong with the state. With `isReversed`, the verdict describes the expected
 * side, so the entry that the actual side lacks or adds is a detail.
 */
export function stateBlocks({ nodes, entry, origin }: DumpAdvice, isReversed: boolean): Block[] {
  return [
    nodeTableBlock(nodes),
    ...asDetails([block("entry", entry?.sentence)], isReversed || entry?.isDetail === true),
    ...originBlocks(origin),
  ];
}

export function originBlocks(origin: OriginDocument | null): Block[] {
  if (origin === null) return [];
  return [block("origin", origin.sentence, origin.example), block("check", ...origin.check)];
}

/** Labels the runbook line and the origin's check, for formats that have no --details. */
export function listAdviceNotes(submitted: Report, { runbook, origin }: DumpAdvice): string[] {
  const line = describeRunbook(withRebuiltDump(submitted), runbook);
  return [
    ...(line === null ? [] : [`runbook: ${line}`]),
    ...(origin?.check.length ? [`check: ${origin.check.join(" ")}`] : []),
  ];
}
