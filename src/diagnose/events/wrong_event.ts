import { isArrival } from "./event_cause.ts";
import type { EventDifference } from "./event_comparator.ts";
import type { EventRecord } from "./event_lines.ts";

type Sides = Pick<EventDifference, "kind" | "expected" | "actual">;

/** At least one of these is set if a timer is wrong. */
interface OfTimer {
  readonly timer: object | null;
  readonly deadline?: object | undefined;
}

/**
 * Picks the event to blame: the program's if it is extra, early or a wrong timer; otherwise the
 * expected one.
 */
export function wrongEvent(first: Sides & OfTimer): EventRecord {
  const { kind, expected, actual, timer, deadline } = first;
  const isActualTimer = Boolean(timer ?? deadline) && expected?.["kind"] !== "timer";
  const isActual = kind === "additional" || isActualTimer || isTooEarly(first);
  return (isActual ? actual : (expected ?? actual)) ?? {};
}

/** Whether a node acted before a message that should have arrived first. */
export function isTooEarly({ kind, expected, actual }: Sides): boolean {
  return kind === "reordered" && isArrival(expected ?? {}) && !isArrival(actual ?? {});
}
