import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { finished, type Work, YieldCounter } from "../../base/work.ts";
import type { StepRange } from "../digests/digests.ts";
import { advance, withRun } from "../expected.ts";
import type { Run, Scenario, Scope, ScopeValue } from "../lab.ts";
import type { RunEvent } from "../parts/events.ts";

/** Examining one node's state costs as much as simulating this many messages. */
const UNITS_PER_ROW = 4;
/** The cost of a row with hidden columns, some of which list all nodes. */
const UNITS_PER_FULL_ROW = 80;

/** The cluster after a step. */
export interface TraceLine {
  readonly step: number;
  /** One row per node: the trace columns, then the hidden ones if requested. */
  readonly rows: readonly (readonly ScopeValue[])[];
  /** The nodes that have changed since the previous step. */
  readonly changed: readonly number[];
  /** The step's events; null if they weren't requested. */
  readonly events: readonly RunEvent[] | null;
}

export interface TraceSelection {
  /** Whether to leave out steps that change nothing. */
  readonly changes: boolean;
  readonly events: boolean;
  /** `all` adds the hidden columns. Default: `scope`. */
  readonly fields?: TracedFields;
}

export type TracedFields = "scope" | "all";

export function tracedColumns({ columns, hidden = [] }: Scope, fields: TracedFields) {
  return fields === "all" ? [...columns, ...hidden] : columns;
}

/** One row per node, in column order. */
export type TracedRows = readonly (readonly ScopeValue[])[];

export function tracedRows(run: Run, fields: TracedFields): TracedRows {
  const rows = run.scope();
  const hidden = fields === "all" ? run.hidden?.() : undefined;
  return hidden === undefined ? rows : rows.map((row, i) => [...row, ...(hidden[i] ?? [])]);
}

/** Traces a run step by step. Throws a Problem if the trace or the simulation exceeds a limit. */
export function traceLines(
  scenario: Scenario,
  range: StepRange,
  selection: TraceSelection,
): Work<TraceLine[]> {
  return withRun(scenario, (run) => describeSteps(run, range, selection));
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
  // Each line needs the states before and after its step. With stride 1, consecutive lines share
  // one.
  const statesPerLine = stride === 1 ? 1 : 2;
  const reported = Math.ceil((until - from) / stride);
  checkLimit("node states", statesPerLine * reported * nodes, maxStates, from);
  if (!selection.changes) {
    // Fail early: if unchanged steps are included, the row count is known in advance.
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
    // A step may have a million events, so keep only enough to detect that the limit is exceeded.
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
    const changed = findChangedNodes(before, rows);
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

/** Like {@link traceLines}, but never yields. */
export function traceOf(
  scenario: Scenario,
  range: StepRange,
  selection: TraceSelection,
): TraceLine[] {
  return finished(traceLines(scenario, range, selection));
}

export function findChangedNodes(before: TracedRows, after: TracedRows): number[] {
  return after.flatMap((row, node) => (isEqual(row, before[node] ?? []) ? [] : [node]));
}

/** Shares unchanged rows with the previous line, to save memory. */
function reuseUnchangedRows(rows: TracedRows, before: TracedRows): TracedRows {
  return rows.map((row, node) => {
    const known = before[node];
    return known !== undefined && isEqual(row, known) ? known : row;
  });
}

function isEqual(row: readonly ScopeValue[], other: readonly ScopeValue[]): boolean {
  return row === other || row.every((value, i) => value === other[i]);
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
