import { describe, expect, test } from "vitest";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { afterStep, scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { withGuess } from "../../../src/report/dump/guessed_report.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText } from "../../../src/report/text.ts";
import { expectSameAdvice } from "../../exam/answer/advice_law.ts";
import { examineProgram } from "../../exam/store_job.ts";
import { applyEntry, decodeDraws, runStore } from "../../support/simple_store.ts";

const A = "--seed 42 --ops 500 --keys 32 --scenario default";

const dumpOf = (porting, flags = A) =>
  new Uint8Array(runStore({ has: ["dump", "replica", "stop"], porting }, `${flags} --dump`).stdout);

async function reportOn(dump, scenario = scenarioOfFlags(kv, A), until = "alignment") {
  return verify(await expected(scenario), dump, { registry: REGISTRY, until });
}

const originOf = async (porting, flags = A) =>
  (await reportOn(dumpOf(porting, flags), scenarioOfFlags(kv, flags))).origin;

/** Changes the values of the first `count` entries in scenario A's dump. */
function changeValues(count: number, change: (value: bigint) => bigint) {
  return {
    dump(dump: Buffer) {
      for (let i = 0, at = 28; i < count; i++, at += 8) {
        at += 8 + dump.readUInt32LE(at);
        dump.writeBigUInt64LE(change(dump.readBigUInt64LE(at)), at);
      }
      return dump;
    },
  };
}

const KEEPS_VALUE = {
  apply: (state, key, value) =>
    applyEntry(state, key, value === null ? null : (state.get(key) ?? value)),
};
const WRONG_DRAWS = { multipliers: [0xbf58746d1ce4e7b5n, 0x94d049bb133111ebn] };
const IGNORES_DEL = { apply: (state, key, value) => value !== null && state.set(key, value) };
const renaming = (rename) => ({
  decode: (draws, keys) => [rename(draws[1] % keys), decodeDraws(draws, keys)[1]],
});

test("the counts and the example describe a Put that keeps the old value", async () => {
  const report = await reportOn(dumpOf(KEEPS_VALUE));
  expect(reportSchema.parse(report).origin.counts).toEqual({
    correct: 7,
    replaced: 18,
    deleted: 0,
    drawn_by_del: 0,
    other_key: 0,
    never_written: 0,
    missing: 0,
  });
  expect(renderText(report)).toContain(`
  origin    18 of your 25 entries hold the value of an earlier Put of their key; 7 are correct.
            For example, k0 is 7562, from operation 284. Operation 482 should have replaced it.
  check     Check that a Put replaces the old value.
`);
});

test.each([
  ["a Del does nothing", IGNORES_DEL, "deleted", /a Del removes/],
  [
    "a Del stores its value",
    { decode: ([, r2, r3], keys) => decodeDraws([0n, r2, r3], keys) },
    "drawn_by_del",
    /kind is decoded/,
  ],
  ["keys begin at 1", renaming((number) => `k${number + 1n}`), "other_key", /the key is computed/],
  ["three values are wrong", changeValues(3, (value) => value + 1n), "never_written", /the value/],
  [
    "the generator is wrong",
    WRONG_DRAWS,
    "never_written",
    /splitmix64.* 0x28d3c9252e01f1bf, 0x488e98293832f91f and 0x8e6e25fde867f756, so operation 0 is Put k31 = 310\.$/,
  ],
])("the check points to the bug if %s", async (_, porting, kind, check) => {
  const origin = await originOf(porting);
  expect(origin.counts[kind]).toBeGreaterThanOrEqual(3);
  expect(origin.check.join(" ")).toMatch(check);
});

test.each([
  ["only two values are wrong", changeValues(2, (value) => value + 1n)],
  ["commit_index is wrong", { ...KEEPS_VALUE, dump: (dump) => dump.fill(9, 8, 9) }],
  ["every value is the last one", changeValues(25, () => 3482n)],
  ["two origins are common", { ...KEEPS_VALUE, ...changeValues(8, (value) => value + 1n) }],
  ["the keys can't be drawn", { ...WRONG_DRAWS, ...renaming((number) => `key${number}`) }],
  [
    "many entries are correct, but some keys and values are wrong",
    {
      apply: (state, key, value) => applyEntry(state, key, value ?? (state.has(key) ? null : 0n)),
    },
  ],
])("there are counts, but no check, if %s", async (_, porting) => {
  expect(await originOf(porting)).toMatchObject({ check: [] });
});

test.each([
  ["a follower", KEEPS_VALUE, `${A} --replica 1`],
  ["a truncated dump", { ...KEEPS_VALUE, dump: (dump) => dump.subarray(0, -1) }, A],
  ["a wrong magic", { ...KEEPS_VALUE, dump: (dump) => dump.fill(65, 7, 8) }, A],
  ["a wrong value_len", { ...KEEPS_VALUE, dump: (dump) => dump.fill(7, 0x22, 0x23) }, A],
  ["correct entries in another order", { order: (keys) => keys.reverse() }, A],
  ["correct entries, of which some are missing", { order: (keys) => keys.slice(5) }, A],
  ["201 operations per key", KEEPS_VALUE, "--seed 42 --ops 1005 --keys 5 --scenario default"],
  ["501 keys", KEEPS_VALUE, "--seed 42 --ops 1000 --keys 501 --scenario default"],
])("there is no origin for %s", async (_, porting, flags) => {
  const report = await reportOn(dumpOf(porting, flags), scenarioOfFlags(kv, flags));
  expect([report.verdict === "match", report.origin]).toEqual([false, undefined]);
});

test.each(["--ops 1000 --keys 5", "--ops 1000 --keys 500"])(
  "%s is within the limits",
  async (size) => {
    expect(await originOf(KEEPS_VALUE, `--seed 42 ${size} --scenario default`)).toBeDefined();
  },
);

describe("only committed operations count", () => {
  const CUT = "--seed 42 --ops 500 --keys 32 --scenario partition";
  test.each([
    ["--after", afterStep(scenarioOfFlags(kv, A), "199"), 200],
    ["--stop heal", scenarioOfFlags(kv, `${CUT} --stop heal`), 375],
    ["a cut without a quorum", scenarioOfFlags(kv, `${CUT} --cut 2,3,4 --cut-until 500`), 125],
  ])("with %s", async (_, scenario, committed) => {
    const shorter = A.replace("500", String(committed));
    const { sentence, ...rest } = await originOf(KEEPS_VALUE, shorter);
    expect((await reportOn(dumpOf(KEEPS_VALUE, shorter), scenario)).origin).toEqual({
      ...rest,
      sentence: `${sentence} This covers only the ${committed} committed operations.`,
    });
  });

  test.each([0, 125])(
    "so a program that commits without a quorum from %i on gets no origin",
    async (from) => {
      const scenario = scenarioOfFlags(kv, `${CUT} --cut 2,3,4 --cut-from ${from} --cut-until 500`);
      const { verdict, origin } = await reportOn(dumpOf({}), scenario);
      expect([verdict, origin]).toEqual(["mismatch", undefined]);
    },
  );
});

test("a key that isn't a word is quoted, escaped and truncated", async () => {
  const { example } = await originOf(renaming((number) => `\x1b[2J${"x".repeat(40)}${number}`));
  expect(example).toMatch(/^For example, "\\x1b\[2Jx{20}\.\.\." is \d+, /);
});

describe("a report", () => {
  const labelsOf = (text: string) =>
    text.match(/(?<=^ *)(origin|check|cause +\w+ \w+|cause +\w+:)/gm);

  test("names the runbook row, but gives the check instead of its advice", async () => {
    const report = await reportOn(dumpOf(KEEPS_VALUE));
    const advice = report.first_divergence.culprit.text;
    expect(renderText(report)).toMatch(/^ +runbook +Assay's row "a value"; --details/m);
    expect(renderText(report, undefined, true)).toContain(advice);
    expect(expectSameAdvice(report).named).toEqual(report.origin.check);
  });

  test("keeps the runbook's advice beside the counts alone", async () => {
    const report = await reportOn(dumpOf(changeValues(2, (value) => value + 1n)));
    expect(labelsOf(renderText(report))).toEqual(["origin"]);
    expect(renderText(report)).toContain(report.first_divergence.culprit.text);
  });

  test("has the origin beside a partial cause in its details, but not beside a whole one", async () => {
    const signed = { shift: (value, bits) => BigInt.asUintN(64, BigInt.asIntN(64, value) >> bits) };
    const [partial, whole] = await Promise.all(
      [signed, IGNORES_DEL].map(async (porting) =>
        renderText(await reportOn(dumpOf(porting), undefined, "bugs"), undefined, true),
      ),
    );
    expect(partial).toMatch(/^ +origin .*^ +cause +in part/ms);
    expect(whole).toContain("(del-ignored)");
    expect(labelsOf(whole)).not.toContain("origin");
  });

  test("has no origin if the scenario is a guess", async () => {
    const report = await reportOn(dumpOf(KEEPS_VALUE));
    const guess = { others: [] };
    expect(withGuess(report, guess)).not.toHaveProperty("origin");
    expect(labelsOf(renderText({ ...report, guess }))).toBeNull();
  });

  test("of an exam shows the origin once, and names no cause for it", async () => {
    const program = (line: string) => runStore({ has: ["dump"], porting: KEEPS_VALUE }, line);
    const { log } = await examineProgram(kv, program, { suite: kv.suites[0] });
    expect(labelsOf(log)).toEqual(["origin", "check"]);
  });
});
