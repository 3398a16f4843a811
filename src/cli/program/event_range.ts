import type { EventRange } from "../../diagnose/events/events_of_run.ts";
import type { Scenario } from "../../labs/lab.ts";
import { u32 } from "../../labs/parts/parameter_types.ts";
import { readValue } from "../arguments/options.ts";
import { UsageError } from "../arguments/usage.ts";

type GivenBounds = Readonly<Record<keyof EventRange, number | null>>;

/**
 * Parses `--events-from` and `--events-until`, or `--from` and `--until`. `complete` fills in
 * missing bounds, by default with the run's own. Throws a UsageError for an invalid range.
 */
export function eventRangeOf(
  { steps }: Scenario,
  from: string | undefined,
  until: string | undefined,
  prefix = "--events-",
  complete = (bounds: GivenBounds) => ({ from: bounds.from ?? 0, until: bounds.until ?? steps }),
): EventRange {
  const bound = (name: string, text: string | undefined): number | null =>
    text === undefined ? null : readValue(prefix + name, text, u32(0, steps));
  const range = complete({ from: bound("from", from), until: bound("until", until) });
  if (range.from <= range.until) return range;
  throw new UsageError(
    `${prefix}from is ${range.from}; expected at most ${prefix}until, which is ${range.until}`,
  );
}

/** The flags that make a program print the events of a range; just --events for the whole run. */
export function eventFlags({ steps }: Scenario, { from, until }: EventRange): string {
  const bounds = [
    ...(from === 0 ? [] : [`--events-from ${from}`]),
    ...(until === steps ? [] : [`--events-until ${until}`]),
  ];
  return ["--events", ...bounds].join(" ");
}
