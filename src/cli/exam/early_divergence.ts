import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import { wrongRunOf } from "../../engine/wrong_runs.ts";
import { instantiateScenario, listedScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { block, renderBlocks } from "../../report/words/block.ts";
import type { Interruption } from "../interruption.ts";
import { findDifferingRunsAmong } from "../program/differing_runs.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { DivergenceSearch } from "./divergence_search.ts";
import type { ExamConfig } from "./examine_scenario.ts";

/** No new scenario begins after this time. */
const TIME_LIMIT_SECONDS = 4;

interface EarlySearchInput {
  readonly lab: Lab;
  readonly examConfig: ExamConfig;
  readonly jobs: number;
  readonly interruption: Interruption;
}

/**
 * Finds the first divergence in a small scenario within seconds, and returns lines to print. Returns none if the program is slow,
 * nondeterministic, or passes every scenario. The results stay in `observer`.
 */
export async function findEarlyDivergence(
  { lab, examConfig, interruption, jobs }: EarlySearchInput,
  observer: ProgramObserver,
): Promise<string[]> {
  const isInTime = interruption.startTimeLimit(TIME_LIMIT_SECONDS);
  const shouldContinue = (): boolean => isInTime() && observer.trouble.length === 0;
  const small = listedScenarios(lab)
    .map((listed) => instantiateScenario(lab, listed))
    .toSorted((a, b) => a.steps - b.steps);
  for (let i = 0; i < small.length && shouldContinue(); i += jobs) {
    const batch = small.slice(i, i + jobs);
    await observer.observe(batch, jobs);
    const wrong = batch
      .map((scenario) => observer.fullRunOutput(scenario))
      .find((runOutput) => runOutput !== null && differsFromSuite(runOutput));
    if (!wrong) continue;
    if ((await findDifferingRunsAmong(examConfig, [wrong], 1, interruption)) !== null) return [];
    const finder = new DivergenceSearch(examConfig, observer.capabilities);
    await finder.search([wrongRunOf(wrong)], {
      jobs: 1,
      shortens: false,
      shouldContinue: () => !interruption.isOver,
    });
    const [divergence] = finder.divergences;
    // Only name the rule here: the final report quotes it, even after Ctrl-C.
    const named = divergence?.state_only
      ? block("shows in", divergence.state_only.place)
      : block("rule", divergence?.rule?.place);
    return renderBlocks([
      block("wrong", divergence?.sentence),
      named,
      block("rerun", divergence?.command),
    ]);
  }
  return [];
}

/** Whether a result differs from the hashes in the suite. */
export function differsFromSuite({
  scenario: { listed },
  sha256,
  digests_sha256,
}: RunOutput): boolean {
  if (listed === null) return false;
  const isOther = (actual: string | null, expected: string): boolean =>
    actual !== null && actual !== expected;
  return isOther(sha256, listed.sha256) || isOther(digests_sha256, listed.digests_sha256);
}
