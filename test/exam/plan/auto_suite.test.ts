import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { digestsSha256 } from "../../../scripts/suites/digests_hash.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import {
  buildChosenSuite,
  describeChoice,
  loadAutoSuite,
} from "../../../src/exam/plan/auto_suite.ts";
import { planSuite } from "../../../src/exam/plan/plan_suite.ts";
import { requestSuite } from "../../../src/exam/plan/suite_request.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { isBasic, isRuledOut } from "../../../src/labs/parts/suite.ts";
import { assayFlagsOf } from "../../../src/labs/scenario_flags.ts";

describe.each(LABS)("the auto suite of $id", async (lab) => {
  const auto = await loadAutoSuite(lab);
  const own = [...new Set(auto.cases.flatMap(({ scenario }) => assayFlagsOf(scenario)))];
  const offering = (...names: string[]) =>
    Object.fromEntries(
      ["hash", "dump", "digests", ...own].map((name) => [
        name,
        names.includes(name) ? "offered" : "missing",
      ]),
    );
  const request = await requestSuite(lab, auto, auto.cases, NO_SETTINGS);
  const chosenFor = (capabilities) => [...planSuite(request, capabilities).keys()];
  const plain = chosenFor(offering("hash"));

  test("has probes that only add Assay's flags to a published scenario", () => {
    for (const { scenario } of auto.cases.filter(({ part }) => part === "probes")) {
      const rest = scenario.query.filter(([name]) => !lab.parameters[name].extension);
      expect(lab.scenarios).toContain(lab.scenario(new Map(rest)).listed);
    }
  });

  test("stores the hashes and sizes that the simulation produces", async () => {
    for (const { listed, scenario } of auto.cases.filter(
      (testCase) => testCase.scenario.listed === null,
    )) {
      const dump = simulate(scenario);
      expect([await sha256Hex(dump), dump.length], listed.id).toEqual([
        listed.sha256,
        listed.size_bytes,
      ]);
    }
  });

  test("uses only published flags and ranges if the program supports no others", () => {
    const max = lab.published_max?.nodes ?? Number.POSITIVE_INFINITY;
    expect(
      plain.filter(
        ({ scenario }) => assayFlagsOf(scenario).length > 0 || scenario.parameters.nodes > max,
      ),
    ).toEqual([]);
    const shortened = plain.flatMap(
      ({ scenario }) => scenario.shortened(Math.max(0, scenario.steps - 3)) ?? [],
    );
    expect(shortened.filter((run) => assayFlagsOf(run).length === 0).length).toBeGreaterThan(120);
  });

  test("rules out every known bug that the basic suite does", () => {
    const ruledOut = (suite) =>
      lab.bugs
        .filter((bug) => isRuledOut(suite, bug, new Set(suite.scenarios.map(({ id }) => id))))
        .map(({ id }) => id);
    expect(ruledOut(buildChosenSuite(auto, plain, offering("hash")))).toEqual(
      expect.arrayContaining(ruledOut(lab.suites.find(isBasic))),
    );
  });

  test("rules out every observable bug if the program supports all flags", () => {
    const capabilities = offering("hash", ...own);
    const suite = buildChosenSuite(auto, chosenFor(capabilities), capabilities);
    const all = new Set(suite.scenarios.map(({ id }) => id));
    const missed = lab.bugs.filter((bug) => !isRuledOut(suite, bug, all));
    expect(missed).toEqual(lab.bugs.filter(({ is_observable }) => !is_observable));
  });

  test("compares the digests of a cluster's edge cases with their stored hash", async () => {
    const plan = planSuite(request, offering("hash", "digests", ...own));
    const edges = [...plan.keys()].filter(({ part }) => part === "edges");
    const compared = edges.filter((testCase) => plan.get(testCase).outputs.includes("digests"));
    expect(compared).toHaveLength(lab.id === "kv" ? 0 : 26);
    for (const { listed, scenario } of compared)
      expect(listed.digests_sha256).toBe(await digestsSha256(scenario));
  });

  test("never loses a case if the program supports one more flag", () => {
    const names = ["hash", "dump", "digests", ...own];
    const support = fc.constantFrom("missing", "ignored", "offered");
    const programs = fc.record(Object.fromEntries(names.map((name) => [name, support])));
    const property = fc.property(programs, fc.constantFrom(...names), (program, name) => {
      const after = new Set(chosenFor({ ...program, [name]: "offered" }));
      const lost = chosenFor(program).filter((testCase) => !after.has(testCase));
      expect(lost.map((testCase) => testCase.name)).toEqual([]);
    });
    return fc.assert(property, { seed: 1, numRuns: 200 });
  });

  test("gives a program without optional flags every thorough case that needs none", () => {
    const simple = auto.cases.filter(
      ({ part, scenario }) => part === "thorough" && assayFlagsOf(scenario).length === 0,
    );
    expect(simple).not.toEqual([]);
    expect(plain).toEqual(expect.arrayContaining(simple));
  });

  test("gives a broken program only the basic cases if the published ones are skipped", () => {
    const selected = auto.cases.filter(({ part }) => part !== "published");
    const chosen = [...planSuite({ ...request, selected }, offering()).keys()];
    expect(chosen).toEqual(auto.cases.filter(({ part }) => part === "basic"));
  });

  const forAll = `published basic thorough short${lab.id === "kv" ? "" : " partitions"}`;
  const last = {
    zab: "partitions failovers edges fixed",
    raft: "partitions failovers edges",
    paxos: "partitions failovers edges fixed",
    kv: "edges fixed heal",
  }[lab.id];
  const all = `published probes basic thorough short recovery ${last}`;
  test.each([
    [["hash"], forAll, expect.stringMatching(/^--(outage|replica)$/)],
    [["hash", ...own], all, "--dump"],
    [["dump", ...own], all, "--digests"],
    [["hash", "dump", "digests", ...own], all, null],
  ])("for a program that supports %j, runs the parts %s", (names, parts, flag) => {
    const capabilities = offering(...names);
    const choice = describeChoice(auto, chosenFor(capabilities), capabilities);
    expect([choice.parts.map(({ part }) => part).join(" "), choice.next_flag]).toEqual([
      parts,
      flag,
    ]);
  });
});
