import { isArrival } from "./event_cause.ts";
import type { EventDifference } from "./event_comparator.ts";
import type { EventRecord } from "./event_lines.ts";

type Sides = Pick<EventDifference, "kind" | "expected" | "actual">;

/** Either is given if a timer is wrong. */
interface OfTimer {
  readonly timer: object | null;
  readonly deadline?: object | undefined;
}

/** The event that must not be there, or that is missing. */
export function wrongEvent(first: Sides & OfTimer): EventRecord {
  const { kind, expected, actual, timer, deadline } = first;
  const isActualTimer = Boolean(timer ?? deadline) && expected?.["kind"] !== "timer";
  const isActual = kind === "additional" || isActualTimer || isTooEarly(first);
  return (isActual ? actual : (expected ?? actual)) ?? {};
}

/** Whether a node does something before the message arrives that it must wait for. */
export function isTooEarly({ kind, expected, actual }: Sides): boolean {
  return kind === "reordered" && isArrival(expected ?? {}) && !isArrival(actual ?? {});
}
