import { expect, test } from "vitest";
import { diagnosisWorkOf } from "../../../src/api/http/bindings.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";

const FULL = LIMITS.diagnosis_work;

async function diagnoseWith(diagnosis_work?: number) {
  // Simulate anew each time, because diagnoses of the same object share their searches.
  const correct = await expected(
    scenarioOfFlags(findLab("kv"), "--seed 9 --ops 6 --keys 3 --scenario default"),
  );
  const runContext = { diagnosis_work, counter: new YieldCounter(), pause: async () => undefined };
  const damaged = correct.dump.with(-1, 0x5a);
  return (await verify(correct, damaged, { registry: REGISTRY, runContext })).diagnosis;
}

test("the default budget, or a larger one, gives the same diagnosis as none", async () => {
  const usual = await diagnoseWith();
  expect(usual.tried.changes).toBeGreaterThan(0);
  expect(await diagnoseWith(FULL)).toEqual(usual);
  expect(await diagnoseWith(2 * FULL)).toEqual(usual);
});

test("any smaller budget switches off the search for mutations", async () => {
  expect((await diagnoseWith(FULL - 1)).tried.changes).toBe(0);
});

test.each([
  [undefined, FULL],
  [FULL, FULL],
  [FULL + 1, FULL],
  [-1, FULL],
  ["much", FULL],
  ["8000.5", 8_000],
  [0, 0],
])("DIAGNOSIS_WORK = %j gives a Worker a budget of %i", (DIAGNOSIS_WORK, work) => {
  expect(diagnosisWorkOf({ env: { DIAGNOSIS_WORK } })).toBe(work);
});
