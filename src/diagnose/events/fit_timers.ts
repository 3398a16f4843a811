import { LIMITS } from "../../base/limits.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { NEVER } from "../../labs/cluster/election_deadline.ts";
import { withRun } from "../../labs/expected.ts";
import type { Run, RunOptions, Scenario } from "../../labs/lab.ts";
import type { DeadlineRule, TimerFit, TimerSample } from "../../labs/parts/timer_constants.ts";
import { findDivergentStep, type ObservedEvents } from "./first_divergent_step.ts";

/**
 * The wrong timer constants that reproduce the longest prefix of an event log, including its first
 * wrong step.
 */
export interface FittedTimers {
  /** One or more fits that match the log equally well. */
  readonly fits: readonly TimerFit[];
  /** The first step that the fits don't reproduce; infinite if they reproduce every line. */
  readonly reach: number;
}

/**
 * Infers a program's timer constants from its event log, and tests them by simulation. Returns null
 * if none fit. The log shows when a timer expires but not when it was set, so a first run replays
 * the logged expiries to measure each timer's duration.
 */
export function* fitTimers(
  scenario: Scenario,
  observedEvents: ObservedEvents,
): Work<FittedTimers | null> {
  const { timer_constants } = scenario.lab;
  // Give up if the log ends before its first wrong step: any constants would fit.
  if (timer_constants === undefined || observedEvents.events.firstFrom(observedEvents.wrong) < 0)
    return null;
  const counter = new YieldCounter();
  const compare = (run: Run): Work<number> =>
    findDivergentStep(scenario, run, observedEvents, observedEvents.from, counter);
  const reachWith = (options: RunOptions): Work<number> => withRun(scenario, compare, options);
  const samples: TimerSample[] = [];
  const followed = yield* reachWith({
    deadlines: loggedDeadlines(scenario, observedEvents, samples),
  });
  if (followed <= observedEvents.wrong) return null;
  const valid = samples.filter(({ start, ticks }) => start + ticks < followed);
  let [fits, best]: [TimerFit[], number] = [[], observedEvents.wrong + 1];
  for (const fit of timer_constants.fit(scenario.values, valid).slice(0, LIMITS.timer_fits)) {
    const reach = yield* reachWith({ misreading: fit.misreading.id });
    if (reach > best) [fits, best] = [[], reach];
    if (reach === best && fit.unknowns === (fits[0] ?? fit).unknowns) fits.push(fit);
  }
  return fits.length === 0 ? null : { fits, reach: best };
}

/** Makes each timer expire when the log says that it does, and adds its duration to `samples`. */
function loggedDeadlines(
  { lab, values }: Scenario,
  { events, from }: ObservedEvents,
  samples: TimerSample[],
): DeadlineRule {
  /**
   * By timer and node: its logged expiries, the index of the next, and the last tick in which the
   * node checked it.
   */
  const cursors: Record<string, { ticks: readonly number[]; next: number; looked: number }[]> = {};
  return (timer, node, start, now) => {
    // Before the log begins, the program is assumed to be correct.
    const form = now < from ? lab.timers?.find(({ name }) => name === timer) : undefined;
    cursors[timer] ??= [];
    cursors[timer][node] ??= { ticks: events.expiries(timer, node), next: 0, looked: -1 };
    const cursor = cursors[timer][node];
    while ((cursor.ticks[cursor.next] ?? Infinity) <= start) cursor.next++;
    const deadline = form?.due?.(values, node, start) ?? cursor.ticks[cursor.next] ?? NEVER;
    // Only sample a timer that was also checked one tick earlier; others may be long overdue.
    if (now === deadline && cursor.looked === now - 1) {
      samples.push({ timer, node, start, ticks: now - start });
    }
    cursor.looked = now;
    return deadline;
  };
}
