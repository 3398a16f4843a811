import { describe, expect, test } from "vitest";
import { examSchema } from "../../../src/exam/exam.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { asText, verify } from "../../../src/library.ts";
import { runStore } from "../../support/simple_store.ts";
import { examineStore } from "../store_job.ts";

const [PUBLISHED, BASIC] = ["published", "basic"].map((id) => kv.suites.find((s) => s.id === id));
const STUCK = "heal() ends all commits";

function check(ops: number, { output = "--dump", replica = 0 } = {}) {
  const flags = `--seed 1 --ops ${ops} --keys 8 --scenario partition --replica ${replica}`;
  const { stdout } = runStore(
    { has: ["dump", "replica"], slip: STUCK },
    `${flags} ${output}`.trim(),
  );
  const parameters = { seed: "1", ops, keys: 8, workload: "partition", replica };
  return verify({ lab: "kv", parameters }, stdout);
}

describe("one dump", () => {
  test.each([{}, { output: "" }, { replica: 3 }])(
    "that is the state at the heal points to heal(), and to nothing else: %j",
    async (options) => {
      const report = await check(8, options);
      expect(report.answer).toMatch(
        /^ +progress .* at heal\(\), in operation 6: .*Check that heal/m,
      );
      expect(report.answer).not.toMatch(/^ +(cause|if so|origin|check) /m);
      expect(report.cause?.is_weak ?? true).toBe(true);
    },
  );

  test("keeps the causes that reproduce it in the details", async () => {
    expect(asText(await check(8), { details: true })).toContain("(wrong-step)");
  });

  test("doesn't blame heal() if the loop may just end one operation early", async () => {
    expect((await check(4)).progress).toBeUndefined();
  });

  test("doesn't blame heal() for the initial state", async () => {
    const { stdout } = runStore({ has: ["dump"] }, "--seed 1 --ops 0 --keys 8 --dump");
    const parameters = {
      seed: "1",
      ops: 8,
      keys: 8,
      workload: "partition",
      cut_from: 0,
      cut_until: 0,
    };
    const report = await verify({ lab: "kv", parameters }, stdout);
    expect([report.verdict, report.progress]).toEqual(["mismatch", undefined]);
  });
});

describe("an exam", () => {
  test.each([
    [["dump"], PUBLISHED],
    [[], PUBLISHED],
    [["dump"], BASIC],
  ])("leads with heal(), for a program with %j (%#)", async (has, suite) => {
    const { exam, log } = await examineStore({ has, slip: STUCK }, { suite });
    expect(log.split("\n")[1]).toMatch(/^progress .* exactly the correct state at heal\(\)/);
    expect(log).not.toMatch(/not found|may be correct|^next/m);
    examSchema.parse(exam);
  });

  test("clears heal() if runs without it fail too", async () => {
    const slip = "only three acks commit";
    const { exam, log } = await examineStore({ has: ["dump"], slip }, { suite: PUBLISHED });
    expect(exam.cases.map(({ report }) => report.progress)).toEqual([undefined, undefined]);
    expect(log).not.toContain("heal()");
  });
});
