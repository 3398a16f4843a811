import { LIMITS } from "../base/limits.ts";
import { workOf } from "../labs/expected.ts";
import type { Run, Scenario } from "../labs/lab.ts";
import { isEnded } from "../labs/mutations/run.ts";
import { isWriting, limitedBy } from "./changed_runs.ts";
import { classesAmong, findingsOfClasses, sharedOf } from "./classes.ts";
import { eventRecord } from "./events/event_lines.ts";
import { observeAll } from "./events/events_of_run.ts";
import type { Diagnosis } from "./findings.ts";
import { type Hypothesis, hypothesesOf } from "./hypotheses.ts";
import { workOfRight } from "./reproduction.ts";

/** The events of a whole run, as a program has listed them. */
export interface SeenEvents {
  /** The line of each event in the contract's form, without its LF, and its step. */
  readonly lines: readonly (readonly [line: string, step: number])[];
  /** The step of the first wrong line. */
  readonly wrong: number;
}

/**
 * Finds known bugs and single changes that give every line of a wrong listing of events. If none does, finds those that give the most
 * steps of it, the first wrong one included.
 */
export async function diagnoseEvents(scenario: Scenario, seen: SeenEvents): Promise<Diagnosis> {
  const { bugs, changes } = await hypothesesOf(scenario.lab);
  const options = limitedBy(await workOfRight(scenario, undefined), 1);
  const tried = { bugs: new Set<unknown>(), changes: 0 };
  let work = LIMITS.changed_work;
  /** A hypothesis gives the listing up to, but not including, the returned step. */
  const reachOf = (hypothesis: Hypothesis): number => {
    const comparedFrom = (from: number): number => {
      const run = unlessEnded(() => hypothesis.start(scenario, options));
      if (run === null) return seen.wrong;
      const until = firstOtherStep(scenario, run, seen, from);
      work -= workOf(run);
      run.release?.();
      return until;
    };
    // Nearly all runs fail in the wrong step, and observing the steps before it would take the most time.
    return comparedFrom(seen.wrong) > seen.wrong ? comparedFrom(0) : seen.wrong;
  };
  let [found, best]: [Hypothesis[], number] = [[], seen.wrong + 1];
  for (const hypothesis of [...bugs, ...changes]) {
    if (work < 0) break;
    if (isWriting(hypothesis.part) || hypothesis.isOfMemory) continue;
    // Changes with the same states in all suites may still send other messages.
    const { each, only } = hypothesis.members ?? { each: [hypothesis], only: () => hypothesis };
    const reaches = each.map(reachOf);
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
    left_out: work < 0 ? [{ what: "more-hypotheses", why: "work-spent" }] : [],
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
function firstOtherStep({ lab }: Scenario, run: Run, { lines }: SeenEvents, from: number): number {
  let at = lines.findIndex(([, step]) => step >= from);
  let isSame = true;
  while (run.step_index < run.steps && at < lines.length) {
    const step = run.step_index;
    if (step === from) {
      observeAll(run, (event) => {
        isSame &&=
          at === lines.length || JSON.stringify(eventRecord(lab, event)) === lines[at++]?.[0];
      });
    }
    const isMade = unlessEnded(() => run.step() ?? true) !== null;
    const isMissing = step >= from && (lines[at]?.[1] ?? Number.POSITIVE_INFINITY) <= step;
    if (!isMade || !isSame || isMissing) return step;
  }
  return at < lines.length ? run.step_index : Number.POSITIVE_INFINITY;
}
