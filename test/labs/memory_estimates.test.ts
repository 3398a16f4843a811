import { expect, test } from "vitest";
import { scenarioOfFlags } from "../../src/labs/define.ts";
import { estimateExpectedBytes } from "../../src/labs/memory_estimates.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { expectedOf } from "../support/diagnoses.ts";

const FLAGS = "--seed 1 --nodes 3 --rounds 10 --proposals 0";

test("the memory estimate includes a dump's whole buffer and its scenario's lists", async () => {
  const expected = await expectedOf(scenarioOfFlags(zab, FLAGS));
  expect(estimateExpectedBytes(expected)).toBeLessThan(10_000);
  const dump = new Uint8Array(50_000).subarray(0, 100);
  expect(estimateExpectedBytes({ ...expected, dump })).toBeGreaterThan(50_000);
  const scenario = scenarioOfFlags(zab, `${FLAGS} --partition ${Array(1_000).fill("0,1")}`);
  expect(estimateExpectedBytes({ ...expected, scenario })).toBeGreaterThan(100_000);
});
