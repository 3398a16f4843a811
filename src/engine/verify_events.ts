import { checkEvents, type EventsOptions } from "../diagnose/check/check_events.ts";
import { type Feed, runComparator } from "../diagnose/digests/feed.ts";
import { EventComparator } from "../diagnose/events/event_comparator.ts";
import type { EventRange } from "../diagnose/events/events_of_run.ts";
import type { Scenario } from "../labs/lab.ts";
import { computeVersions } from "../labs/version.ts";
import { type EventsReport, eventsReport } from "../report/runs/events_report.ts";

interface EventsContext extends EventsOptions {
  /** The server URL for the report's commands. */
  readonly origin?: string | null;
  readonly program?: string;
}

/** Checks a program's event log while it arrives, and finds the first wrong event and its cause. */
export async function verifyEvents(
  scenario: Scenario,
  range: EventRange,
  feed: Feed,
  { origin = null, program, ...options }: EventsContext = {},
): Promise<EventsReport> {
  const findings = await checkEvents(scenario, range, feed, { diagnoses: true, ...options });
  return eventsReport(findings, await computeVersions(scenario.lab), origin, program);
}

/**
 * Whether an event log is correct. Faster than {@link verifyEvents} on a wrong log, because it
 * explains nothing.
 */
export async function eventsMatch(
  scenario: Scenario,
  range: EventRange,
  feed: Feed,
  options: Pick<EventsOptions, "maxLines">,
): Promise<boolean> {
  const comparator = new EventComparator(scenario, range, options);
  return (await runComparator(comparator, feed)).difference === null;
}
