import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { wrongDumps } from "../../../scripts/bench/wrong_dumps.ts";
import { withExamples } from "../../../scripts/examples/examples.ts";
import { SMALL_BUDGET } from "../../../scripts/support/small_budget.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import type { Report } from "../../../src/report/schema.ts";

/** The built Worker and its static assets, with a small DIAGNOSIS_WORK. */

let oracle: MiniflareOracle;

beforeAll(async () => {
  oracle = await startOracle(SMALL_BUDGET);
});
afterAll(() => oracle.stop());

async function post(path: string, body: Uint8Array | string): Promise<string> {
  return (await fetch(oracle.url + path, { method: "POST", body: Buffer.from(body) })).text();
}

async function withBug(scenario: Scenario, bug: string): Promise<Scenario> {
  return (await changedScenarios(scenario, bug))[0].scenario;
}

test("the manual's report on one dump is the same, without effect and harm", async () => {
  const [example] = /^```console\n[^`]*```$/m.exec(readFileSync("docs/diagnosis.md", "utf8"));
  expect(example).toContain("--data-binary");
  const expected = example.replace(/^ *(effect|harm) .*\n( {10}.*\n)*/gm, "");
  expect(await withExamples(example, oracle.url)).toBe(expected);
});

test.each(["known bug", "mutation"] as const)(
  "a %s is found without its scenario",
  async (kind) => {
    const dumps = await wrongDumps(scenarioById(zab, "T05"), kind, 8);
    expect(dumps.length).toBeGreaterThan(0);
    for (const dump of dumps) {
      const { diagnosis }: Report = JSON.parse(await post("/v1/verify", dump));
      expect(diagnosis?.findings[0]?.certainty).toBe("reproduces");
    }
  },
);

test("repeated posts of different dumps for one scenario each get their own report", async () => {
  const scenario = scenarioById(zab, "C");
  const dumps = [simulate(scenario), ...(await wrongDumps(scenario, "known bug", 12))];
  for (const dump of [...dumps, ...dumps]) {
    const { actual }: Report = JSON.parse(await post("/v1/labs/zab/verify?scenario=C", dump));
    expect(actual.sha256).toBe(await sha256Hex(dump));
  }
});

describe("an exhausted budget isn't reported as a difference or a second bug", () => {
  async function reportOnDigests(lines: number): Promise<string> {
    const run = (await withBug(scenarioById(zab, "A"), "counter-from-zero")).start();
    let digests = "";
    for (let step = 0; step < lines; step++) {
      run.step();
      digests += `${step} ${await sha256Hex(run.digestInput())}\n`;
    }
    return post(`/v1/labs/zab/digests/verify?scenario=A&until=${lines}&format=text`, digests);
  }

  test("digests that weren't all compared", async () => {
    const report = await reportOnDigests(1000);
    expect(report).toContain("later ticks were not compared");
    expect(report).toContain("not tried");
    expect(report).not.toMatch(/not the rest|a different bug|reveal another cause/);
  });

  test("digests that were all compared", async () => {
    const report = await reportOnDigests(170);
    expect(report).toMatch(/likely: .*counter-from-zero/);
    expect(report).not.toContain("not compared");
  });

  test("a dump that a bug explains in part", async () => {
    const dump = simulate(await withBug(scenarioById(zab, "A"), "role-from-one"));
    const report = await post("/v1/labs/zab/verify?scenario=A&format=text", dump.with(29, 4));
    expect(report).toMatch(/in part: .*not tried/s);
  });
});
