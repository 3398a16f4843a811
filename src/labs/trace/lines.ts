import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { finished, type Work, YieldCounter } from "../../base/work.ts";
import type { StepRange } from "../digests/digests.ts";
import { advance } from "../expected.ts";
import type { Run, Scenario, Scope, ScopeValue } from "../lab.ts";
import type { RunEvent } from "../parts/events.ts";

/** Examining a node's state takes as long as this many messages. */
const UNITS_PER_ROW = 4;
/** The cost of a row with hidden fields, some of which are lists of all nodes. */
const UNITS_PER_FULL_ROW = 80;

/** The cluster after a step. */
export interface TraceLine {
  readonly step: number;
  /** By node: the values of the scope's columns, followed by the hidden ones if asked for. */
  readonly rows: readonly (readonly ScopeValue[])[];
  /** The nodes that have changed since the previous step. */
  readonly changed: readonly number[];
  /** The events of the step; null if they weren't asked for. */
  readonly events: readonly RunEvent[] | null;
}

/** The contents of a trace. */
export interface TraceSelection {
  /** Whether to leave out steps that change nothing. */
  readonly changes: boolean;
  readonly events: boolean;
  /** The columns of the scope (default), or also the hidden ones. */
  readonly fields?: TracedFields;
}

export type TracedFields = "scope" | "all";

/** The columns of a trace. */
export function tracedColumns({ columns, hidden = [] }: Scope, fields: TracedFields) {
  return fields === "all" ? [...columns, ...hidden] : columns;
}

/** By node: its values in the order of the columns. */
type TracedRows = readonly (readonly ScopeValue[])[];

/** The values of a run's nodes in these columns. */
export function tracedRows(run: Run, fields: TracedFields): TracedRows {
  const rows = run.scope();
  const hidden = fields === "all" ? run.hidden?.() : undefined;
  return hidden === undefined ? rows : rows.map((row, i) => [...row, ...(hidden[i] ?? [])]);
}

/** Traces a run step by step. Throws a Problem if it exceeds LIMITS.trace_rows, LIMITS.trace_events or a limit of the simulation. */
export function* traceLines(
  scenario: Scenario,
  range: StepRange,
  selection: TraceSelection,
): Work<TraceLine[]> {
  const run = scenario.start();
  try {
    return yield* describeSteps(run, range, selection);
  } finally {
    run.release?.();
  }
}

function* describeSteps(
  run: Run,
  { from, until, stride }: StepRange,
  selection: TraceSelection,
): Work<TraceLine[]> {
  const nodes = run.scope().length;
  const { fields = "scope" } = selection;
  const isFull = fields === "all";
  const maxStates = isFull ? LIMITS.full_trace_states : LIMITS.trace_states;
  const maxRows = isFull ? LIMITS.full_trace_rows : LIMITS.trace_rows;
  const unitsPerRow = isFull ? UNITS_PER_FULL_ROW : UNITS_PER_ROW;
  // Each line needs the states after its step and before it. Without a stride, the latter is already known.
  const statesPerLine = stride === 1 ? 1 : 2;
  const reported = Math.ceil((until - from) / stride);
  checkLimit("node states", statesPerLine * reported * nodes, maxStates, from);
  if (!selection.changes) {
    // The number of rows is known before the run.
    const rows = reported * nodes;
    const last = from + Math.floor(maxRows / nodes) * stride;
    checkLimit("rows", rows, maxRows, last);
  }
  yield* advance(run, from);
  const lines: TraceLine[] = [];
  const counter = new YieldCounter();
  let before = tracedRows(run, fields);
  let [rowCount, eventCount] = [0, 0];
  for (let step = from; step < until; step++) {
    const isReported = (step - from) % stride === 0;
    if (isReported && stride > 1) before = reuseUnchangedRows(tracedRows(run, fields), before);
    const events: RunEvent[] = [];
    // A step may have a million events. Keep only enough to exceed the limit.
    const capacity = LIMITS.trace_events + 1 - eventCount;
    run.observe(
      isReported && selection.events
        ? (event) => events.length < capacity && events.push(event)
        : null,
    );
    const sent = run.messages;
    run.step();
    if (
      counter.shouldYieldAfter(
        run.messages - sent + (isReported ? statesPerLine * unitsPerRow * nodes : 1),
      )
    )
      yield;
    if (!isReported) continue;
    const rows = reuseUnchangedRows(tracedRows(run, fields), before);
    const changed = rows.flatMap((row, node) => (row === before[node] ? [] : [node]));
    before = rows;
    if (selection.changes && changed.length === 0) continue;
    rowCount += rows.length;
    eventCount += events.length;
    checkLimit("rows", rowCount, maxRows, step);
    checkLimit("events", eventCount, LIMITS.trace_events, step);
    lines.push({ step, rows, changed, events: selection.events ? events : null });
  }
  return lines;
}

/** Like {@link traceLines}, without pauses. */
export function traceOf(
  scenario: Scenario,
  range: StepRange,
  selection: TraceSelection,
): TraceLine[] {
  return finished(traceLines(scenario, range, selection));
}

/** Reuses the objects of unchanged rows, so that many lines need little memory. */
function reuseUnchangedRows(rows: TracedRows, before: TracedRows): TracedRows {
  return rows.map((row, node) => {
    const known = before[node];
    return known !== undefined && isEqual(row, known) ? known : row;
  });
}

function isEqual(row: readonly ScopeValue[], other: readonly ScopeValue[]): boolean {
  return row.every((value, i) => value === other[i]);
}

function checkLimit(what: string, count: number, limit: number, step: number): void {
  if (count <= limit) return;
  throw new Problem("work-limit-exceeded", [
    {
      parameter: "until",
      detail: `the trace exceeds the limit of ${limit} ${what} at step ${step}; use a smaller range or a larger stride`,
    },
  ]);
}
