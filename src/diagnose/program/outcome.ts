import { mixHash } from "../../base/bytes.ts";
import { WorkLimitError } from "../../base/errors.ts";
import { unitsOfDump, type Work, YieldCounter } from "../../base/work.ts";
import type { Run } from "../../labs/lab.ts";
import { INSTRUMENTED_SLOWDOWN, MutantAborted } from "../../labs/mutations/run.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";

/**
 * The changes that a program is suspected to have: one, or several that only work together. Empty
 * for a correct program.
 */
export type Candidate = readonly Hypothesis[];

/** Builds a key for a candidate that is independent of the order of its changes. */
export function candidateKey(candidate: Candidate): string {
  return candidate
    .map(({ id }) => id)
    .toSorted()
    .join(" ");
}

interface StateSampling {
  /** The number of steps between hashed states. */
  readonly every: number;
  /** The limit on the total size of all states, as extrapolated from the sampled ones. */
  readonly max_bytes?: number;
}

/**
 * Hashes a sample of a run's states and its final dump. Returns -1 if the run crashes, and null if
 * it exceeds a limit or never ends.
 */
export function* hashRun(
  start: () => Run,
  { every, max_bytes = Number.POSITIVE_INFINITY }: StateSampling,
): Work<number | null> {
  const counter = new YieldCounter();
  let run: Run | null = null;
  let hash = 0;
  try {
    run = start();
    let before: Uint8Array | null = null;
    while (run.step_index < run.steps) {
      const sent = run.messages;
      run.step();
      if (counter.shouldYieldAfter(INSTRUMENTED_SLOWDOWN * (run.messages - sent + 1))) yield;
      if (run.step_index % every !== 0) continue;
      const state = run.digestInput();
      if (state.length * run.steps > max_bytes) return null;
      if (state !== before && counter.shouldYieldAfter(unitsOfDump(state.length))) yield;
      if (state !== before) hash = mixHash(hash ^ run.step_index, state);
      before = state;
    }
    return mixHash(hash, run.dump());
  } catch (error) {
    if (error instanceof WorkLimitError) return null;
    if (error instanceof MutantAborted) return error.ending === "crash" ? -1 : null;
    throw error;
  } finally {
    run?.release?.();
  }
}
