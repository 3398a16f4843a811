import type { DivergenceSite, RunbookRow } from "../lab.ts";
import { EXTRA_BYTES, endsWithNewline } from "../parts/runbook.ts";

/** Runbook rows for labs whose dump is a list of nodes. */

/** Returns a predicate: whether the first difference is in a field of one of these kinds. */
export function matchKinds(...list: readonly string[]) {
  return ({ kind }: DivergenceSite): boolean => list.includes(kind);
}

/** Only zab has published this row. */
export function nodeCountRow(source: RunbookRow["source"]): RunbookRow {
  return {
    id: "node_count",
    where: "0x08-0x0b, node_count",
    culprit: "It can't differ if --nodes is read correctly.",
    source,
    parameter: "nodes",
    matches: matchKinds("node_count"),
  };
}

export const nodeIdRow: RunbookRow = {
  id: "node-id",
  where: "a node's id",
  culprit: "The nodes aren't sorted by id, or the bytes before them are too many or too few.",
  source: "assay",
  matches: matchKinds("nodes[].id"),
};

export const trailingBytesRow: RunbookRow = {
  id: "end",
  where: "after the last byte of the dump",
  culprit:
    "Something was written after the dump: a trailing newline, or additional data that isn't in the layout.",
  source: "assay",
  matches: matchKinds("end_of_dump"),
  culpritAt: (place) =>
    endsWithNewline(place) ? "A newline was written after the dump." : EXTRA_BYTES,
};
