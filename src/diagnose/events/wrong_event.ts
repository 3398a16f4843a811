import { isArrival } from "./event_cause.ts";
import type { EventDifference } from "./event_comparator.ts";
import type { EventRecord } from "./event_lines.ts";

type Sides = Pick<EventDifference, "kind" | "expected" | "actual">;

/** The event that must not be there, or that is missing. `timer` says why a timer is wrong, if one is. */
export function wrongEvent(first: Sides & { readonly timer: object | null }): EventRecord {
  const { kind, expected, actual, timer } = first;
  const isOwnTimer = timer !== null && expected?.["kind"] !== "timer";
  const isActual = kind === "additional" || isOwnTimer || isTooEarly(first);
  return (isActual ? actual : (expected ?? actual)) ?? {};
}

/** Whether a node does something before the message arrives that it must wait for. */
export function isTooEarly({ kind, expected, actual }: Sides): boolean {
  return kind === "reordered" && isArrival(expected ?? {}) && !isArrival(actual ?? {});
}
