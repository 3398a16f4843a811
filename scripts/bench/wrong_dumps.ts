import { sha256Hex } from "../../src/base/sha256.ts";
import { dumpOfHypothesis } from "../../src/diagnose/dump/hypothesis_dump.ts";
import { hypothesesOf } from "../../src/diagnose/hypotheses/hypotheses.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Scenario } from "../../src/labs/lab.ts";

/**
 * The distinct wrong dumps that known bugs or mutations produce in a listed scenario. Runs an
 * evenly spaced sample of at most `max` of them.
 */
export async function wrongDumps(
  scenario: Scenario,
  kind: "known bug" | "mutation",
  max = Number.POSITIVE_INFINITY,
): Promise<Uint8Array[]> {
  const { id = "", sha256 = "" } = scenario.listed ?? {};
  const { bugs, changes } = await hypothesesOf(scenario.lab);
  const all =
    kind === "known bug"
      ? bugs
      : changes.filter((change) => (change.precomputedOutcome(id) ?? "d") === "d");
  const stride = Math.ceil(all.length / max) || 1;
  const correct = runScenarioSync(scenario);
  const dumps = new Map<string, Uint8Array>();
  for (const hypothesis of all.filter((_, i) => i % stride === 0)) {
    const { dump } = await dumpOfHypothesis(hypothesis, scenario, correct, undefined, {});
    if (dump !== null) dumps.set(await sha256Hex(dump), dump);
  }
  dumps.delete(sha256);
  return [...dumps.values()];
}
