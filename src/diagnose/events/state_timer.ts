import type { Work } from "../../base/work.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { EventRecord } from "./event_lines.ts";
import type { StateCause } from "./state_cause.ts";
import { examineTimer, type TimerCause } from "./timer_cause.ts";

/** The timer behind a wrong state, for a program that doesn't print events. */
export interface StateTimer {
  readonly event: EventRecord;
  readonly isMissing: boolean;
  readonly cause: TimerCause;
}

interface WrongState {
  readonly step: number;
  readonly node: number;
  /** Whether the program's value is still what it was before the step. */
  readonly isUnchanged: boolean;
}

/**
 * Infers from a wrong state that a timer expired in the wrong tick. Either the correct run's timer
 * changed the state and the program's didn't, or the program changed an idle node exactly when a
 * missing or extra timer reset would predict.
 */
export function* inferWrongTimer(
  scenario: Scenario,
  { step, node, isUnchanged }: WrongState,
  causes: readonly StateCause[],
): Work<StateTimer | null> {
  const expired = causes.find(({ isChanging, cause }) => isChanging && cause.by === "timer");
  if (expired?.cause.event && isUnchanged) {
    const { event } = expired.cause;
    const { cause } = yield* examineTimer(scenario, { event, isMissing: true, next: null });
    return cause && { event, isMissing: true, cause };
  }
  if (causes.length > 0) return null;
  for (const { name } of scenario.lab.timers ?? []) {
    const event = { kind: "timer", tick: step, node, timer: name };
    const { cause } = yield* examineTimer(scenario, { event, isMissing: false, next: null });
    if (cause?.cause) return { event, isMissing: false, cause };
  }
  return null;
}
