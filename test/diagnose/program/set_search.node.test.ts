import { describe, expect, test } from "vitest";
import { hashRun } from "../../../scripts/support/evidence.ts";
import { areEqual } from "../../../src/base/bytes.ts";
import { combinableHypotheses } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { MutationRuns } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import type { Evidence } from "../../../src/diagnose/program/evidence.ts";
import {
  type SetSearchResult,
  searchChangeSets,
} from "../../../src/diagnose/program/set_search.ts";
import { instantiateScenario, listedScenarios } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";

async function programOf(lab: Lab, ids: readonly string[]) {
  const singles = await combinableHypotheses(lab);
  const members = ids.map((id) => {
    const member = singles.findLast(
      (single) => single.id === id || single.id.startsWith(`bug:${id}/0`),
    );
    if (member === undefined) throw new Error(`${lab.id} has no ${id}`);
    return member;
  });
  const runs = await MutationRuns.of(lab);
  const parts = members.map(({ part }) => part);
  return (scenario: Scenario) => runs.start(parts, scenario);
}

/**
 * Collects a buggy program's hashes in the listed scenarios: of every state, or only of the last.
 */
async function evidenceOf(
  lab: Lab,
  ids: readonly string[],
  of: "states" | "end",
  scenarios = listedScenarios(lab),
): Promise<Evidence> {
  const program = await programOf(lab, ids);
  const cases = [];
  for (const listed of scenarios) {
    const scenario = instantiateScenario(lab, listed);
    const [right, own] = [await hashRun(scenario.start()), await hashRun(program(scenario))];
    const states = own.digests.map((sha256, step) => ({
      step,
      sha256,
      of: "digest" as const,
      agrees: sha256 === right.digests[step],
    }));
    const final = { sha256: own.dump_sha256, agrees: own.dump_sha256 === right.dump_sha256 };
    cases.push({ scenario, final, digestsHash: null, states: of === "states" ? states : [] });
  }
  return { lab, cases };
}

function namesIn({ sets }: SetSearchResult): string[] {
  return sets.map(({ members }) =>
    members
      .map(({ id, bugs: [bug] }) => bug?.id ?? id)
      .toSorted()
      .join(" + "),
  );
}

describe("all bugs of a program are found", { tags: "deep" }, () => {
  test.each([
    ["two rules", "kv", ["commit-late", "no-commit-count"]],
    ["two that are wrong from the first state on", "kv", ["value-unprefixed", "vigna-constant"]],
    ["a rule and a transport bug", "kv", ["kind-two-deletes", "hex-text"]],
    ["a missing step and a rule", "kv", ["parameters:ops:minus-one", "commit-late"]],
    ["three", "kv", ["draws-on-demand", "generator-mix-first", "tombstones"]],
  ])("%s: %s", async (_, id, bugs) => {
    const result = await searchChangeSets(await evidenceOf(findLab(id), bugs, "states"), {
      work: 60_000_000,
    });
    expect(namesIn(result)).toEqual([bugs.toSorted().join(" + ")]);
    // No prediction has been tested yet.
    expect(result.sets[0]).toMatchObject({ certainty: "reproduces", foretold: { runs: 0 } });
    expect(result.left_out).toEqual([]);
    expect(result.closest).toBeNull();
  });
});

describe("a set of bugs isn't called proven", () => {
  const kv = findLab("kv");
  const bugs = ["kind-two-deletes", "lengths-u16"];

  test("if a scenario of the suites wasn't run", { tags: "deep" }, async () => {
    const { cases } = await evidenceOf(kv, bugs, "states");
    const { sets } = await searchChangeSets(
      { lab: kv, cases: cases.slice(1) },
      { work: 60_000_000 },
    );
    expect(sets.length).toBeGreaterThan(0);
    expect(sets.every(({ certainty }) => certainty === "reproduces")).toBe(true);
  });

  test("if the search ended early, and the result says so", { tags: "deep" }, async () => {
    const evidence = await evidenceOf(kv, bugs, "states");
    let asked = 0;
    const ended = await searchChangeSets(evidence, { isOver: () => asked++ > 300 });
    expect(ended.left_out).toEqual([{ what: "more-sets", why: "ended" }]);
    expect(ended.sets.every(({ certainty }) => certainty === "reproduces")).toBe(true);
    const spent = await searchChangeSets(evidence, { work: 100_000 });
    expect(spent.left_out).toEqual([{ what: "more-sets", why: "work-spent" }]);
  });
});

test("the smallest set that explains everything is found, without bugs that have no effect", {
  tags: "deep",
}, async () => {
  const lab = findLab("kv");
  // The second bug hides the first.
  const result = await searchChangeSets(
    await evidenceOf(lab, ["gap-refused", "leader-cut-still-sends"], "states"),
  );
  expect(namesIn(result)).toEqual(["leader-cut-still-sends"]);
});

test("a search that finds no set says that it hasn't tried all of them", {
  tags: "deep",
}, async () => {
  const lab = findLab("kv");
  const scenarios = listedScenarios(lab).slice(0, 1);
  const [first] = (await evidenceOf(lab, ["commit-late"], "states", scenarios)).cases;
  const states = first?.states.map((state) => ({
    ...state,
    sha256: "0".repeat(64),
    agrees: false,
  }));
  const result = await searchChangeSets({ lab, cases: [{ ...first, states, final: null }] });
  expect(result).toMatchObject({ sets: [], left_out: [{ what: "more-sets", why: "not-closer" }] });
});

test("if no set explains everything, the closest one is reported", { tags: "deep" }, async () => {
  const lab = findLab("kv");
  const { cases } = await evidenceOf(lab, ["commit-late"], "states");
  // Corrupt the last state of one scenario, so that no set of bugs explains it.
  const last = cases.at(-1);
  const states = last?.states.map((state, i) =>
    i < (last?.states.length ?? 0) - 1
      ? state
      : { ...state, sha256: "0".repeat(64), agrees: false },
  );
  const broken = { ...last, states, final: null } as (typeof cases)[number];
  const evidence = { lab, cases: [...cases.slice(0, -1), broken] };
  const result = await searchChangeSets(evidence, { work: 2_000_000 });
  expect(result.sets).toEqual([]);
  expect(result.closest?.members.map(({ bugs: [bug] }) => bug?.id)).toContain("commit-late");
});

test("a set that fails a scenario which the program passes isn't the closest", {
  tags: "integration",
}, async () => {
  const lab = findLab("kv");
  const scenarios = listedScenarios(lab).slice(0, 5);
  const buggy = await evidenceOf(lab, ["commit-late"], "end", scenarios);
  const correct = await evidenceOf(lab, [], "end", scenarios);
  const last = buggy.cases.findLastIndex(({ final }) => !final.agrees);
  const search = (final) =>
    searchChangeSets(
      { lab, cases: buggy.cases.with(last, { ...buggy.cases[last], final }) },
      { work: 200_000 },
    );
  expect((await search(correct.cases[last].final)).closest).toBeNull();
  const { closest } = await search({ sha256: "0".repeat(64), agrees: false });
  expect(closest?.scenario).toBe(buggy.cases[last].scenario);
});

test("final hashes are enough if one bug alone explains some scenario", {
  tags: "deep",
}, async () => {
  const lab = findLab("kv");
  const evidence = await evidenceOf(lab, ["kind-two-deletes", "lengths-u16"], "end");
  expect(namesIn(await searchChangeSets(evidence))).toContain("kind-two-deletes + lengths-u16");
});

describe("several changes in one run", () => {
  const lab = findLab("kv");
  const [first] = listedScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  const scenario = first as Scenario;

  test("reduce to the single change's own run if the set has one element", async () => {
    const runs = await MutationRuns.of(lab);
    for (const hypothesis of (await combinableHypotheses(lab)).filter((_, i) => i % 40 === 0)) {
      const alone = hypothesis.start(scenario) ?? scenario.start();
      const set = runs.start([hypothesis.part], scenario);
      for (let step = 0; step < 20; step++) for (const run of [alone, set]) run.step();
      expect(areEqual(alone.dump(), set.dump()), hypothesis.id).toBe(true);
    }
  });

  test("are compatible for some pairs of neighbouring mutations, but not for all", async () => {
    const mutations = await mutationsOf(lab);
    const texts = (await mutations?.describe()) ?? [];
    const pairs = texts.slice(1).map(({ number }) => [number - 1, number]);
    const isApart = pairs.map((pair) => mutations?.areCompatible(pair));
    expect(new Set(isApart)).toEqual(new Set([true, false]));
  });

  test("don't affect later correct runs", async () => {
    const mutations = await mutationsOf(lab);
    if (mutations === null) throw new Error("the lab has no sources");
    const before = mutations.startAll(scenario, []).digestInput();
    mutations.startAll(scenario, [1, 40]).step();
    expect(areEqual(mutations.startAll(scenario, []).digestInput(), before)).toBe(true);
  });
});
