import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { unitsOfDump } from "../../base/work.ts";
import { instantiateScenario } from "../../labs/define.ts";
import { runScenario, workOf } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { INSTRUMENTED_SLOWDOWN } from "../../labs/mutations/run.ts";
import { isKnownToPass, type SuiteScenario } from "../../labs/parts/suite.ts";
import { dumpOfHypothesis } from "../dump/hypothesis_dump.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";

/**
 * Finds the scenarios in which a known bug or mutation produces exactly this wrong dump. The budget
 * may run out, so pass the likeliest scenarios first. Skips known bugs for the scenarios in
 * `tried`.
 */
export async function fittingScenarios(
  lab: Lab,
  scenarios: readonly SuiteScenario[],
  tried: readonly SuiteScenario[],
  { dump, sha256 }: { readonly dump: Uint8Array; readonly sha256: string },
  runContext: RunContext | undefined,
): Promise<SuiteScenario[]> {
  const { bugs, changes } = await hypothesesOf(lab);
  // Try mutations with precomputed outcomes first, since few of them need a run; then known bugs;
  // then the other mutations.
  const kinds = [
    ({ id }: SuiteScenario) => changes.filter((hypothesis) => hypothesis.mayGive?.(id, sha256)),
    (listed: SuiteScenario) =>
      bugs.filter(
        ({ part }) =>
          !tried.includes(listed) &&
          !("bugVariant" in part && isKnownToPass(lab.suites, listed.id, part.bugVariant)),
      ),
    () => changes.filter((hypothesis) => hypothesis.mayGive === undefined),
  ];
  const search = new DumpSearch(dump, runContext);
  const fitting: SuiteScenario[] = [];
  for (const hypothesesIn of kinds) {
    for (const listed of scenarios.filter((scenario) => !fitting.includes(scenario))) {
      if (await search.isReproduced(instantiateScenario(lab, listed), hypothesesIn(listed))) {
        fitting.push(listed);
      }
    }
  }
  return fitting;
}

/** Runs hypotheses and compares their dumps with a given one, until the budget is spent. */
class DumpSearch {
  private readonly dump: Uint8Array;
  private readonly runContext: RunContext | undefined;
  private remainingWork: number = LIMITS.recognition_work;

  constructor(dump: Uint8Array, runContext: RunContext | undefined) {
    this.dump = dump;
    this.runContext = runContext;
  }

  async isReproduced(scenario: Scenario, hypotheses: readonly Hypothesis[]): Promise<boolean> {
    if (this.remainingWork <= 0 || hypotheses.length === 0) return false;
    const correctRun = await runInSlices(runScenario(scenario), this.runContext);
    try {
      this.remainingWork -= workOf(correctRun);
      for (const hypothesis of hypotheses) {
        if (this.remainingWork <= 0) return false;
        const { dump, work } = await dumpOfHypothesis(
          hypothesis,
          scenario,
          correctRun,
          this.runContext,
        );
        this.remainingWork -=
          hypothesis.part.of === "simulation" ? INSTRUMENTED_SLOWDOWN * work : work;
        if (dump === null) continue;
        if (areEqual(dump, this.dump)) return true;
        const units = unitsOfDump(dump.length);
        this.remainingWork -= units;
        if (this.runContext?.counter.shouldYieldAfter(units)) await this.runContext.pause();
      }
      return false;
    } finally {
      correctRun.release?.();
    }
  }
}
