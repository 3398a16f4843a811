import { describe, expect, test, vi } from "vitest";
import { loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { casesOf } from "../../src/exam/plan/suite_case.ts";
import { LABS } from "../../src/labs/index.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { findScenario, listScenarioNames } from "../../src/labs/named_scenarios.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { AUTO_SUITES } from "../../src/labs/registry.ts";
import { expected, verify } from "../../src/library.ts";

describe.each(LABS)("in $id", (lab) => {
  test("every case name resolves to that case's scenario", async () => {
    const fixed = lab.suites.flatMap((suite) => casesOf(lab, suite));
    for (const { name, scenario } of [...fixed, ...(await loadAutoSuite(lab)).cases]) {
      for (const given of [name, name.slice(lab.id.length + 1)]) {
        const { flags, listed } = await findScenario(lab, given);
        expect([flags, listed], given).toEqual([scenario.flags, scenario.listed]);
      }
    }
  });

  test("no name has two meanings", async () => {
    const names = await listScenarioNames(lab);
    expect(new Set(names).size).toBe(names.length);
    const aliased = Object.values(lab.parameters).find(({ flag }) => flag === "--scenario");
    expect(names.filter((name) => aliased?.type.values?.includes(name))).toEqual([]);
  });
});

test("only a lab with a large run has the name large", async () => {
  expect((await findScenario(raft, "raft/large")).flags).toBe(raft.scenario(raft.large).flags);
  await expect(findScenario(kv, "large")).rejects.toMatchObject({ code: "invalid-parameters" });
});

test("a listed scenario is found without loading the auto suite", async () => {
  const load = vi.spyOn(AUTO_SUITES, "raft");
  const lab = { ...raft };
  await findScenario(lab, "K02");
  expect(load).toHaveBeenCalledTimes(0);
  await findScenario(lab, "R042");
  expect(load).toHaveBeenCalledTimes(1);
  load.mockRestore();
});

test.each([
  ["R42", /S001 \.\. S200, R001 \.\. R060, .*, large .* logs\); did you mean R042/],
  ["zab/R042", /^scenario is "zab\/R042"; expected one of A, /],
  ["g", /\)$/],
])("the error for %s says which names there are", async (name, detail) => {
  await expect(findScenario(raft, name)).rejects.toMatchObject({
    items: [{ parameter: "scenario", detail: expect.stringMatching(detail) }],
  });
});

test("the library accepts the expected dump of an auto case, and rejects a changed one", async () => {
  const request = { lab: "raft", scenario: "raft/R042" };
  const { cases } = await loadAutoSuite(raft);
  const { sha256, dump } = await expected(request);
  expect(sha256).toBe(cases.find(({ name }) => name === request.scenario).listed.sha256);
  expect(await verify(request, dump)).toMatchObject({ verdict: "match", scenario: null });
  expect(await verify(request, dump.with(16, 99))).toMatchObject({ verdict: "mismatch" });
});
