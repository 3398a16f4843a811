import { expect, test } from "vitest";
import { pickMemorySuspect } from "../../../src/exam/executions/perturbation.ts";

test("the search for uninitialised memory skips known failures and timeouts", () => {
  const known = { result: { outcome: "known-failing", trouble: { kind: "crashed" } } };
  const timedOut = { result: { outcome: "trouble", trouble: { kind: "timed-out" } } };
  const failed = { result: { outcome: "failed" } };
  expect(pickMemorySuspect([known, timedOut])).toBeUndefined();
  expect(pickMemorySuspect([known, timedOut, failed])).toBe(failed);
});
