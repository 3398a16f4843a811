import type { Lab, ScopeValue } from "../../labs/lab.ts";
import { type TraceLine, tracedColumns } from "../../labs/trace/lines.ts";
import { eventAsRow } from "./event_messages.ts";

/** Serializes a trace line as JSON that matches `traceLineSchema(lab)`. */
export function traceLineAsJson(
  { scope }: Lab,
  { step, rows, changed, events }: TraceLine,
): string {
  // A row has only the requested columns, which are always a prefix of all columns.
  const columns = tracedColumns(scope, "all");
  const nodes = rows.map((row, node) => ({
    node,
    ...Object.fromEntries(row.map((value, i) => [columns[i]?.name, value])),
  }));
  return JSON.stringify({ step, nodes, changed, ...(events && { events }) });
}

/**
 * Rows (one node in one step) formatted per chunk. With 64 nodes and all fields, a row has 1500
 * bytes.
 */
const ROWS_PER_SLICE = 500;

function* splitIntoChunks(lines: readonly TraceLine[]): Generator<readonly TraceLine[]> {
  const count = Math.max(1, Math.floor(ROWS_PER_SLICE / (lines[0]?.rows.length || 1)));
  for (let i = 0; i < lines.length; i += count) yield lines.slice(i, i + count);
}

export function* traceAsNdjson(lab: Lab, lines: readonly TraceLine[]): Generator<string> {
  for (const chunk of splitIntoChunks(lines)) {
    yield chunk.map((line) => `${traceLineAsJson(lab, line)}\n`).join("");
  }
}

export function traceAsText(lab: Lab, lines: readonly TraceLine[]): string {
  return [...renderTraceChunks(lab, lines)].join("");
}

/**
 * Renders a trace as a table with a row for each step and node. `*` marks the nodes that changed,
 * and each step is followed by its events. Ends with a newline.
 */
export function* renderTraceChunks(lab: Lab, lines: readonly TraceLine[]): Generator<string> {
  const { scope, step_name } = lab;
  const columns = tracedColumns(scope, "all").slice(
    0,
    lines[0]?.rows[0]?.length ?? scope.columns.length,
  );
  const places = new Columns([
    { name: step_name, type: "integer" },
    { name: scope.row_name, type: "integer" },
    { name: " ", type: "text" },
  ]);
  const values = new Columns(columns);
  // An unchanged row is the same array as in the previous step, so it needn't be measured or
  // formatted again.
  const measured: Row[] = [];
  for (const chunk of splitIntoChunks(lines)) {
    for (const { step, rows } of chunk) {
      places.widenFor([step, rows.length - 1]);
      for (const [node, row] of rows.entries()) {
        if (measured[node] !== row) values.widenFor(row);
        measured[node] = row;
      }
    }
    yield "";
  }
  yield lineOf(places.head(), values.head());
  const formatted: { readonly row: Row; readonly text: string }[] = [];
  for (const chunk of splitIntoChunks(lines)) {
    let text = "";
    for (const { step, rows, changed, events } of chunk) {
      for (const [node, row] of rows.entries()) {
        if (formatted[node]?.row !== row) formatted[node] = { row, text: values.format(row) };
        const place = places.format([step, node, changed.includes(node) ? "*" : ""]);
        text += lineOf(place, formatted[node].text);
      }
      for (const event of events ?? []) text += `    ${eventAsRow(lab, event)}\n`;
    }
    yield text;
  }
}

type Row = readonly ScopeValue[];

const GAP = "  ";

function lineOf(place: string, values: string): string {
  return `${(place + GAP + values).trimEnd()}\n`;
}

/** Table columns, each as wide as its name or widest value. Numbers are right-aligned. */
class Columns {
  private readonly columns: readonly { readonly name: string; readonly type: string }[];
  private readonly widths: number[];

  constructor(columns: Columns["columns"]) {
    this.columns = columns;
    this.widths = columns.map(({ name }) => name.length);
  }

  widenFor(row: Row): void {
    row.forEach((value, i) => {
      this.widths[i] = Math.max(this.widths[i] as number, String(value).length);
    });
  }

  head(): string {
    return this.format(this.columns.map(({ name }) => name));
  }

  format(row: Row): string {
    let text = "";
    row.forEach((value, i) => {
      const [cell, width] = [String(value), this.widths[i] as number];
      if (i > 0) text += GAP;
      text += this.columns[i]?.type === "integer" ? cell.padStart(width) : cell.padEnd(width);
    });
    return text;
  }
}
