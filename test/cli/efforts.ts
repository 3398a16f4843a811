import { type Effort, FULL_EFFORT } from "../../src/cli/program/effort.ts";

/** Does all the work, however slow the machine is: the clock for time budgets is frozen. */
export const UNTIMED: Effort = {
  ...FULL_EFFORT,
  now: () => 0,
  progressSeconds: Number.POSITIVE_INFINITY,
};

/** Finds the verdict and a single cause. Skips the proof, and cuts other searches short. */
export const BRIEF: Effort = {
  ...UNTIMED,
  extraScenarios: 4,
  shrinkAttempts: 4,
  combinationWork: 20_000,
  proofWork: 0,
};
