import { runInSlices } from "../../base/run_context.ts";
import { advance, withRun } from "../../labs/expected.ts";
import type { Scenario, ScopeValue } from "../../labs/lab.ts";
import type { FoundationDefect } from "../../labs/parts/events.ts";
import { tracedRows } from "../../labs/trace/lines.ts";
import { type Feed, runComparator } from "../digests/feed.ts";
import { withEffects } from "../effects/bug_effects.ts";
import { BufferedEvents } from "../events/buffered_events.ts";
import { diagnoseEvents } from "../events/diagnose_events.ts";
import {
  type ComparatorOptions,
  EventComparator,
  type EventComparison,
  type EventDifference,
} from "../events/event_comparator.ts";
import type { EventRecord } from "../events/event_lines.ts";
import type { EventRange } from "../events/events_of_run.ts";
import { fitTimers } from "../events/fit_timers.ts";
import {
  type Deadline,
  type DeadlineSetting,
  examineTimer,
  type TimerCause,
  type WrongTimer,
  withConstants,
} from "../events/timer_cause.ts";
import type { Diagnosis } from "../findings.ts";

export interface EventsFindings {
  readonly scenario: Scenario;
  /** The steps that the event log must cover. */
  readonly range: EventRange;
  readonly comparison: EventComparison;
  /** The correct state, with all traced columns, before the first wrong step, if any. */
  readonly state: readonly (readonly ScopeValue[])[] | null;
  /** If a timer expires too early: where the correct run last reset it. */
  readonly put_off: DeadlineSetting | null;
  /**
   * Why a timer expires in a wrong tick; null for other differences, or if the event log doesn't
   * show the reason.
   */
  readonly timer: TimerCause | null;
  /** If a timer expires in the wrong tick: its deadline in the correct run. */
  readonly deadline: Deadline | null;
  /**
   * A defect in the random generator or message order, which outranks protocol bugs. Null if there
   * is none, or the log doesn't start at step 0.
   */
  readonly foundation: FoundationDefect | null;
  /**
   * The bugs that reproduce the event log; null if no line is wrong, there are too many lines, or
   * no diagnosis was requested.
   */
  readonly diagnosis: Diagnosis | null;
}

export interface EventsOptions extends Omit<ComparatorOptions, "onEvent"> {
  /** Whether to search for the bug behind a wrong event log, which takes seconds. */
  readonly diagnoses?: boolean;
}

/**
 * Compares an event log with the correct run. `feed` supplies it in chunks of any size. Throws a
 * Problem for an invalid line or an exceeded limit.
 */
export async function checkEvents(
  scenario: Scenario,
  range: EventRange,
  feed: Feed,
  options: EventsOptions = {},
): Promise<EventsFindings> {
  const events = new BufferedEvents();
  try {
    return await checkAndBuffer(events, scenario, range, feed, options);
  } finally {
    events.release();
  }
}

async function checkAndBuffer(
  events: BufferedEvents,
  scenario: Scenario,
  range: EventRange,
  feed: Feed,
  options: EventsOptions,
): Promise<EventsFindings> {
  const watch =
    range.from === 0 ? scenario.lab.event_rules.foundation?.(scenario.values) : undefined;
  const onEvent = (event: EventRecord): void => {
    watch?.take(event);
    if (options.diagnoses || scenario.lab.timer_constants) events.add(event);
  };
  const comparator = new EventComparator(scenario, range, { ...options, onEvent });
  const comparison = await runComparator(comparator, feed);
  const { difference } = comparison;
  const state =
    difference === null
      ? null
      : await runInSlices(stateBefore(scenario, difference.tick), options.runContext);
  const foundation = difference === null ? null : (watch?.defect() ?? null);
  const isWhole = events.count === comparison.lines;
  const isMismatch = comparison.verdict === "mismatch";
  const observedEvents = difference && {
    events,
    from: range.from,
    wrong: difference.tick,
    printed: Number(difference.actual?.["tick"] ?? difference.tick),
  };
  const wrong = difference && wrongTimer(difference);
  const examined = wrong && (await runInSlices(examineTimer(scenario, wrong), options.runContext));
  const { cause = null, deadline = null, setting = null } = examined ?? {};
  const mayFit =
    observedEvents && wrong && comparison.verdict !== "truncated" && foundation === null;
  const fitted = mayFit
    ? await runInSlices(fitTimers(scenario, observedEvents), options.runContext)
    : null;
  const timer = fitted === null ? cause : withConstants(cause, fitted, isWhole);
  const isEarly = difference?.kind === "additional" && timer?.constants === undefined;
  const put_off = isEarly ? setting : null;
  const shouldDiagnose =
    observedEvents && options.diagnoses && isWhole && (isMismatch || fitted !== null);
  const eventDiagnosis = shouldDiagnose
    ? await diagnoseEvents(scenario, observedEvents, fitted, options.runContext)
    : null;
  const diagnosis =
    eventDiagnosis &&
    (await withEffects(eventDiagnosis, scenario, { runContext: options.runContext }));
  return { scenario, range, comparison, state, put_off, timer, deadline, foundation, diagnosis };
}

function timerOf(event: EventRecord | null): EventRecord | null {
  return event?.["kind"] === "timer" ? event : null;
}

function wrongTimer(difference: EventDifference): WrongTimer | null {
  const { kind, expected, actual, cause, late_timer } = difference;
  const isMissing = kind !== "additional" && timerOf(expected) !== null;
  const event = isMissing ? expected : timerOf(actual);
  if (event === null || kind === "reordered") return null;
  // Don't blame a logged timer that merely follows a missing event.
  const isInstead = kind === "additional" || (kind === "different" && cause.by === "tick");
  if (!isMissing && !isInstead) return null;
  return { event, isMissing, next: late_timer };
}

/** The state before a step; for a step after the end, the final state. */
export function stateBefore(scenario: Scenario, step: number) {
  return withRun(scenario, function* (run) {
    yield* advance(run, Math.min(step, run.steps));
    return tracedRows(run, "all");
  });
}
