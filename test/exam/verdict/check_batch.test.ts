import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { expected } from "../../../src/engine/expected.ts";
import { checkBatch } from "../../../src/exam/verdict/check_batch.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";

const zab = findLab("zab");
const NOBODY = "0".repeat(64);
const scenarioOf = (rounds: number) =>
  scenarioOfFlags(zab, `--seed 5 --nodes 3 --rounds ${rounds} --proposals 1`);

test("each output gets its own verdict, and digests beyond the limits get none", async () => {
  const cases = [50, LIMITS.digest_lines + 1].map(scenarioOf).map(async (scenario) => {
    const hash = (await expected(scenario)).sha256.toUpperCase();
    return { scenario, hash, dump: NOBODY, digests: NOBODY };
  });
  expect(await checkBatch(zab, await Promise.all(cases))).toEqual([
    { hash: "match", dump: "mismatch", digests: "mismatch" },
    { hash: "match", dump: "mismatch", digests: null },
  ]);
});

test("if the budget is spent, only the first case is checked", async () => {
  const testCase = { scenario: scenarioOf(50), hash: NOBODY, dump: null, digests: null };
  expect(await checkBatch(zab, [testCase, testCase], undefined, () => true)).toEqual([
    { hash: "mismatch", dump: null, digests: null },
  ]);
});
