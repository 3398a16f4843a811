import { describeRunbook } from "../diagnosis/runbook_line.ts";
import type { Report, ValueSourceDocument } from "../schema.ts";
import { asDetails, type Block, block, prose } from "../text_parts/block.ts";
import type { DumpAdvice } from "./dump_advice.ts";
import { nodeTableBlock } from "./node_table_text.ts";
import { withRebuiltDump } from "./rebuilt_dump.ts";

/** Renders the advice that dump_advice.ts has chosen. */

/**
 * Shows what else is wrong with the state. With `isReversed`, the verdict describes the expected
 * side, so the entry that the actual side lacks or adds is a detail.
 */
export function wrongStateBlocks(
  { nodes, entry, valueSource }: DumpAdvice,
  isReversed: boolean,
): Block[] {
  return [
    nodeTableBlock(nodes),
    ...asDetails([block("entry", prose(entry?.sentence))], isReversed || entry?.isDetail === true),
    ...valueSourceBlocks(valueSource),
  ];
}

export function valueSourceBlocks(valueSource: ValueSourceDocument | null): Block[] {
  if (valueSource === null) return [];
  return [
    block("origin", prose(valueSource.sentence, valueSource.example)),
    block("check", prose(...valueSource.check)),
  ];
}

/** Labels the `runbook`, `leader` and `check` lines, for formats that have no --details. */
export function listAdviceNotes(submitted: Report, advice: DumpAdvice): string[] {
  const { runbook, leader, valueSource } = advice;
  const line = describeRunbook(withRebuiltDump(submitted), runbook);
  return [
    ...(line === null ? [] : [`runbook: ${line}`]),
    ...(leader === null ? [] : [`leader: ${leader}`]),
    ...(valueSource?.check.length ? [`check: ${valueSource.check.join(" ")}`] : []),
  ];
}
