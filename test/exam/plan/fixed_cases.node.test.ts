import { expect, test } from "vitest";
import { MutationRunner } from "../../../scripts/mutants/mutation_runner.ts";
import { withFixedCases } from "../../../scripts/suites/auto/auto_file.ts";
import { staggeredScenarios } from "../../../scripts/suites/rare_scenarios.ts";
import { LABS } from "../../../src/labs/index.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";
import { findScenario } from "../../../src/labs/named_scenarios.ts";
import { AUTO_SUITES } from "../../../src/labs/registry.ts";
import { assayFlagsOf } from "../../../src/labs/scenario_flags.ts";
import { zab } from "../../../src/labs/zab/index.ts";

test.each([
  ["X001", "a commit point that goes back", "advanceCommit:condition-true:0775old"],
  ["X002", "a commit point ahead of the history", "advanceCommit:condition-false:1k6ffo3"],
  ["X003", "an outdated zxid in NewLeader", "onRejectEpoch:other-field:0u8r7cd"],
])("the final hash of zab/%s shows %s, and needs only --outage", async (name, _, id) => {
  const [scenario, mutations] = [await findScenario(zab, name), await mutationsOf(zab)];
  const { number } = (await mutations.describe()).find((mutation) => mutation.id.endsWith(id));
  expect(new MutationRunner(scenario, mutations).hasWrongDump(number)).toBe(true);
  expect(assayFlagsOf(scenario)).toEqual(["outage"]);
});

test.each(LABS)("the fixed cases in $id's auto suite match its fixtures", async (lab) => {
  const { auto } = await AUTO_SUITES[lab.id]();
  expect(withFixedCases(lab, auto)).toBe(auto);
});

test("a staggered run needs only --outage, and so do some of its shorter runs", () => {
  for (const scenario of staggeredScenarios(zab, new Draws({ hi: 0, lo: 1 })).take(5)) {
    const shorter = Array.from({ length: 20 }, (_, i) =>
      scenario.shortened(scenario.steps - i - 1),
    );
    expect(assayFlagsOf(scenario)).toEqual(["outage"]);
    expect(shorter.map((run) => run && assayFlagsOf(run))).toContainEqual(["outage"]);
  }
});
