import { expect, test } from "vitest";
import { areEqual } from "../../../src/base/bytes.ts";
import { finished } from "../../../src/base/work.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { nameOfScenario } from "../../../src/diagnose/effects/other_scenario.ts";
import { findRunDivergence } from "../../../src/diagnose/events/run_divergence.ts";
import { instantiateScenario, scenarioById } from "../../../src/labs/define.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";
import { testRows } from "../../support/deep.ts";

function shortest(lab: Lab): Scenario[] {
  return lab.suites[0].scenarios
    .map((listed) => instantiateScenario(lab, listed))
    .toSorted((a, b) => a.steps - b.steps)
    .slice(0, 2);
}

/** The first step after which the states differ; null if they never do. */
function firstOtherState(right: Scenario, changed: Scenario): number | null {
  const [own, other] = [right.start(), changed.start()];
  while (own.step_index < own.steps) {
    const step = own.step_index;
    own.step();
    other.step();
    if (!areEqual(own.digestInput(), other.digestInput())) return step;
  }
  return null;
}

testRows(1, LABS)(
  "finds the first difference of a run of $id with a bug, at the latest when its state differs",
  async (lab) => {
    let departed = 0;
    for (const scenario of shortest(lab)) {
      for (const { id, kind, is_observable } of lab.bugs) {
        if (!is_observable) continue;
        for (const changed of await changedScenarios(scenario, id)) {
          const name = `${changed.name} in ${scenario.command}`;
          expect(changed.kind, name).toBe(kind === "encoding" ? "written" : "run");
          if (kind === "encoding") continue;
          const step = finished(findRunDivergence(scenario, changed.scenario))?.first ?? null;
          const state = firstOtherState(scenario, changed.scenario);
          if (state !== null) expect(step ?? Number.NaN, name).toBeLessThanOrEqual(state);
          if (step !== null) departed++;
        }
      }
    }
    expect(departed).toBeGreaterThan(5);
  },
);

test("a mutation can be run by its id, and an unknown bug is rejected", async () => {
  const lab = findLab("zab");
  const scenario = scenarioById(lab, "A");
  const mutations = await mutationsOf(lab);
  if (mutations === null) throw new Error("the lab has no mutations");
  const number = 1;
  const [changed] = await changedScenarios(scenario, mutations.idOf(number));
  expect(changed.explanation).toBe((await mutations.describe())[number - 1]?.sentence);
  expect(changed.scenario.start().steps).toBe(scenario.steps);
  for (const name of ["no-such-bug", "commit-quorum-excludes-self:9", ""]) {
    await expect(changedScenarios(scenario, name)).rejects.toThrow(
      `unknown bug ${JSON.stringify(name)}; expected a known bug or mutation of zab`,
    );
  }
});

test.each(["node.Node.removed:statement-left-out:0a1b2c3", "rules.REMOVED:boolean:0a1b2c3-2"])(
  "the mutation %s is reported as gone",
  async (name) => {
    await expect(changedScenarios(scenarioById(findLab("zab"), "A"), name)).rejects.toThrow(
      `the mutation ${name} no longer exists in Assay's simulation of zab`,
    );
  },
);

test("two bugs together, a misreading and another scenario can be run by name", async () => {
  const scenario = scenarioById(findLab("zab"), "E");
  const run = async (name: string) => (await changedScenarios(scenario, name))[0];
  const both = await run("leader-not-self-accepting+role-u32");
  const alone = await run("leader-not-self-accepting");
  expect(both.name).toBe("leader-not-self-accepting:0+role-u32:0");
  // A different encoding doesn't change the run itself.
  expect(finished(findRunDivergence(scenario, both.simulated))).toEqual(
    finished(findRunDivergence(scenario, alone.scenario)),
  );
  expect(
    areEqual(runScenarioSync(both.scenario).dump(), runScenarioSync(alone.scenario).dump()),
  ).toBe(false);

  const more = await run("parameters:proposals:plus-one");
  expect(more.scenario.values).toEqual({ ...scenario.values, proposals: 4 });
  expect((await run("misreading:delay-of-double")).kind).toBe("run");

  const other = scenarioById(scenario.lab, "B");
  expect((await run(nameOfScenario(other))).scenario.command).toBe(other.command);
  const free = scenario.lab.scenario(new Map([...scenario.query, ["rounds", "50"]]));
  const name = nameOfScenario(free);
  expect((await run(name)).scenario.command).toBe(free.command);
  for (const unknown of ["role-u32+role-leading-first", "a+b", "parameters:nodes:doubled"]) {
    await expect(run(unknown)).rejects.toThrow(`unknown bug ${JSON.stringify(unknown)}`);
  }
});

test("a run that only ends earlier has no difference", async () => {
  const scenario = scenarioById(findLab("kv"), "A");
  const [shorter] = await changedScenarios(scenario, "parameters:ops:minus-one");
  expect(shorter.scenario.steps).toBe(scenario.steps - 1);
  expect(finished(findRunDivergence(scenario, shorter.simulated))).toBeNull();
  expect(finished(findRunDivergence(shorter.simulated, scenario))).toBeNull();
});
