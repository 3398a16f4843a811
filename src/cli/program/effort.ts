import { LIMITS } from "../../base/limits.ts";

/** Diagnosis limits. They are higher than on a server, where other requests would wait. */
export const LOCAL_BUDGET = { work: LIMITS.exam_work, bytes: 20 * LIMITS.changed_bytes };

/**
 * The bounds of a command's searches. Tests pass their own, so that no result depends on the
 * machine's speed.
 */
export interface Effort {
  /** The clock for time budgets, in milliseconds. A program's timeout doesn't use it. */
  readonly now: () => number;
  /** The interval between progress lines in a log. */
  readonly progressSeconds: number;
  /** How many random scenarios `explain` draws for a program that passes all suites. */
  readonly extraScenarios: number;
  /**
   * How many simpler scenarios are tried for a failure. Each takes up to four runs of the program.
   */
  readonly shrinkAttempts: number;
  /** The work that `explain` spends on combinations of mutations. */
  readonly combinationWork: number;
  /** How many steps to simulate when choosing scenarios that test a cause. 0 skips that test. */
  readonly proofWork: number;
}

export const FULL_EFFORT: Effort = {
  now: () => performance.now(),
  progressSeconds: 10,
  extraScenarios: 160,
  shrinkAttempts: 100,
  // Far more than on a server, so that --budget is the real limit.
  combinationWork: 50 * LIMITS.several_work,
  proofWork: Number.POSITIVE_INFINITY,
};
