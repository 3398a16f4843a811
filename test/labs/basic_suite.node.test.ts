import { describe, expect, test } from "vitest";
import { lastEffectsOf } from "../../scripts/suites/basic/handshakes.ts";
import { compareWithRandom } from "../../scripts/suites/basic/held_out.ts";
import { OpenTargets } from "../../scripts/suites/basic/open_targets.ts";
import { searchBasic } from "../../scripts/suites/basic/search.ts";
import { targetsOf } from "../../scripts/suites/basic/targets.ts";
import { endingsOf } from "../../scripts/suites/basic/transitions.ts";
import { Trial } from "../../scripts/suites/basic/trial.ts";
import { bugsUndetectedBy } from "../../src/diagnose/check/undetected_bugs.ts";
import { MutationRuns } from "../../src/diagnose/hypotheses/mutation_runs.ts";
import {
  basicScenarios,
  instantiateScenario,
  listedScenarios,
  scenarioById,
} from "../../src/labs/define.ts";
import { LABS } from "../../src/labs/index.ts";
import { kv } from "../../src/labs/kv/index.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { isBasic } from "../../src/labs/parts/suite.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { EXHAUSTIVE, sampleOf } from "../support/deep.ts";

function basicOf(lab: Lab): Scenario[] {
  return basicScenarios(lab).map((listed) => instantiateScenario(lab, listed));
}

describe.each(LABS)("the basic suite of $id", (lab) => {
  const scenarios = basicOf(lab);

  test("has at most 40 scenarios, with only published flags", () => {
    expect(scenarios.length).toBeGreaterThan(0);
    expect(scenarios.length).toBeLessThanOrEqual(40);
    const names = scenarios.flatMap(({ query }) => query.map(([name]) => name));
    expect(names.filter((name) => lab.parameters[name]?.extension)).toEqual([]);
  });

  test("is left out of the lab's listed scenarios", () => {
    expect(listedScenarios(lab)).toEqual(lab.suites.at(-1)?.scenarios);
  });

  test("suggests only its own scenarios, and no other suite suggests them", () => {
    const next = (some: Scenario[]) =>
      some.flatMap((scenario) => bugsUndetectedBy(scenario)?.next?.scenario ?? []);
    const own = new Set(basicScenarios(lab).map(({ id }) => id));
    const others = listedScenarios(lab).map((listed) => instantiateScenario(lab, listed));
    expect(next(scenarios).filter((id) => !own.has(id))).toEqual([]);
    expect(next(others).filter((id) => own.has(id))).toEqual([]);
  });

  test("is scored on the same mutations as the published suite, and catches more", () => {
    const { tried, seen, by_dump = Infinity } = lab.suites[0].mutation ?? {};
    const score = lab.suites.find(isBasic)?.mutation;
    expect(score, "run npm run generate").toMatchObject({ tried, seen });
    expect(score?.by_dump).toBeGreaterThan(by_dump);
  });

  test("catches what 100 other random scenarios catch", EXHAUSTIVE, async () => {
    const options = { count: 100, seed: 1, select: (all) => sampleOf(all, 100) };
    const { caught, missed } = await compareWithRandom(lab, scenarios, options);
    expect(caught.length).toBeGreaterThan(0);
    expect([...missed.keys()].map(({ id }) => id)).toEqual([]);
  });
});

test.each(LABS.filter((lab) => lab.timer_constants))(
  "$id's basic suite catches every wrong timer constant from half to twice the correct one",
  { tags: "deep" },
  async (lab) => {
    const runs = await MutationRuns.of(lab);
    const trials = basicOf(lab).map((scenario) => new Trial(runs, scenario));
    const timers = (await targetsOf(runs)).filter(({ kind }) => kind === "timer");
    expect(timers.map(({ id }) => id)).toContain("timers-50-200-150");
    expect(timers.filter((timer) => !trials.some((trial) => trial.catches(timer)))).toEqual([]);
  },
);

test("zab's basic suite has runs that end in each phase of a follower's handshake", () => {
  const endings = basicOf(zab).flatMap(endingsOf);
  for (const column of ["accepted_epoch", "current_epoch", "last_committed"]) {
    expect(endings).toContainEqual(expect.stringMatching(`to Following: .*${column}`));
  }
});

test("zab's basic suite has a run that ends just after NewLeader delivers a history", () => {
  expect(basicOf(zab).flatMap(lastEffectsOf)).toContainEqual(
    expect.stringMatching(/^NewLeader .*history_len/),
  );
});

test("running mutations in groups catches the same ones as running each alone", {
  tags: "deep",
}, async () => {
  const runs = await MutationRuns.of(kv);
  const targets = await targetsOf(runs);
  const trial = () => new Trial(runs, scenarioById(kv, "K01"));
  const alone = targets.filter((target) => trial().catches(target));
  expect(new Set(new OpenTargets(runs, targets).caughtBy(trial()))).toEqual(new Set(alone));
});

test("random scenarios reveal what a weak suite misses", { tags: "deep" }, async () => {
  const { missed } = await compareWithRandom(kv, basicOf(kv).slice(0, 1), { count: 5, seed: 1 });
  expect(missed.size).toBeGreaterThan(0);
});

test("the search gives the same suite for the same seed", { tags: "deep" }, async () => {
  const search = async (seed: number) => {
    const suite = await searchBasic(kv, { candidates: 20, seed, max: 40, progress: () => {} });
    return suite.map(({ flags }) => flags);
  };
  const first = await search(1);
  expect(await search(1)).toEqual(first);
  expect(await search(2)).not.toEqual(first);
});
