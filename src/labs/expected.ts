import { Problem } from "../base/errors.ts";
import { sha256Hex } from "../base/sha256.ts";
import { finished, SLICE_UNITS, type Work } from "../base/work.ts";
import type { Run, RunOptions, Scenario } from "./lab.ts";

/** Whether the course published a hash, or Assay computed it from the specification. */
export type Provenance = "published" | "computed";

/** The dump that a correct program writes for a scenario. */
export interface Expected {
  readonly scenario: Scenario;
  readonly dump: Uint8Array;
  readonly sha256: string;
  readonly provenance: Provenance;
}

const NOT_LISTED = { listed: null, published: null };

/** The work a run has done so far, measured as messages plus steps. */
export function workOf({ messages, step_index }: Pick<Run, "messages" | "step_index">): number {
  return messages + step_index;
}

/** Simulates up to step `until`, exclusive. Throws a WorkLimitError if the run exceeds a limit. */
export function* advance(run: Run, until: number): Work<void> {
  let nextYieldAt = workOf(run) + SLICE_UNITS;
  while (run.step_index < until) {
    run.step();
    const spent = workOf(run);
    if (spent < nextYieldAt) continue;
    nextYieldAt = spent + SLICE_UNITS;
    yield;
  }
}

/**
 * Runs a scenario to completion, or through step `scenario.after` if that is set. Throws a
 * WorkLimitError if the run exceeds a limit.
 */
export function* runScenario(scenario: Scenario, options?: RunOptions): Work<Run> {
  const run = scenario.start(options);
  let isFinished = false;
  try {
    yield* advance(run, countSteps(scenario, run));
    isFinished = true;
    return run;
  } finally {
    // After an error or cancellation the caller never receives the run, so release it here.
    if (!isFinished) run.release?.();
  }
}

/** Starts a run for `use`, and releases it when that work ends, fails or is cancelled. */
export function* withRun<T>(
  scenario: Scenario,
  use: (run: Run) => Work<T>,
  options?: RunOptions,
): Work<T> {
  const run = scenario.start(options);
  try {
    return yield* use(run);
  } finally {
    run.release?.();
  }
}

/** Counts the steps to simulate: the whole run, or up to and including step `after`. */
function countSteps({ after }: Scenario, { steps }: Run): number {
  return after === null ? steps : after + 1;
}

/** Like {@link runScenario}, but never yields. */
export function runScenarioSync(scenario: Scenario, options?: RunOptions): Run {
  return finished(runScenario(scenario, options));
}

/** Computes a scenario's expected dump. Throws a WorkLimitError if the run exceeds a limit. */
export function simulateInSlices(scenario: Scenario): Work<Uint8Array> {
  return withRun(scenario, function* (run) {
    yield* advance(run, countSteps(scenario, run));
    yield;
    return run.lastDump === undefined ? run.dump() : yield* run.lastDump();
  });
}

/** Like {@link simulateInSlices}, but never yields. */
export function simulate(scenario: Scenario): Uint8Array {
  return finished(simulateInSlices(scenario));
}

/**
 * Hashes a simulated dump. If one of the lab's suites has a hash for the scenario, the two must
 * agree; a mismatch is reported as a bug in Assay.
 */
export async function toExpected(scenario: Scenario, dump: Uint8Array): Promise<Expected> {
  return toExpectedWithHash(scenario, dump, await sha256Hex(dump));
}

/** Like {@link toExpected}, for a dump whose hash is known. */
export function toExpectedWithHash(scenario: Scenario, dump: Uint8Array, sha256: string): Expected {
  const { lab } = scenario;
  // The suites only have hashes of final dumps.
  const { listed, published } = scenario.after === null ? scenario : NOT_LISTED;
  if (listed !== null && listed.sha256 !== sha256) {
    const source = published === null ? "the stored" : "the published";
    throw new Problem("oracle-inconsistent", [
      {
        detail: `the computed hash of ${lab.id}/${listed.id} is ${sha256}; expected ${source} ${listed.sha256}`,
      },
    ]);
  }
  return { scenario, dump, sha256, provenance: published === null ? "computed" : "published" };
}
