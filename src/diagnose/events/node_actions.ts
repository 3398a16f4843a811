import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { advance, withRun } from "../../labs/expected.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { CauseTracker, type EventCause } from "./event_cause.ts";
import { type EventRecord, eventRecord } from "./event_lines.ts";
import { observeAll } from "./events_of_run.ts";

/** A node's value to track, up to and including `step`. */
export interface WatchedValue {
  readonly node: number;
  /** The name of a traced column, hidden or not. Any other name watches all visible columns. */
  readonly column: string;
  readonly step: number;
}

/** Something that a node does in the correct run, and the rule behind it. */
export interface Action {
  readonly tick: number;
  readonly cause: EventCause;
  /** The watched value after the action; null if it is unchanged. */
  value: string | null;
}

/** Reading a node's hidden state takes as long as handling this many messages. */
const UNITS_PER_NODE = 40;
/** Beyond this many actions, the older half is dropped. Their timers have long expired. */
const MAX_ACTIONS = 20_000;

/**
 * Collects a node's actions from step `from` on, or none if the run is too large. The first entry
 * is a placeholder with the initial value. `onSent` receives each message that the node sends, and
 * the actions so far.
 */
export function collectActions(
  scenario: Scenario,
  watched: WatchedValue,
  from = 0,
  onSent?: (message: EventRecord, actions: readonly Action[]) => void,
): Work<Action[]> {
  const { lab } = scenario;
  const { node, step } = watched;
  return withRun(scenario, function* (run) {
    const nodes = run.scope().length;
    if ((step + 1 - from) * nodes > LIMITS.full_trace_states) return [];
    yield* advance(run, from);
    const valueNow = readerOf(scenario, run, watched);
    const tracker = new CauseTracker(lab);
    const actions: Action[] = [];
    const begin = (tick: number, value: string | null = null): Action => {
      const cause = tracker.causeOf({ kind: "sent", tick, from: node });
      if (actions.length >= MAX_ACTIONS) actions.splice(0, MAX_ACTIONS / 2);
      actions.push({ tick, cause, value });
      return actions.at(-1) as Action;
    };
    let known = begin(from, valueNow()).value;
    let current: Action | null = null;
    const close = (tick: number): void => {
      const value = valueNow();
      if (value !== known) (current ?? begin(tick)).value = value;
      known = value;
      current = null;
    };
    observeAll(run, (event) => {
      const record = eventRecord(lab, event);
      const isActing = (record["to"] ?? record["node"]) === node && tracker.isAction(record);
      if (isActing) close(run.step_index);
      tracker.follow(record);
      if (isActing) current = begin(run.step_index);
      if (record["kind"] === "sent" && record["from"] === node) onSent?.(record, actions);
    });
    const counter = new YieldCounter();
    while (run.step_index < Math.min(step + 1, run.steps)) {
      const [sent, tick] = [run.messages, run.step_index];
      run.step();
      close(tick);
      if (counter.shouldYieldAfter(run.messages - sent + UNITS_PER_NODE * nodes)) yield;
    }
    return actions;
  });
}

/** A node's actions between two consecutive messages of the same type to the same peer. */
export interface SendInterval {
  /** The tick of the earlier message; null if there is none. */
  readonly since: number | null;
  readonly actions: readonly Action[];
}

/** The interval that ends with a message of the correct run; null if the run is too large. */
export function* intervalBefore(
  scenario: Scenario,
  message: EventRecord,
  column: string,
): Work<SendInterval | null> {
  const watched = { node: Number(message["from"]), column, step: Number(message["tick"]) };
  let interval: SendInterval | null = null;
  let [since, last]: [number | null, Action | undefined] = [null, undefined];
  yield* collectActions(scenario, watched, 0, (sent, actions) => {
    if (sent["to"] !== message["to"] || sent["type"] !== message["type"]) return;
    if (sent["seq"] === message["seq"]) {
      interval = { since, actions: actions.slice(actions.lastIndexOf(last as Action) + 1) };
    }
    [since, last] = [Number(sent["tick"]), actions.at(-1)];
  });
  return interval;
}

function readerOf({ lab }: Scenario, run: Run, { node, column }: WatchedValue): () => string {
  const [shown, hidden] = [lab.scope.columns, lab.scope.hidden ?? []].map((columns) =>
    columns.findIndex(({ name }) => name === column),
  ) as [number, number];
  if (shown >= 0) return () => String(run.scope()[node]?.[shown]);
  return () => String(hidden >= 0 ? run.hidden?.()[node]?.[hidden] : run.scope()[node]);
}

export function isChanging({ value }: Action): boolean {
  return value !== null;
}

/** Drops the actions before the last one that changes the watched value. */
export function sinceLastChange(actions: readonly Action[]): readonly Action[] {
  return actions.slice(Math.max(0, actions.findLastIndex(isChanging)));
}
