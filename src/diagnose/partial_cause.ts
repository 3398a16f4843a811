import { WorkLimitError } from "../base/errors.ts";
import { LIMITS } from "../base/limits.ts";
import type { Pace } from "../base/pace.ts";
import { StateHashes } from "../labs/digests/state_hashes.ts";
import { workOf } from "../labs/expected.ts";
import type { Scenario } from "../labs/lab.ts";
import type { Bug } from "../labs/parts/bug.ts";
import { Budget } from "./budget.ts";
import { changedScenarios } from "./changed_scenario.ts";
import type { SeenState } from "./evidence.ts";
import type { Finding } from "./findings.ts";

/**
 * For digests that no cause explains: the known bug that gives the most of them, the first wrong one included. A program with several
 * bugs follows its first one until the next acts. Null if the budget finds none.
 */
export async function partialCause(
  scenario: Scenario,
  states: readonly SeenState[],
  pace?: Pace,
): Promise<Finding | null> {
  const wrong = states.find(({ agrees }) => !agrees);
  if (wrong === undefined) return null;
  const budget = new Budget(pace?.diagnosis_work);
  let [best, most]: [Bug | null, number] = [null, wrong.step];
  for (const bug of scenario.lab.bugs) {
    if (bug.kind === "transport") continue;
    for (const { scenario: changed } of await changedScenarios(scenario, bug.id)) {
      // One state is much quicker to compare than all.
      if ((await firstOtherStep(changed, [wrong], budget, pace)) <= wrong.step) continue;
      const until = await firstOtherStep(changed, states, budget, pace);
      if (until > most) [best, most] = [bug, until];
    }
  }
  if (best === null) return null;
  const rest = { changes: [], changes_total: 0, confirm: [] };
  return {
    certainty: "consistent",
    bugs: [best],
    support: { kind: "listing", until: most },
    ...rest,
  };
}

/** The step of the first state that a run doesn't give, or isn't known to give within the budget; else the step after the last. */
async function firstOtherStep(
  scenario: Scenario,
  states: readonly SeenState[],
  budget: Budget,
  pace: Pace | undefined,
): Promise<number> {
  if (budget.work < 0) return 0;
  const run = scenario.start({ message_limit: Math.min(LIMITS.messages, budget.work) });
  const bytesOf = () => {
    const bytes = run.digestInput();
    budget.bytes -= bytes.length;
    return bytes;
  };
  const hashes = new StateHashes(run, { pace, bytesOf });
  let next = 0;
  try {
    for (const { step, sha256 } of states) {
      if (step >= run.steps || budget.bytes < 0) return next;
      if ((await hashes.after(step)) !== sha256) return step;
      next = step + 1;
    }
    return next;
  } catch (error) {
    if (error instanceof WorkLimitError) return next;
    throw error;
  } finally {
    budget.spendWork(workOf(run));
    hashes.end();
  }
}
