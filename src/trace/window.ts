import { Problem } from "../errors.ts";
import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import { finished, type Work } from "../kernel/work.ts";
import type { Lab, Run, Scenario, ScopeValue } from "../labs/lab.ts";
import { isMessage, isTimer, type LocalEvent, type MessageArrival } from "../labs/parts/events.ts";
import { LIMITS } from "../limits.ts";
import { advance } from "../oracle/expected.ts";

/** All data of some steps of a run, for a diagram. */
export interface TraceWindow {
  readonly from: number;
  readonly until: number;
  /** The nodes' states after each step from `from` - 1 (before the window) to `until` - 1. */
  readonly states: readonly (readonly (readonly ScopeValue[])[])[];
  /** The messages that are sent or arrive in the window. */
  readonly messages: readonly MessageArrival[];
  readonly events: readonly LocalEvent[];
  /** The ids of the proposals among the events. */
  readonly proposals: ReadonlyMap<LocalEvent, string>;
  /** By type of message: how many are sent or arrive in the window, including those that are left out. */
  readonly counts: ReadonlyMap<string, number>;
}

/** Selects the messages of a window. */
export interface WantedMessages {
  /** If a type has more messages than this, all of them are left out. */
  mostOf(type: string): number;
  /** Whether to include a message even if its type is left out. */
  isWanted(message: MessageArrival): boolean;
}

const ALL: WantedMessages = { mostOf: () => Number.POSITIVE_INFINITY, isWanted: () => false };

/**
 * Collects the steps from <= step < until of a run. Throws a Problem if they exceed LIMITS.diagram_steps, LIMITS.diagram_messages or a
 * limit of the simulation.
 */
export function* windowing(
  scenario: Scenario,
  from: number,
  until: number,
  selection: WantedMessages = ALL,
): Work<TraceWindow> {
  if (until - from > LIMITS.diagram_steps) {
    throw tooLarge(from, until, `${LIMITS.diagram_steps} ${scenario.lab.step_name}s`);
  }
  const run = scenario.start();
  try {
    return yield* looking(scenario.lab, run, from, until, selection);
  } finally {
    run.release?.();
  }
}

function* looking(
  lab: Lab,
  run: Run,
  from: number,
  until: number,
  { mostOf, isWanted }: WantedMessages,
): Work<TraceWindow> {
  const wanted: MessageArrival[] = [];
  const byType = new Map<string, MessageArrival[]>();
  const counts = new Map<string, number>();
  let kept = 0;
  const take = (message: MessageArrival): void => {
    const { type } = message;
    const count = (counts.get(type) ?? 0) + 1;
    counts.set(type, count);
    const own = byType.get(type) ?? [];
    byType.set(type, own);
    if (isWanted(message)) wanted.push(message);
    else if (count <= mostOf(type)) own.push(message);
    else {
      kept -= own.length;
      own.length = 0;
      return;
    }
    if (++kept > LIMITS.diagram_messages) {
      throw tooLarge(from, until, `${LIMITS.diagram_messages} messages`);
    }
  };
  const events: LocalEvent[] = [];
  const proposals = new Map<LocalEvent, string>();
  yield* advance(run, from);
  // Count during the step, because a single step may have a million events.
  run.observe((event) => {
    if (isMessage(event)) {
      if (event.sent >= until) return;
      return take(event);
    }
    if (event.tick >= until) return;
    if (events.push(event) <= LIMITS.diagram_events) return;
    throw tooLarge(from, until, `${LIMITS.diagram_events} timers and proposals`);
  });
  const states = [run.scope()];
  const end = Math.min(until + LONGEST_DELAY, run.steps);
  while (run.step_index < end) {
    const before = events.length;
    run.step();
    for (const event of events.slice(before)) {
      const proposal = proposalOf(lab, run, event);
      if (proposal !== null) proposals.set(event, proposal);
    }
    if (run.step_index <= until) states.push(run.scope());
  }
  // Sort all types together by arrival.
  const messages = [wanted, ...byType.values()].flat().sort(inOrder);
  return { from, until, states, messages, events, proposals, counts };
}

/** Sorts messages by arrival: by tick, then by sender, then by number. */
function inOrder(a: MessageArrival, b: MessageArrival): number {
  return a.tick - b.tick || a.from - b.from || a.seq - b.seq;
}

/** Like {@link windowing}, without pauses. */
export function windowOf(
  scenario: Scenario,
  from: number,
  until: number,
  selection?: WantedMessages,
): TraceWindow {
  return finished(windowing(scenario, from, until, selection));
}

function tooLarge(from: number, until: number, limit: string): Problem {
  return new Problem("work-limit-exceeded", [
    {
      parameter: "until",
      detail: `the window from ${from} until ${until} has more than ${limit}; expected a smaller one`,
    },
  ]);
}

/** The number of steps in a diagram by default, and how many of them come before the marked one. */
const USUAL_STEPS = 40;
const BEFORE_MARK = 25;

/** The default window of a diagram: around the marked step, or at the beginning of the run. */
export function defaultWindow(
  { steps }: Scenario,
  given: { readonly from: number | null; readonly until: number | null },
  mark: number | null,
): { from: number; until: number } {
  const before = given.until === null ? (mark ?? 0) - BEFORE_MARK : given.until - USUAL_STEPS;
  const from = given.from ?? Math.max(0, before);
  return { from, until: given.until ?? Math.min(steps, from + USUAL_STEPS) };
}

/** The id of the proposal that a node has just made, from the state after the step; null for other events. */
export function proposalOf({ tracking }: Lab, run: Run, event: LocalEvent): string | null {
  if (tracking === undefined || isTimer(event)) return null;
  const [named] = tracking.ofEvent(event);
  const command = tracking.commandIn?.(event) ?? null;
  if (named !== undefined || command === null) return named ?? null;
  for (const entry of run.log?.(event.node, null) ?? []) {
    if (entry.command === command) return entry.id;
  }
  return null;
}
