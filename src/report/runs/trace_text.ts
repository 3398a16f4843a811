import type { Lab, ScopeColumn, ScopeValue } from "../../labs/lab.ts";
import { type TraceLine, tracedColumns } from "../../labs/trace/lines.ts";
import { eventAsRow } from "./event_messages.ts";

/**
 * Serializes a trace line as JSON, which by default matches `traceLineSchema(lab)`. A row may have
 * only the first few `columns`.
 */
export function traceLineAsJson(
  { scope }: Lab,
  { step, rows, changed, events }: TraceLine,
  columns = tracedColumns(scope, "all"),
): string {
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

/** Renders a trace as a table that is as wide as its values. Ends with a newline. */
export function* renderTraceChunks(lab: Lab, lines: readonly TraceLine[]): Generator<string> {
  const { scope } = lab;
  const columns = tracedColumns(scope, "all").slice(
    0,
    lines[0]?.rows[0]?.length ?? scope.columns.length,
  );
  const table = new TraceTable(lab, columns);
  for (const chunk of splitIntoChunks(lines)) {
    for (const line of chunk) table.widenFor(line);
    yield "";
  }
  yield table.head();
  for (const chunk of splitIntoChunks(lines)) {
    yield chunk.map((line) => table.format(line)).join("");
  }
}

/**
 * A table with a row for each step and node. `*` marks the nodes that changed, and each step is
 * followed by its events. Widen it before formatting anything.
 */
export class TraceTable {
  private readonly lab: Lab;
  private readonly columns: readonly ScopeColumn[];
  private readonly places: Columns;
  private readonly values: Columns;
  // An unchanged row is usually the same array as in the previous step, so it needn't be measured
  // or formatted again.
  private readonly measured: Row[] = [];
  private readonly formatted: { readonly row: Row; readonly text: string }[] = [];

  constructor(lab: Lab, columns: readonly ScopeColumn[]) {
    this.lab = lab;
    this.columns = columns;
    this.places = new Columns([
      { name: lab.step_name, type: "integer" },
      { name: lab.scope.row_name, type: "integer" },
      { name: " ", type: "text" },
    ]);
    this.values = new Columns(columns);
  }

  widenFor({ step, rows }: TraceLine): void {
    this.places.widenFor([step, rows.length - 1]);
    for (const [node, row] of rows.entries()) {
      if (this.measured[node] !== row) this.values.widenFor(row);
      this.measured[node] = row;
    }
  }

  /**
   * Makes room for lines that aren't known yet: for every step, and every named value. Any other
   * value that is wider than its heading shifts the rest of its row.
   */
  widenInAdvance(lastStep: number): void {
    this.places.widenFor([lastStep]);
    this.values.widenFor(
      this.columns.map(
        ({ values = [] }) => values.toSorted((a, b) => b.length - a.length)[0] ?? "",
      ),
    );
  }

  head(): string {
    return lineOf(this.places.head(), this.values.head());
  }

  format({ step, rows, changed, events }: TraceLine): string {
    const { formatted } = this;
    let text = "";
    for (const [node, row] of rows.entries()) {
      if (formatted[node]?.row !== row) formatted[node] = { row, text: this.values.format(row) };
      const place = this.places.format([step, node, changed.includes(node) ? "*" : ""]);
      text += lineOf(place, formatted[node].text);
    }
    for (const event of events ?? []) text += `    ${eventAsRow(this.lab, event)}\n`;
    return text;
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
