import { describe, expect, test } from "vitest";
import { areEqual } from "../../src/base/bytes.ts";
import { afterStep, scenarioOfFlags } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { assayFlagsOf } from "../../src/labs/scenario_flags.ts";

describe.each(LABS)("a random run of $id", (lab) => {
  const draws = new Draws({ hi: 0, lo: 5 });
  const scenarios = Array.from({ length: 60 }, () => lab.scenario(lab.random(draws)))
    .filter(({ steps }) => steps > 0 && steps < 1000)
    .slice(0, 12);

  test("has the same state and messages if it ends earlier", () => {
    let compared = 0;
    for (const scenario of scenarios.flatMap((drawn) =>
      [drawn, drawn.pinned() ?? [], drawn.steadyVariants()].flat(),
    )) {
      const step = draws.below(scenario.steps);
      const shorter = scenario.shortened(step + 1);
      if (shorter === null) continue;
      const [actual, expected] = [
        runScenarioSync(shorter),
        runScenarioSync(afterStep(scenario, String(step))),
      ];
      expect(
        [areEqual(actual.digestInput(), expected.digestInput()), actual.messages],
        shorter.flags,
      ).toEqual([true, expected.messages]);
      compared++;
    }
    expect(compared).toBeGreaterThan(20);
  });

  test("ends in the same state if its proposal ticks are given explicitly", () => {
    for (const scenario of scenarios.filter((drawn) => drawn.pinned() !== null)) {
      expect(
        areEqual(runScenarioSync(scenario.pinned()).dump(), runScenarioSync(scenario).dump()),
        scenario.flags,
      ).toBe(true);
    }
  });
});

test.each([
  [0, []],
  [99, []],
  [100, []],
  [7, ["request"]],
])("a shorter run with %i proposals in 100 ticks needs the flags %j", (proposals, flags) => {
  const scenario = scenarioOfFlags(
    findLab("zab"),
    `--seed 1 --nodes 3 --rounds 100 --proposals ${proposals}`,
  );
  expect(assayFlagsOf(scenario.shortened(41))).toEqual(flags);
});
