import { latin1Text } from "../../base/text/byte_characters.ts";
import { plural } from "../../base/text/plural.ts";
import { dumpParseError } from "../../dumps/layout/fields.ts";
import { magicOf } from "../../dumps/layout/layout.ts";
import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import type { StepRange } from "../digests/digests.ts";
import type { DumpTrace, Lab, Scenario } from "../lab.ts";
import type { TracedRows } from "./lines.ts";

/** Plans a trace that is made from a program's dumps, and reads its rows. */

/**
 * Lists the steps after which a dump is needed, in order: each step that the trace reports, and the
 * one before it, which shows what changed. Step 0 is compared with the lab's initial state instead.
 */
export function listDumpedSteps({ from, until, stride }: StepRange): number[] {
  const steps: number[] = [];
  for (let step = from; step < until; step += stride) {
    if (step > 0 && steps.at(-1) !== step - 1) steps.push(step - 1);
    steps.push(step);
  }
  return steps;
}

export function readInitialRows(scenario: Scenario, { readNodes }: DumpTrace): TracedRows {
  const run = scenario.start();
  const dump = readDumpObject(scenario.lab.layout, run.dump());
  run.release?.();
  if (dump === null) throw new Error(`${scenario.lab.id}'s initial dump doesn't fit its layout`);
  return readNodes(dump).map(({ row }) => row);
}

/**
 * Reads the rows of a cluster of `nodeCount` nodes, whatever their values are. Returns a
 * `parseError` if the dump doesn't fit the layout, or doesn't have one row for each node.
 */
export function readDumpedRows(
  { layout, field_map, scope: { row_name } }: Lab,
  { readNodes }: DumpTrace,
  bytes: Uint8Array,
  nodeCount: number,
): { readonly rows: TracedRows } | { readonly parseError: string } {
  // Another lab's dump may fit this layout, and would give meaningless rows.
  const magic = magicOf(layout) ?? "";
  if (latin1Text(bytes.subarray(0, magic.length)) !== magic) {
    return { parseError: `it doesn't start with ${magic}` };
  }
  const dump = readDumpObject(layout, bytes);
  if (dump === null) return { parseError: String(dumpParseError(field_map, bytes)) };
  const nodes = readNodes(dump);
  if (nodes.length !== nodeCount) {
    const count = plural(nodes.length, row_name);
    return { parseError: `it has ${count}, but the scenario has ${nodeCount}` };
  }
  const byId = new Map(nodes.map(({ id, row }) => [id, row]));
  const missing = nodes.findIndex((_, id) => !byId.has(id));
  if (missing >= 0) return { parseError: `it has no ${row_name} with id ${missing}` };
  return { rows: nodes.map((_, id) => byId.get(id) ?? []) };
}
