import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { ChangedDumps } from "../../../src/diagnose/dump/changed_dumps.ts";
import { hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

test.each(LABS)("a mutation of $id is identified by its dump's hash", async (lab) => {
  const scenario = published(lab, "A");
  const right = runScenarioSync(scenario);
  const expected = await expectedOf(scenario);
  const dumps = new ChangedDumps(expected);
  const { changes } = await hypothesesOf(lab);
  const shown = changes
    .filter((change) => change.precomputedOutcome("A") === "d")
    .filter((_, i) => i % 12 === 0);
  expect(shown.length).toBeGreaterThan(5);
  const total = changes.reduce((sum, change) => sum + change.changes, 0);
  for (const change of shown) {
    const run = change.start(scenario);
    while (run !== null && run.step_index < run.steps) run.step();
    const sha256 = await sha256Hex(run?.dump() ?? new Uint8Array());
    // Some changes don't affect the final dump.
    if (sha256 === expected.sha256) continue;
    const giving = await dumps.findMatches(sha256, right);
    expect(giving).toMatchObject({ tried: total, leftOut: [] });
    expect(giving.matching.map(({ id }) => id)).toContain(change.id);
  }
  expect((await dumps.findMatches("0".repeat(64), right)).matching).toEqual([]);
});
