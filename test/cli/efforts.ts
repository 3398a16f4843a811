import { type Effort, FULL_EFFORT } from "../../src/cli/effort.ts";

/** The whole work, however slow the machine is: the budgets' clock stands still, and the large run has the usual timeout. */
export const UNTIMED: Effort = {
  ...FULL_EFFORT,
  now: () => 0,
  largeRunSeconds: Number.POSITIVE_INFINITY,
  progressSeconds: Number.POSITIVE_INFINITY,
};

/** Finds the verdict and a single cause. It leaves out the proof, and does only a little of each other search. */
export const BRIEF: Effort = {
  ...UNTIMED,
  extraScenarios: 4,
  shrinkAttempts: 4,
  combinationWork: 20_000,
  proofWork: 0,
};
