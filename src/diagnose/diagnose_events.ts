import { LIMITS } from "../base/limits.ts";
import { type Pace, paced } from "../base/pace.ts";
import { Pieces, type Work } from "../base/work.ts";
import { workOf } from "../labs/expected.ts";
import type { Run, Scenario } from "../labs/lab.ts";
import { DEARER, isEnded } from "../labs/mutations/run.ts";
import { isWriting, limitedBy } from "./changed_runs.ts";
import { classesAmong, findingsOfClasses, sharedOf } from "./classes.ts";
import { eventRecord } from "./events/event_lines.ts";
import { observeAll, UNITS_OF_AN_EVENT } from "./events/events_of_run.ts";
import type { KeptEvents } from "./events/kept_events.ts";
import type { Diagnosis } from "./findings.ts";
import { type Hypothesis, hypothesesOf } from "./hypotheses.ts";
import { UNITS_OF_A_RUN, workOfRight } from "./reproduction.ts";

/** The events that a program has listed. */
export interface SeenEvents {
  readonly events: KeptEvents;
  /** The first step that the listing covers, and the step of its first wrong line. */
  readonly from: number;
  readonly wrong: number;
}

/**
 * Finds known bugs and single changes that give every line of a wrong listing of events. If none does, finds those that give the most
 * steps of it, the first wrong one included.
 */
export async function diagnoseEvents(
  scenario: Scenario,
  seen: SeenEvents,
  pace?: Pace,
): Promise<Diagnosis> {
  await pace?.queue?.();
  const { bugs, changes } = await hypothesesOf(scenario.lab);
  const options = limitedBy(await workOfRight(scenario, pace), 1);
  const tried = { bugs: new Set<unknown>(), changes: 0 };
  const share = Math.min(1, (pace?.diagnosis_work ?? Infinity) / LIMITS.diagnosis_work);
  let work = share * (pace?.patience ?? 1) * LIMITS.changed_work;
  const pieces = pace?.pieces ?? new Pieces();
  function* comparedFrom(hypothesis: Hypothesis, from: number): Work<number> {
    // There are thousands of runs, and most are too short to yield by themselves.
    if (pieces.isFull(UNITS_OF_A_RUN)) yield;
    const run = unlessEnded(() => hypothesis.start(scenario, options));
    if (run === null) return seen.wrong;
    try {
      return yield* firstOtherStep(scenario, run, seen, from, pieces);
    } finally {
      work -= workOf(run);
      run.release?.();
    }
  }
  /** Each hypothesis gives the listing up to, but not including, its returned step. */
  function* reachesOf(hypotheses: readonly Hypothesis[]): Work<number[]> {
    const reaches: number[] = [];
    for (const one of hypotheses) {
      // Nearly all runs fail in the wrong step, and observing the steps before it would take the most time.
      const isBeyond = (yield* comparedFrom(one, seen.wrong)) > seen.wrong;
      reaches.push(isBeyond ? yield* comparedFrom(one, seen.from) : seen.wrong);
    }
    return reaches;
  }
  let [found, best]: [Hypothesis[], number] = [[], seen.wrong + 1];
  for (const hypothesis of [...bugs, ...changes]) {
    if (work < 0) break;
    if (isWriting(hypothesis.part) || hypothesis.isOfMemory) continue;
    // Changes with the same states in all suites may still send other messages.
    const { each, only } = hypothesis.members ?? { each: [hypothesis], only: () => hypothesis };
    for (const one of each) await one.prepare?.(scenario, pace);
    const reaches = await paced(reachesOf(each), pace);
    const most = Math.max(...reaches);
    if (most > best) [found, best] = [[], most];
    if (most === best) found.push(only(each.filter((_, i) => reaches[i] === most)));
    tried.changes += hypothesis.changes;
    if (hypothesis.changes === 0) tried.bugs.add(hypothesis.bugs[0]);
  }
  const classes = classesAmong(found);
  const until = Number.isFinite(best) ? best : null;
  const certainty = until === null ? "reproduces" : "consistent";
  return {
    findings: await findingsOfClasses(scenario.lab, classes, certainty, { kind: "listing", until }),
    shared: sharedOf(until === null ? classes : []),
    told_apart_by: [],
    foretold: null,
    next: null,
    tried: { bugs: tried.bugs.size, changes: tried.changes, pairs: 0, scenarios: 0, steps: 0 },
    left_out:
      work < 0 ? [{ what: "more-hypotheses", why: share < 1 ? "small-budget" : "work-spent" }] : [],
  };
}

/** Does some work on a changed run; returns null if the run fails or never ends. */
function unlessEnded<T>(work: () => T): T | null {
  try {
    return work();
  } catch (error) {
    if (isEnded(error)) return null;
    throw error;
  }
}

/** The first step from `from` on in which a run has other events than the listing; infinite if it gives all of its lines. */
function* firstOtherStep(
  { lab }: Scenario,
  run: Run,
  { events }: SeenEvents,
  from: number,
  pieces: Pieces,
): Work<number> {
  let at = events.firstFrom(from);
  let isSame = true;
  while (run.step_index < run.steps && at < events.count) {
    const [step, spent, compared] = [run.step_index, workOf(run), at];
    if (step === from) {
      observeAll(run, (event) => {
        isSame &&= at === events.count || events.isAt(at++, eventRecord(lab, event));
      });
    }
    const isMade = unlessEnded(() => run.step() ?? true) !== null;
    const isMissing = step >= from && events.stepAt(at) <= step;
    if (pieces.isFull(DEARER * (workOf(run) - spent) + UNITS_OF_AN_EVENT * (at - compared))) yield;
    if (!isMade || !isSame || isMissing) return step;
  }
  return at < events.count ? run.step_index : Number.POSITIVE_INFINITY;
}
