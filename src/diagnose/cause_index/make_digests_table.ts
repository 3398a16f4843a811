import { instantiateScenario, offeredScenarios } from "../../labs/define.ts";
import { hashDigestsOf } from "../../labs/digests/state_hashes.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { isRunAborted } from "../../labs/mutations/run.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import { HIGH_BUDGET_FACTOR, scaledLimits } from "../hypotheses/mutation_runs.ts";
import { workOfCorrectRun } from "../program/reproduction.ts";
import { numberingOf } from "./numbering.ts";
import { formatTable } from "./suite_table.ts";

/** The table cell for an aborted run. It matches no hash. */
const ABORTED = "-";

/** Builds the table of each known bug's digests hash in each scenario. */
export async function makeDigestsTable(lab: Lab): Promise<string> {
  const { hypotheses, sha256: fingerprint } = await numberingOf(lab);
  const columns = new Map<string, Map<number, string>>();
  for (const listed of offeredScenarios(lab)) {
    const scenario = instantiateScenario(lab, listed);
    const column = new Map<number, string>();
    for (const [number, hypothesis] of hypotheses.entries()) {
      const sha256 = hypothesis.changes === 0 ? await digestsSha256(hypothesis, scenario) : null;
      if (sha256 !== null && sha256 !== listed.digests_sha256) column.set(number, sha256);
    }
    columns.set(listed.id, column);
  }
  return `${formatTable(columns)}${fingerprint}\n`;
}

/** Hashes a buggy run's digests. Returns null if the bug has no effect in the scenario. */
async function digestsSha256(bug: Hypothesis, scenario: Scenario): Promise<string | null> {
  const run = bug.start(
    scenario,
    scaledLimits(await workOfCorrectRun(scenario, undefined), HIGH_BUDGET_FACTOR),
  );
  if (run === null) return null;
  try {
    return await hashDigestsOf(run);
  } catch (error) {
    if (isRunAborted(error)) return ABORTED;
    throw error;
  }
}
