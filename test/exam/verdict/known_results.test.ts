import { expect, test } from "vitest";
import { crossCase } from "../../../src/exam/cross/cross_case.ts";
import { enforceKnownResults } from "../../../src/exam/verdict/known_results.ts";

const LISTED = { provenance: "recorded", is_listed: true };

test.each([
  ["the published hash", { provenance: "published", agreeing: ["a", "b"] }, "right", "passed"],
  ["the published hash, with their own digests", { provenance: "published" }, "right", "passed"],
  ["another hash than the published one", { provenance: "published" }, "wrong", "failed"],
  ["another hash than the listed one", LISTED, "wrong", "failed"],
  ["the listed dump but for ignored fields", { ...LISTED, agreeing: ["a"] }, "wrong", "passed"],
  ["another hash than Assay computes", { provenance: "computed" }, "wrong", "passed"],
  ["another hash than the recorded one", { provenance: "recorded" }, "wrong", "passed"],
])("programs that agree on %s: %j", (_, baseline, sha256, outcome) => {
  const agreed = crossCase("zab/A", "a", {
    groups: [["a", "b"]],
    differences: [],
    also_agree: [],
    outputs: ["a", "b"].map((name) => ({ name, command: name, sha256, digests_command: null })),
    baseline: { sha256: "right", agreeing: [], ...baseline },
  });
  expect(enforceKnownResults(agreed).outcome).toBe(outcome);
});
