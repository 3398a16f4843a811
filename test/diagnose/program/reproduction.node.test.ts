import { describe, expect, test } from "vitest";
import {
  examEvidence,
  finalHashOf,
  findHypothesis,
  programWith,
} from "../../../scripts/support/evidence.ts";
import { type Hypothesis, hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import { unmeasuredLimits } from "../../../src/diagnose/hypotheses/mutation_runs.ts";
import { type CaseEvidence, caseEvidence } from "../../../src/diagnose/program/evidence.ts";
import {
  inheritMatches,
  type ReproductionCache,
  reproduceEvidence,
} from "../../../src/diagnose/program/reproduction.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { MutantAborted } from "../../../src/labs/mutations/run.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { integrationRows } from "../../support/deep.ts";

const OTHER = "0".repeat(64);

describe("a case that is run again", async () => {
  const program = programWith(await findHypothesis(kv, "bug:commit-late/0"));
  const all = await examEvidence(kv, program, "published");
  const earlier = all.cases.map((testCase) => ({ ...testCase, events: null }));

  integrationRows<[string, Partial<CaseEvidence>, number]>(1, [
    ["the same hashes and a small budget", {}, 30_000],
    ["the same hashes", {}, 1_000_000],
    ["another dump", { final: { sha256: OTHER, agrees: false } }, 1_000_000],
    ["other digests", { digestsHash: { sha256: OTHER, agrees: false } }, 1_000_000],
  ])("gives the same answer with and without the cache: %s", async (_, change, work) => {
    const memory: ReproductionCache = new WeakMap();
    await reproduceEvidence({ lab: kv, cases: earlier }, { memory, work });
    const cases = earlier.map((testCase) => {
      const later = { ...testCase, ...change };
      inheritMatches(memory, testCase, later);
      return later;
    });
    const answerWith = async (cache?: ReproductionCache) => {
      const options = { memory: cache, work };
      const { reproducing, tried, left_out } = await reproduceEvidence({ lab: kv, cases }, options);
      return { reproducing: reproducing.map(({ id }) => id), tried, left_out };
    };
    expect(await answerWith(memory)).toEqual(await answerWith());
  });
});

test("a mutation can reproduce a new scenario that needs more than the minimum fuel limit", async () => {
  const { changes } = await hypothesesOf(zab);
  const mutation = changes.find(
    ({ part, bugs }) => part.of === "simulation" && bugs[0]?.id === "counter-from-zero",
  ) as Hypothesis;
  const program = programWith(mutation);
  const scenarioOf = (rounds: string): Scenario =>
    zab.scenario(new Map(Object.entries({ seed: "1", nodes: "3", proposals: "5", rounds })));
  const [short, long] = [scenarioOf("1000"), scenarioOf("100000")];
  const start = () => mutation.start(long, unmeasuredLimits(long.steps)) ?? long.start();
  expect(() => runScenarioSync({ ...long, start })).toThrow(MutantAborted);

  const cases: CaseEvidence[] = [];
  for (const scenario of [short, long])
    cases.push(caseEvidence(scenario, await finalHashOf(program(scenario)), false));
  const { reproducing } = await reproduceEvidence({ lab: zab, cases }, { indexed: [mutation] });
  expect(reproducing.map(({ id }) => id)).toEqual([mutation.id]);
});
