import type { RunContext } from "../../base/run_context.ts";
import { workOf } from "../../labs/expected.ts";
import type { Run, Scenario } from "../../labs/lab.ts";
import { INSTRUMENTED_SLOWDOWN, isRunAborted } from "../../labs/mutations/run.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import { type MutationRunOptions, scaledLimits } from "../hypotheses/mutation_runs.ts";

/** The assumed work of a run that fails within a step, for example in an endless loop. */
const UNITS_PER_FAILURE = 10_000;

interface HypothesisDump {
  readonly dump: Uint8Array | null;
  readonly work: number;
}

/**
 * Simulates the dump that a hypothesis produces. The dump is null if the hypothesis has no effect
 * or the run doesn't finish. `correctRun` must be finished; encoding changes reuse it instead of
 * simulating.
 */
export async function dumpOfHypothesis(
  hypothesis: Hypothesis,
  scenario: Scenario,
  correctRun: Run,
  runContext: RunContext | undefined,
  limits: MutationRunOptions = scaledLimits(workOf(correctRun), 1),
): Promise<HypothesisDump> {
  const { part } = hypothesis;
  if (part.of === "layout") return { dump: correctRun.dump(part.change), work: 0 };
  if (part.of === "encoding") return { dump: correctRun.dump(part.bugVariant), work: 0 };
  return runHypothesis(hypothesis, scenario, runContext, limits);
}

/** Like {@link dumpOfHypothesis}, for a hypothesis that changes the run. */
export async function runHypothesis(
  hypothesis: Pick<Hypothesis, "prepare" | "start">,
  scenario: Scenario,
  runContext: RunContext | undefined,
  limits: MutationRunOptions,
): Promise<HypothesisDump> {
  await hypothesis.prepare?.(scenario, runContext);
  let run: Run | null = null;
  let work = 0;
  const shouldYield = (extra = 0): boolean => {
    const before = work;
    work = run === null ? 0 : workOf(run);
    return (
      runContext?.counter.shouldYieldAfter(INSTRUMENTED_SLOWDOWN * (work - before) + extra) === true
    );
  };
  try {
    run = hypothesis.start(scenario, limits);
    if (run === null) return { dump: null, work };
    const until = scenario.after === null ? run.steps : scenario.after + 1;
    while (run.step_index < until) {
      run.step();
      if (shouldYield()) await runContext?.pause();
    }
    return { dump: run.dump(), work };
  } catch (error) {
    if (!isRunAborted(error)) throw error;
    // Offer to pause here too, because many runs in a row may abort.
    if (shouldYield(UNITS_PER_FAILURE)) await runContext?.pause();
    return { dump: null, work };
  } finally {
    run?.release?.();
  }
}
