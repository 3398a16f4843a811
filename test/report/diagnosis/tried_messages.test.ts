import { expect, test } from "vitest";
import { describeFailures } from "../../../src/report/diagnosis/tried_messages.ts";

test.each([
  [0, 0, "with no failures"],
  [0, 6, "with no failures"],
  [1, 1, "which fails"],
  [1, 6, "including 1 that fails"],
  [5, 6, "including 5 that fail"],
  [6, 6, "all of which fail"],
])("%i failures in %i scenarios are described as %j", (failing, total, phrase) => {
  expect(describeFailures(failing, total)).toBe(phrase);
});
