import { NEVER } from "../../labs/cluster/election_deadline.ts";
import type { Lab, NodeValues, Run, ScopeValue } from "../../labs/lab.ts";
import { isMessage, isTimer, kindOf, type RunEvent } from "../../labs/parts/events.ts";
import { CauseTracker, type EventCause } from "./event_cause.ts";
import { eventRecord, isSending, type LoggedEvent } from "./event_lines.ts";
import { observeAll } from "./events_of_run.ts";

/** Larger clusters' states aren't recorded, because reading them per message is too slow. */
export const MAX_WATCHED_NODES = 16;

/** A node's handling of one message, timer or command, or the periodic work of its tick. */
export interface Reaction {
  readonly step: number;
  /**
   * Null for the start of a step, before any node acts. In a lab without messages, that is the
   * whole step.
   */
  readonly node: number | null;
  /** Null for the periodic work of a tick. */
  readonly trigger: RunEvent | null;
  /** The messages that the node sends, and lab-specific events. */
  readonly events: readonly LoggedEvent[];
  /** All nodes before and after; empty in a cluster of more than {@link MAX_WATCHED_NODES}. */
  readonly before: readonly NodeValues[];
  readonly after: readonly NodeValues[];
}

/** A node's value that differs between two moments or two runs. */
export interface DifferingValue {
  readonly node: number;
  readonly name: string;
  readonly first: ScopeValue;
  readonly second: ScopeValue;
}

/** The current values of all nodes in a run. */
export function readNodeValues(run: Run, { scope }: Lab, withHidden = true): NodeValues[] {
  const names = [...scope.columns, ...(scope.hidden ?? [])].map(({ name }) => name);
  const hidden = (withHidden && run.hidden?.()) || [];
  return run.scope().map((row, node) => {
    const values: Record<string, ScopeValue> = {};
    for (const [i, value] of row.concat(hidden[node] ?? []).entries())
      values[names[i] as string] = value;
    return values;
  });
}

/** Lists the values that differ, ignoring those that only one side has. */
export function differingValues(
  leftNodes: readonly NodeValues[],
  rightNodes: readonly NodeValues[],
): DifferingValue[] {
  return leftNodes.flatMap((values, node) =>
    Object.entries(values).flatMap(([name, first]) => {
      const second = rightNodes[node]?.[name] ?? first;
      return first === second ? [] : [{ node, name, first: format(first), second: format(second) }];
    }),
  );
}

const format = (value: ScopeValue) => (value === NEVER ? "never" : value);

interface ReactionOptions {
  /** Whether to read the hidden columns too, which takes longer. */
  readonly withHidden?: boolean;
  /** Called at the end of each reaction, before the run continues. */
  readonly onEnd?: (reaction: Reaction, index: number) => void;
}

/** Runs one step, and splits it into reactions. */
export function reactionsOfStep(
  run: Run,
  lab: Lab,
  { withHidden = true, onEnd }: ReactionOptions = {},
): Reaction[] {
  const step = run.step_index;
  const hasMessages = lab.scope.message_types.length > 0;
  const isWatched = !hasMessages || run.scope().length <= MAX_WATCHED_NODES;
  const read = () => (isWatched ? readNodeValues(run, lab, withHidden) : []);
  const all: Reaction[] = [];
  let events: LoggedEvent[] = [];
  let open: Pick<Reaction, "node" | "trigger" | "before"> = {
    node: null,
    trigger: null,
    before: read(),
  };
  const begin = (node: number | null, trigger: RunEvent | null) => {
    const ended = { step, ...open, events, after: read() };
    onEnd?.(ended, all.length);
    all.push(ended);
    [open, events] = [{ node, trigger, before: ended.after }, []];
  };
  observeAll(run, (event) => {
    if (isSending(event)) {
      const isOfTick = lab.messages?.find(({ name }) => name === event.type)?.isSentOnTick;
      const isAnswering = open.trigger !== null && !isTimer(open.trigger);
      if (isOfTick && (isAnswering || open.node !== event.from)) begin(event.from, null);
      events.push(event);
    } else if (isMessage(event)) begin(event.to, event);
    else if (isTimer(event)) begin(event.node, event);
    else if (hasMessages && kindOf(lab.events, event).begins) begin(event.node, event);
    else events.push(event);
  });
  run.step();
  begin(null, null);
  run.observe(null);
  run.observeSends?.(null);
  return all;
}

/** The rule that a reaction follows, and the event that triggers it. */
export function causeOfReaction(lab: Lab, { step, trigger, events }: Reaction): EventCause {
  const tracker = new CauseTracker(lab);
  const first = trigger ?? events[0];
  const record = first ? eventRecord(lab, first) : { kind: "sent", tick: step };
  tracker.follow(record);
  return tracker.ruleAt(record);
}
