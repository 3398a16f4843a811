import { LIMITS } from "../../base/limits.ts";
import {
  hasSmallBudget,
  type RunContext,
  runInSlices,
  workBudgetOf,
} from "../../base/run_context.ts";
import { type Work, YieldCounter } from "../../base/work.ts";
import { workOf } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Diagnosis } from "../findings.ts";
import {
  countCauses,
  findingsOfClasses,
  groupHypotheses,
} from "../hypotheses/equivalence_classes.ts";
import { type Hypothesis, hypothesesOf, timerHypotheses } from "../hypotheses/hypotheses.ts";
import {
  HIGH_BUDGET_FACTOR,
  isEncodingChange,
  scaledLimits,
  tryMutationRun,
} from "../hypotheses/mutation_runs.ts";
import { UNITS_PER_RUN, workOfCorrectRun } from "../program/reproduction.ts";
import { findDivergentStep, type ObservedEvents } from "./first_divergent_step.ts";
import type { FittedTimers } from "./fit_timers.ts";

/**
 * Finds known bugs and mutations that reproduce a wrong event log. If none reproduces every line,
 * returns those that match the furthest beyond the first wrong line. The fitted `timers` are
 * already simulated, and are ranked with the other causes.
 */
export async function diagnoseEvents(
  scenario: Scenario,
  observedEvents: ObservedEvents,
  timers: FittedTimers | null,
  runContext?: RunContext,
): Promise<Diagnosis> {
  await runContext?.queue?.();
  const { bugs, changes } = await hypothesesOf(scenario.lab);
  const correctWork = await workOfCorrectRun(scenario, runContext);
  const lowLimits = scaledLimits(correctWork, 1);
  // Runs that reproduce the first wrong step get a message limit that covers the whole log, because
  // hitting the limit looks like a mismatch.
  const highLimits = scaledLimits(correctWork + observedEvents.events.count, HIGH_BUDGET_FACTOR);
  const tried = { bugs: new Set<unknown>(), changes: 0 };
  const share = workBudgetOf(runContext) / LIMITS.diagnosis_work;
  let work = share * (runContext?.budgetFactor ?? 1) * LIMITS.changed_work;
  const whySpent = hasSmallBudget(runContext) ? "small-budget" : "work-spent";
  const counter = runContext?.counter ?? new YieldCounter();
  function* compareFrom(hypothesis: Hypothesis, from: number, options = lowLimits): Work<number> {
    // Yield between runs: there are thousands, and most are too short to reach a yield point.
    if (counter.shouldYieldAfter(UNITS_PER_RUN)) yield;
    const run = tryMutationRun(() => hypothesis.start(scenario, options));
    if (run === null) return observedEvents.wrong;
    try {
      return yield* findDivergentStep(scenario, run, observedEvents, from, counter);
    } finally {
      work -= workOf(run);
      run.release?.();
    }
  }
  /** For each hypothesis, the first step in which its run differs from the event log. */
  function* findDivergentSteps(hypotheses: readonly Hypothesis[]): Work<number[]> {
    const divergentSteps: number[] = [];
    for (const hypothesis of hypotheses) {
      // Check the wrong step alone first: nearly all runs fail there, and observing is slow.
      const isBeyond =
        (yield* compareFrom(hypothesis, observedEvents.wrong)) > observedEvents.wrong;
      divergentSteps.push(
        isBeyond
          ? yield* compareFrom(hypothesis, observedEvents.from, highLimits)
          : observedEvents.wrong,
      );
    }
    return divergentSteps;
  }
  let [bestHypotheses, best]: [Hypothesis[], number] = [[], observedEvents.printed + 1];
  for (const hypothesis of [...bugs, ...changes]) {
    if (work < 0) break;
    if (isEncodingChange(hypothesis.part) || hypothesis.isMemoryOnly) continue;
    // Run a class's mutations separately: their states match, but their messages may differ.
    const { each, only } = hypothesis.members ?? { each: [hypothesis], only: () => hypothesis };
    for (const member of each) await member.prepare?.(scenario, runContext);
    const divergentSteps = await runInSlices(findDivergentSteps(each), runContext);
    const max = Math.max(...divergentSteps);
    if (max > best) [bestHypotheses, best] = [[], max];
    if (max === best) bestHypotheses.push(only(each.filter((_, i) => divergentSteps[i] === max)));
    tried.changes += hypothesis.changes;
    if (hypothesis.changes === 0) tried.bugs.add(hypothesis.bugs[0]);
  }
  if (timers !== null && timers.reach >= best) {
    if (timers.reach > best) [bestHypotheses, best] = [[], timers.reach];
    const ids = timers.fits.map(({ misreading }) => misreading.id);
    const fitted = await timerHypotheses(scenario.lab, ids);
    tried.changes += fitted.length;
    // Add the fitted constants only if no known bug matches as well, since that is stronger
    // evidence.
    if (bestHypotheses.every(({ changes }) => changes > 0)) {
      bestHypotheses = timers.fits[0]?.isConfirmed
        ? [...fitted, ...bestHypotheses]
        : [...bestHypotheses, ...fitted];
    }
  }
  const classes = groupHypotheses(bestHypotheses);
  const until = Number.isFinite(best) ? best : null;
  const certainty = until === null ? "reproduces" : "consistent";
  const support = { kind: "listing", until } as const;
  const observedIds = new Set(scenario.listed ? [scenario.listed.id] : []);
  return {
    findings: await findingsOfClasses(scenario.lab, classes, certainty, support, observedIds),
    shared: countCauses(until === null ? classes : []),
    told_apart_by: [],
    foretold: null,
    next: null,
    tried: { bugs: tried.bugs.size, changes: tried.changes, pairs: 0, scenarios: 0, steps: 0 },
    left_out: work < 0 ? [{ what: "more-hypotheses", why: whySpent }] : [],
  };
}
