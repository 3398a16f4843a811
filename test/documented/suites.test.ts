import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { suiteCases } from "../../src/cli/examiner/cases.ts";
import { loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { findLab } from "../../src/labs/index.ts";

/**
 * Pins the names, flags and order of each released suite's cases. Only `auto` may gain a case, when
 * a wrong port is known to pass it. Its existing cases keep their names and parameters.
 */

test.each([
  ["zab", "published", 6, "b4fdea7b60fc7a27"],
  ["zab", "catalogue", 4, "90be24b8a071a5c9"],
  ["zab", "basic", 40, "028bed89de9bb911"],
  ["zab", "thorough", 50, "ba1215c3a3885f40"],
  ["zab", "auto", 562, "5fbe0eecfd6e8651"],
  ["kv", "published", 2, "9e1101f1e83a198e"],
  ["kv", "catalogue", 3, "7ba060b36484feb3"],
  ["kv", "basic", 6, "2222b5df65ec09b8"],
  ["kv", "thorough", 21, "dbedf4d049471aad"],
  ["kv", "auto", 330, "7bd5c484fa398999"],
  ["raft", "published", 6, "e2698b628eded87f"],
  ["raft", "catalogue", 4, "6ed7a41d44360153"],
  ["raft", "basic", 37, "f11f860817f56366"],
  ["raft", "thorough", 31, "b10ac0c6240fa1af"],
  ["raft", "auto", 535, "93186fb4627f968f"],
  ["paxos", "published", 6, "e5af5a32a9debf18"],
  ["paxos", "catalogue", 4, "1d607438b5cb9b60"],
  ["paxos", "basic", 40, "b582e0d8f4cfb760"],
  ["paxos", "thorough", 28, "631f75755176878c"],
  ["paxos", "auto", 534, "43d84043d64b4943"],
])("%s's %s suite still has the same %i cases", async (id, suite, count, hash) => {
  const lab = findLab(id);
  const cases = suite === "auto" ? (await loadAutoSuite(lab)).cases : suiteCases(lab, suite);
  const list = cases.map(({ name, scenario }) => `${name} ${scenario.flags}`).join("\n");
  expect(cases).toHaveLength(count);
  expect(createHash("sha256").update(list).digest("hex").slice(0, 16)).toBe(hash);
});
