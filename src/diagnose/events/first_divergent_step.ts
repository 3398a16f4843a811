import type { Work, YieldCounter } from "../../base/work.ts";
import { workOf } from "../../labs/expected.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { INSTRUMENTED_SLOWDOWN } from "../../labs/mutations/run.ts";
import { tryMutationRun } from "../hypotheses/mutation_runs.ts";
import type { BufferedEvents } from "./buffered_events.ts";
import { eventRecord } from "./event_lines.ts";
import { observeAll, UNITS_PER_EVENT } from "./events_of_run.ts";

/** A program's event log. */
export interface ObservedEvents {
  readonly events: BufferedEvents;
  /** The first step that the event log covers, and the first that is wrong. */
  readonly from: number;
  readonly wrong: number;
  /** The step of the first wrong line. It is after `wrong` if that step only lacks events. */
  readonly printed: number;
}

/**
 * The first step, starting at `from`, in which a run differs from the event log; infinite if it
 * reproduces every line. A mutated run may skip steps, so a logged event that it doesn't print
 * counts at its own step.
 */
export function* findDivergentStep(
  { lab }: Scenario,
  run: Run,
  { events }: ObservedEvents,
  from: number,
  counter: YieldCounter,
): Work<number> {
  let at = events.firstFrom(from);
  let [isSame, isObserved] = [true, false];
  while (run.step_index < run.steps && at < events.count) {
    const [step, spent, compared] = [run.step_index, workOf(run), at];
    if (step >= from && !isObserved) {
      isObserved = true;
      observeAll(run, (event) => {
        if (!isSame || at === events.count) return;
        isSame = events.isAt(at, eventRecord(lab, event));
        if (isSame) at++;
      });
    }
    const didStep = tryMutationRun(() => run.step() ?? true) !== null;
    const isMissing = step >= from && events.stepAt(at) <= step;
    if (
      counter.shouldYieldAfter(
        INSTRUMENTED_SLOWDOWN * (workOf(run) - spent) + UNITS_PER_EVENT * (at - compared),
      )
    )
      yield;
    if (!didStep || !isSame || isMissing) return Math.min(step, events.stepAt(at));
  }
  return at < events.count ? Math.min(run.step_index, events.stepAt(at)) : Number.POSITIVE_INFINITY;
}
