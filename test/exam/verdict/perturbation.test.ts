import { expect, test } from "vitest";
import { pickMemorySuspect } from "../../../src/exam/verdict/perturbation.ts";

test("the search for uninitialised memory skips known failures and timeouts", () => {
  const known = {
    result: { outcome: "trouble", trouble: { kind: "crashed" } },
    ruling: { outcome: "known-failing" },
  };
  const timedOut = { result: { outcome: "trouble", trouble: { kind: "timed-out" } } };
  const failed = { result: { outcome: "failed" } };
  expect(pickMemorySuspect([known, timedOut])).toBeUndefined();
  expect(pickMemorySuspect([known, timedOut, failed])).toBe(failed);
});
