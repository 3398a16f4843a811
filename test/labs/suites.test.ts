import { describe, expect, test } from "vitest";
import {
  ambiguousScenarios,
  bugVariantsOf,
  killColumn,
  killsOf,
} from "../../scripts/suites/bug_kills.ts";
import { digestsSha256 } from "../../scripts/suites/digests_hash.ts";
import { areEqual } from "../../src/base/bytes.ts";
import { magic } from "../../src/dumps/layout/layout.ts";
import { defineLab, scenarioById } from "../../src/labs/define.ts";
import { runScenarioSync, simulate, toExpected } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import {
  diagnosticSuites,
  failingScenariosOf,
  isRuledOut,
  type MutationScore,
  type Suite,
  type SuiteScenario,
  suiteById,
} from "../../src/labs/parts/suite.ts";
import { computeVersions, suiteSha256 } from "../../src/labs/version.ts";
import { ONLY_IN_THOROUGH } from "../support/bugs.ts";
import { integrationRows, quickIf } from "../support/deep.ts";
import { findLabIssues } from "../support/lab_issues.ts";

const SUITES = LABS.flatMap((lab) =>
  lab.suites.map((suite) => ({ name: `${lab.id} ${suite.id}`, lab, suite })),
);

function suiteNamed({ suites }: Lab, id: string): Suite {
  return suites.find((suite) => suite.id === id) as Suite;
}

integrationRows(1, LABS)(
  "$id lists the scenarios whose dump equals a known bug's dump in a published scenario",
  async (lab) => {
    for (const id of ["basic", "thorough"]) {
      const { scenarios, ambiguous } = suiteNamed(lab, id);
      expect(ambiguous).toEqual(await ambiguousScenarios(lab, scenarios));
    }
  },
);

describe.each(SUITES)("the $name suite", ({ lab, suite }) => {
  test("has the hashes and sizes that a simulation gives", async () => {
    for (const { id, sha256, size_bytes } of suite.scenarios) {
      const scenario = scenarioById(lab, id);
      const expected = await toExpected(scenario, simulate(scenario));
      expect([id, expected.sha256, expected.dump.length]).toEqual([id, sha256, size_bytes]);
      expect(scenario.listed?.id).toBe(id);
      const isPublished = lab.scenarios.some((listed) => listed.id === id);
      expect(expected.provenance).toBe(isPublished ? "published" : "computed");
    }
  });

  test(
    "has the hashes of the digests that a simulation gives (a sample)",
    quickIf(suite.is_published),
    async () => {
      const sample = suite.scenarios.filter((_, i) => i % 5 === 0);
      for (const { id, digests_sha256 } of sample) {
        expect([id, await digestsSha256(scenarioById(lab, id))]).toEqual([id, digests_sha256]);
      }
      expect(suite.scenarios.filter((listed) => listed.digests_sha256 === "")).toEqual([]);
    },
  );

  test("fails exactly the bugs in its table, in every variant", quickIf(suite.is_published), () => {
    const bugVariants = bugVariantsOf(lab);
    // In a large suite, run only every sixth scenario.
    const isLarge = suite.scenarios.length > 12;
    const indices = [...suite.scenarios.keys()].filter((i) => !isLarge || i % 6 === 5);
    const columns = indices.map((i) => {
      const scenario = scenarioById(lab, suite.scenarios[i]?.id as string);
      return killColumn(runScenarioSync(scenario), scenario, bugVariants);
    });
    const tabled = Object.fromEntries(
      Object.entries(suite.kills).map(([bug, rows]) => [
        bug,
        rows.map((row) => indices.map((i) => row[i]).join("")),
      ]),
    );
    expect(tabled).toEqual(killsOf(bugVariants, columns));
  });
});

describe.each(LABS)("the catalogue suite of $id", (lab) => {
  const suite = suiteNamed(lab, "catalogue");
  const all = new Set(suite.scenarios.map(({ id }) => id));

  test("fails every visible bug in each of its variants, except those left to thorough", () => {
    const observable = lab.bugs.filter((bug) => bug.is_observable && !bug.auto_flags);
    const missed = observable.filter((bug) => !isRuledOut(suite, bug, all)).map(({ id }) => id);
    expect(missed).toEqual(ONLY_IN_THOROUGH[lab.id] ?? []);
    expect(observable.length).toBeGreaterThan(20);
  });

  test("has at most a dozen scenarios, which take milliseconds", () => {
    expect(suite.scenarios.length).toBeLessThanOrEqual(12);
    for (const { id } of suite.scenarios) {
      const scenario = scenarioById(lab, id);
      expect(runScenarioSync(scenario).messages + scenario.steps).toBeLessThan(40_000);
      expect(scenario.flags.length).toBeLessThan(1000);
    }
  });

  test("needs every one of its scenarios", () => {
    for (const id of all) {
      const others = new Set([...all].filter((other) => other !== id));
      const left = lab.bugs.filter(
        (bug) => isRuledOut(suite, bug, all) && !isRuledOut(suite, bug, others),
      );
      expect(left, id).not.toEqual([]);
    }
  });
});

describe.each(LABS.filter(({ suites }) => suites.some(({ id }) => id === "thorough")))(
  "the thorough suite of $id",
  (lab) => {
    const suite = suiteNamed(lab, "thorough");

    test("has the scenarios of the other suites, and at most forty more", () => {
      const others = diagnosticSuites(lab.suites)
        .filter((candidate) => candidate !== suite)
        .flatMap((smaller) => smaller.scenarios);
      expect(suite.scenarios.slice(0, others.length)).toEqual(others);
      expect(suite.scenarios.length - others.length).toBeLessThanOrEqual(40);
    });

    test("fails every visible bug in each of its variants", () => {
      const all = new Set(suite.scenarios.map(({ id }) => id));
      const observable = lab.bugs.filter((bug) => bug.is_observable && !bug.auto_flags);
      expect(observable.filter((bug) => !isRuledOut(suite, bug, all))).toEqual([]);
    });

    test("reveals most visible mutations, and more than the other suites", () => {
      const [first, ...others] = diagnosticSuites(lab.suites).map(
        ({ mutation }) => mutation?.by_listing ?? 0,
      );
      expect(others.toSorted((a, b) => a - b)).toEqual(others);
      expect(others[0]).toBeGreaterThan(first ?? 0);
      const { by_listing, seen } = suite.mutation as MutationScore;
      expect(by_listing / seen).toBeGreaterThan(0.95);
    });
  },
);

test("an unknown id finds no suite", () => {
  expect(suiteById(LABS[0].suites, "toString")).toBeNull();
});

test("an invisible bug changes neither dumps nor digests", () => {
  const draws = new Draws({ hi: 0, lo: 19 });
  for (const lab of LABS) {
    const unseen = bugVariantsOf(lab).filter(({ bug }) => !bug.is_observable && !bug.auto_flags);
    const scenarios: Scenario[] = [];
    while (unseen.length > 0 && scenarios.length < 10) {
      const scenario = lab.scenario(lab.random(draws));
      if (scenario.steps < 200) scenarios.push(scenario);
    }
    for (const scenario of scenarios) {
      const right = scenario.start();
      const wrong = unseen.map(({ variant }) => scenario.start({ bugs: [variant] }));
      while (right.step_index < right.steps) {
        right.step();
        const digestInput = right.digestInput();
        for (const [index, run] of wrong.entries()) {
          run.step();
          if (!areEqual(digestInput, run.digestInput())) {
            const { bug } = unseen[index] as (typeof unseen)[number];
            throw new Error(`${bug.id} is seen at ${right.step_index} of ${scenario.command}`);
          }
        }
      }
      for (const run of wrong) expect(run.dump()).toEqual(right.dump());
    }
  }
});

test("the first suite is the published one, and its hash is in every response", async () => {
  for (const lab of LABS) {
    expect(lab.suites[0].is_published).toBe(true);
    expect(lab.scenarios).toEqual(lab.suites[0].scenarios);
    expect(await suiteSha256(lab.suites[0])).toBe((await computeVersions(lab)).suite_sha256);
    const hashes = await Promise.all(lab.suites.map(suiteSha256));
    expect(new Set(hashes).size).toBe(lab.suites.length);
  }
});

describe("a lab can't have", () => {
  const [lab] = LABS;
  const [published, catalogue] = lab.suites as readonly [Suite, Suite];
  const define = (scenarios: readonly SuiteScenario[]): Lab =>
    defineLab({
      ...lab,
      layout: [magic("X")],
      encodedLayout: () => [magic("X")],
      resolve: (values) => values,
      normalize: (values) => values,
      steps: () => 0,
      start: (_, options) => scenarioById(lab, "A").start(options),
      suites: [published, { ...catalogue, scenarios, kills: rowsOf(catalogue, scenarios.length) }],
    });
  /** Truncates or pads each row of the suite's `kills` to `length` scenarios. */
  const rowsOf = ({ kills }: Suite, length: number): Suite["kills"] =>
    Object.fromEntries(
      Object.entries(kills).map(([bug, rows]) => [
        bug,
        rows.map((row) => row.slice(0, length).padEnd(length, ".")),
      ]),
    );
  const [a] = published.scenarios as readonly [SuiteScenario];
  const [k] = catalogue.scenarios as readonly [SuiteScenario];

  test.each([
    ["two scenarios with the same id", [{ ...k, id: a.id }], `scenario ${a.id} is declared twice`],
    ["one scenario with two ids", [{ ...a, id: "K99" }], `${a.id} and K99 are the same`],
    ["the same scenario twice in a suite", [k, k], `scenario ${k.id} is declared twice`],
  ])("%s", (_, scenarios, words) => {
    expect(findLabIssues(define(scenarios)).join("\n")).toContain(words);
  });

  test("but its own scenarios are accepted", () => {
    expect(findLabIssues(define(catalogue.scenarios))).toEqual([]);
  });
});

describe("the result of a suite for a bug", () => {
  const [lab] = LABS;
  const [first] = lab.scenarios as readonly [SuiteScenario];
  const [bug] = lab.bugs as readonly [(typeof lab.bugs)[number]];
  const suiteWith = (rows: readonly string[]): Suite => ({
    id: "s",
    version: "1",
    title: "t",
    is_published: false,
    scenarios: ["x", "y", "z"].map((id) => ({ ...first, id })),
    kills: { [bug.id]: rows },
    mutation: null,
  });

  test.each([
    [["..."], [], [], []],
    [["a.b"], ["x", "z"], [], ["x"]],
    [["a.b"], ["x", "z"], [], ["z", "y"]],
    [["a.b", "aa."], ["x"], ["y", "z"], ["x"]],
    [["a..", ".b."], [], ["x", "y"], ["x", "y"]],
  ])(
    "with the rows %j: always fails %j, sometimes fails %j, and is ruled out if %j pass",
    (rows, always, sometimes, passed) => {
      const suite = suiteWith(rows);
      expect(failingScenariosOf(suite, bug.id)).toEqual({ always, sometimes });
      expect(isRuledOut(suite, bug, new Set(passed))).toBe(passed.length > 0);
    },
  );

  test.each([
    [["a.b"], ["y"]],
    [
      ["a..", ".b."],
      ["x", "z"],
    ],
    [
      ["...", "aaa"],
      ["x", "y", "z"],
    ],
    [[], ["x", "y", "z"]],
  ])("with the rows %j isn't ruled out if %j pass", (rows, passed) => {
    expect(isRuledOut(suiteWith(rows), bug, new Set(passed))).toBe(false);
  });

  test("is empty for an unknown bug", () => {
    expect(failingScenariosOf(suiteWith(["aaa"]), "toString")).toEqual({
      always: [],
      sometimes: [],
    });
  });
});
