import type { DumpObject } from "../../dumps/layout/read_dump.ts";
import { clusterDumpTrace } from "../cluster/dump_trace.ts";
import { enumCell, integerCell, pairCell } from "../parts/dump_cells.ts";
import { ROLE_NAMES } from "./node.ts";
import { scope } from "./scope.ts";

export const dumpTrace = clusterDumpTrace(scope.columns, (node) => {
  const learned = node["learned"] as readonly DumpObject[];
  return [
    enumCell(node["role"], ROLE_NAMES),
    pairCell(node["promised"]),
    pairCell(node["my_ballot"]),
    integerCell(node["accepts_len"]),
    integerCell(node["learned_len"]),
    findFirstUnlearned(learned),
    learned.filter(({ value }) => value === "").length,
  ];
});

/** Doesn't rely on the slots' order, which a program may get wrong. */
function findFirstUnlearned(learned: readonly DumpObject[]): number {
  const slots = new Set(learned.map(({ slot }) => Number(slot)));
  let slot = 0;
  while (slots.has(slot)) slot++;
  return slot;
}
