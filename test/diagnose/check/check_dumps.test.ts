import { expect, test } from "vitest";
import { checkDumps } from "../../../src/diagnose/check/check_dumps.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";

const raft = findLab("raft");
const right = simulate(scenarioById(raft, "A"));
const wrong = right.with(-1, (right.at(-1) as number) ^ 1);

test("a dump that is correct for a listed scenario is treated as expected, in either order", async () => {
  for (const pair of [
    [right, wrong],
    [wrong, right],
  ] as const) {
    const { expected, right_in, swapped } = await checkDumps(raft, pair);
    expect(expected.bytes).toBe(right);
    expect(right_in).toBe("A");
    expect(swapped).toEqual(pair[0] === right ? null : { right_in: "A" });
  }
});

test("the dumps aren't swapped if the caller says that the first is the expected one", async () => {
  const { expected, right_in } = await checkDumps(raft, [wrong, right], true);
  expect([expected.bytes, right_in]).toEqual([wrong, null]);
});

test("an unrecognised pair keeps its order", async () => {
  const other = wrong.with(-2, (wrong.at(-2) as number) ^ 1);
  const { expected, right_in, swapped } = await checkDumps(raft, [wrong, other]);
  expect([expected.bytes, right_in, swapped]).toEqual([wrong, null, null]);
});
