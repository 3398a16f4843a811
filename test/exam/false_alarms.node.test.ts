import { describe, expect, test } from "vitest";
import { expected } from "../../src/engine/expected.ts";
import { verify } from "../../src/engine/verify.ts";
import { findPatterns } from "../../src/exam/answer/pattern.ts";
import { loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { scenarioOfFlags } from "../../src/labs/define.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { renderText } from "../../src/report/text.ts";
import { buggyProgram, dumpWithBug } from "./buggy_program.ts";
import { examineProgram } from "./store_job.ts";

/**
 * A report must not blame SHA-256, a large flag value or heal() unless the bug is there. The job
 * runs with a small budget and no cause index, so it treats most known bugs as unknown ones.
 */

const QUICK = [
  "zab epoch-plus-two, hashes only",
  "kv commit-late, hashes only",
  "kv partition-acks, hashes only",
  "kv heal-forgotten, hashes only",
  "kv leader-cut-still-sends, all outputs",
  "commit-late",
  "del-ignored",
];
const IN_HEAL = ["heal-forgotten", "heal-live-log", "heal-aliased-log"];

const optionsFor = (name: string) => (QUICK.includes(name) ? {} : { tags: "deep" });
const { advice: HEAL_ADVICE } = kv.catch_up;

describe("an exam blames SHA-256, large values or heal() only if the bug is there", () => {
  for (const lab of [kv, zab]) {
    for (const bug of lab.bugs) {
      for (const outputs of ["hashes only", "all outputs"] as const) {
        const name = `${lab.id} ${bug.id}, ${outputs}`;
        test(name, optionsFor(name), async () => {
          const suite = await loadAutoSuite(lab);
          const { exam, log } = await examineProgram(lab, buggyProgram(lab, bug, outputs), {
            suite,
          });
          expect(exam.totals.trouble, log).toBe(0);
          if (QUICK.includes(name)) expect(exam.totals.failed).toBeGreaterThan(0);
          const { hash, property } = findPatterns(exam);
          expect([hash, property], log).toEqual([undefined, undefined]);
          expect(log.includes(HEAL_ADVICE), log).toBe(IN_HEAL.includes(bug.id));
        });
      }
    }
  }
});

describe("a follower that has committed past the heal gets no advice on heal()", () => {
  const followers = [
    "--seed 7 --ops 40 --keys 8 --scenario partition --replica 1",
    "--seed 7 --ops 40 --keys 8 --scenario partition --replica 4",
    "--seed 3 --ops 200 --keys 32 --scenario partition --replica 3",
  ].map((flags) => scenarioOfFlags(kv, flags));
  const COMMIT_NOTHING = ["no-commit-count", "nothing-proposed"];

  for (const bug of kv.bugs.filter(({ id }) => ![...IN_HEAL, ...COMMIT_NOTHING].includes(id))) {
    test(bug.id, optionsFor(bug.id), async () => {
      for (const scenario of followers) {
        const context = { registry: REGISTRY, until: "bugs" } as const;
        const report = await verify(await expected(scenario), dumpWithBug(scenario, bug), context);
        const text = renderText(report);
        expect(text).not.toContain(HEAL_ADVICE);
        if (report.verdict !== "match") expect(text).toContain(bug.id);
      }
    });
  }
});
