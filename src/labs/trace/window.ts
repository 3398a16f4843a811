import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { finished, type Work } from "../../base/work.ts";
import { advance, withRun } from "../expected.ts";
import { LONGEST_DELAY } from "../kernel/message_queue.ts";
import type { Run, Scenario, ScopeValue } from "../lab.ts";
import { isMessage, type LocalEvent, type MessageArrival } from "../parts/events.ts";

/** Everything that a diagram needs about a range of steps. */
export interface TraceWindow {
  readonly from: number;
  readonly until: number;
  /** The nodes' states after each step from `from` - 1 (before the window) to `until` - 1. */
  readonly states: readonly (readonly (readonly ScopeValue[])[])[];
  /** The messages that are sent or arrive in the window. */
  readonly messages: readonly MessageArrival[];
  readonly events: readonly LocalEvent[];
}

/**
 * Collects the steps from <= step < until. Throws a Problem if the diagram or the simulation
 * exceeds a limit.
 */
export function* traceWindow(scenario: Scenario, from: number, until: number): Work<TraceWindow> {
  if (until - from > LIMITS.diagram_steps) {
    throw tooLarge(from, until, `${LIMITS.diagram_steps} ${scenario.lab.step_name}s`);
  }
  return yield* withRun(scenario, (run) => collectWindow(run, from, until));
}

function* collectWindow(run: Run, from: number, until: number): Work<TraceWindow> {
  const messages: MessageArrival[] = [];
  const events: LocalEvent[] = [];
  yield* advance(run, from);
  // Check the limits on every event, because a single step may have a million.
  run.observe((event) => {
    if (isMessage(event)) {
      if (event.sent >= until) return;
      if (messages.push(event) <= LIMITS.diagram_messages) return;
      throw tooLarge(from, until, `${LIMITS.diagram_messages} messages`);
    }
    if (event.tick >= until) return;
    if (events.push(event) <= LIMITS.diagram_events) return;
    throw tooLarge(from, until, `${LIMITS.diagram_events} timers and proposals`);
  });
  const states = [run.scope()];
  const end = Math.min(until + LONGEST_DELAY, run.steps);
  while (run.step_index < end) {
    run.step();
    if (run.step_index <= until) states.push(run.scope());
  }
  return { from, until, states, messages: messages.sort(compareArrivals), events };
}

function compareArrivals(a: MessageArrival, b: MessageArrival): number {
  return a.tick - b.tick || a.from - b.from || a.seq - b.seq;
}

/** Like {@link traceWindow}, but never yields. */
export function windowOf(scenario: Scenario, from: number, until: number): TraceWindow {
  return finished(traceWindow(scenario, from, until));
}

function tooLarge(from: number, until: number, limit: string): Problem {
  return new Problem("work-limit-exceeded", [
    {
      parameter: "until",
      detail: `the window from ${from} until ${until} has more than ${limit}; use a smaller window`,
    },
  ]);
}

/** A diagram's default length in steps, and how many of those precede the marked step. */
const DEFAULT_STEPS = 40;
const STEPS_BEFORE_MARK = 25;

/** Fills in missing window bounds, around the marked step or else at the start of the run. */
export function defaultWindow(
  { steps }: Scenario,
  requested: { readonly from: number | null; readonly until: number | null },
  mark: number | null,
): { from: number; until: number } {
  const before =
    requested.until === null ? (mark ?? 0) - STEPS_BEFORE_MARK : requested.until - DEFAULT_STEPS;
  const from = requested.from ?? Math.max(0, before);
  return { from, until: requested.until ?? Math.min(steps, from + DEFAULT_STEPS) };
}
