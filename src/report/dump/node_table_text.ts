import { plural } from "../../base/text/plural.ts";
import { nodeFieldName } from "../../diagnose/check/node_states.ts";
import type { NodeTable, Report } from "../schema.ts";
import { type Block, block, prose } from "../text_parts/block.ts";
import { columnLines } from "../text_parts/labelled.ts";

/** Formats the table of nodes for every front end. */

export function nodeTableBlock(table: NodeTable | null): Block {
  if (table === null) return block("nodes");
  const rows = table.rows.map(({ ids, expected, actual }) => [
    formatNodeIds(ids),
    ...actual.map((value, i) => (value === expected[i] ? value : `${value} (${expected[i]})`)),
  ]);
  const lines = columnLines([["id", ...table.columns], ...rows]);
  return block("nodes", lines, prose(describeNodeTable(table)));
}

export function describeNodeTable({ nodes_left_out: count }: NodeTable): string {
  const leftOut = ` ${plural(count, "more node")} ${count === 1 ? "is" : "are"} left out.`;
  return `Expected values are in parentheses.${count === 0 ? "" : leftOut}`;
}

const MAX_RANGES = 4;

/** Formats ascending ids as `0-3,7`, and counts those that don't fit: `0,2,4,6 and 28 more`. */
export function formatNodeIds(ids: readonly number[]): string {
  // Consecutive ids have the same difference from their index.
  const ranges = [...Map.groupBy(ids, (id, i) => id - i).values()];
  const shown = ranges
    .slice(0, MAX_RANGES)
    .map((range) => (range.length === 1 ? range[0] : `${range[0]}-${range.at(-1)}`));
  const more = ranges.slice(MAX_RANGES).flat().length;
  return `${shown.join()}${more === 0 ? "" : ` and ${more} more`}`;
}

/** Whether the table shows that the list with the wrong entry is empty, which says it all. */
export function showsEmptyList(table: NodeTable, { first_divergence: first }: Report): boolean {
  if (first?.entry === undefined) return false;
  const row = table.rows.find(({ ids }) => ids.some((id) => id === first.node));
  return row?.actual[table.columns.indexOf(`${nodeFieldName(first.entry.list)}_len`)] === "0";
}
