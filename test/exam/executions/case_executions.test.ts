import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import {
  deriveCaseOutputs,
  planCustomCase,
  stateIn,
} from "../../../src/exam/executions/case_executions.ts";
import { OutputCollector, planExecution } from "../../../src/exam/executions/execution_plan.ts";
import { uncheckedOutput } from "../../../src/exam/executions/outputs.ts";
import { decideCase } from "../../../src/exam/verdict/decide_case.ts";
import {
  BUILT_IN,
  CUSTOM,
  CUSTOM_EITHER,
  collect,
  DUMP_HASH,
  OTHER_DUMP,
  WITH_FLAGS,
} from "./collected_case.ts";
import {
  bytesOf,
  DUMP,
  exited,
  goPanic,
  OTHER_HASH,
  printed,
  SANITIZER,
  summarize,
  USAGE,
} from "./executions.ts";
import { DECLINED, RIGHT } from "./outputs.ts";

const [REFUSAL, CRASH] = [exited(2), exited(139)];
const [OWN_HASH, OWN_DUMP] = [printed(DUMP_HASH), printed(DUMP)];
const WRONG_DIGESTS = printed("0 a\n1 x\n");
const USAGE_HASH = await sha256Hex(bytesOf(USAGE));
const UNCHECKED = { ...CRASH, output: uncheckedOutput("") };
const panicked = (why: string) => exited(2, "", goPanic(why));

/** Returns the case's outcome, and the outputs that the program declined. */
async function decide(testCase, changes, collector?) {
  const { outputs } = await collect(testCase, changes, collector);
  const declined = ["hash", "dump", "digests"].filter((name) => outputs[name]?.isDeclined);
  return [decideCase(outputs).outcome, ...declined].join(" ");
}

test.each([
  ["a correct program", {}, "passed"],
  ["refused flags", { dump: REFUSAL, digests: REFUSAL }, "passed dump digests"],
  ["a crash with --dump", { dump: CRASH }, "trouble"],
  ["the same crash with an unknown flag", { dump: CRASH, unknown: CRASH }, "passed dump"],
  ["another crash with an unknown flag", { dump: CRASH, unknown: exited(134) }, "trouble"],
  ["a crash, and no run with an unknown flag", { dump: CRASH, unknown: null }, "trouble"],
  ["a crash with --digests", { digests: CRASH }, "trouble"],
  ["--digests crashing like an unknown flag", { digests: CRASH, unknown: CRASH }, "passed digests"],
  ["an unchecked dump", { dump: UNCHECKED, digests: CRASH, unknown: CRASH }, "trouble digests"],
  ["usage instead of a dump", { dump: printed(USAGE) }, "failed"],
  ["usage for any unknown flag", { dump: printed(USAGE), unknown: printed(USAGE) }, "passed dump"],
  [
    "a wrong binary dump for any flag",
    { dump: printed(OTHER_DUMP), digests: CRASH, unknown: printed(OTHER_DUMP) },
    "failed",
  ],
  ["the hash for every flag", { dump: OWN_HASH, digests: OWN_HASH }, "passed dump digests"],
  ["another hash with --dump", { dump: printed(OTHER_HASH) }, "trouble"],
  ["nothing with --digests", { digests: printed("") }, "trouble"],
  ["other text for any flag", { digests: printed("one"), unknown: printed("other") }, "trouble"],
  ["wrong digests for any flag", { digests: WRONG_DIGESTS, unknown: WRONG_DIGESTS }, "failed"],
  [
    "no hash, and usage for any flag",
    { hash: REFUSAL, dump: printed(USAGE), unknown: printed(USAGE) },
    "trouble hash dump",
  ],
  ["only a posted text dump", { hash: null, dump: printed(USAGE) }, "failed"],
  ["only a posted dump", { hash: null }, "passed"],
  ["only a dump", { hash: REFUSAL, digests: REFUSAL }, "passed hash digests"],
  ["only a dump, and a crash with --digests", { hash: REFUSAL, digests: CRASH }, "trouble hash"],
  [
    "only a dump, which changes with the memory",
    { hash: REFUSAL, perturbed: printed(OTHER_DUMP) },
    "failed hash",
  ],
  ["only a dump, and a crash from the memory", { hash: REFUSAL, perturbed: CRASH }, "trouble hash"],
  ["only a dump, and no perturbed run", { hash: REFUSAL, perturbed: null }, "passed hash"],
  ["the dump without --dump", { hash: OWN_DUMP }, "passed hash"],
  ["other bytes without --dump", { hash: printed(OTHER_DUMP) }, "trouble"],
  [
    "a malformed hash for every flag",
    { hash: printed(`${DUMP_HASH}\n`), dump: printed(`${DUMP_HASH}\n`) },
    "trouble",
  ],
  [
    "the dump for every flag",
    { hash: OWN_DUMP, digests: OWN_DUMP, unknown: OWN_DUMP },
    "passed hash digests",
  ],
  ["the dump for --digests only", { hash: OWN_DUMP, digests: OWN_DUMP }, "trouble hash"],
  [
    "the dump for an unknown flag only",
    { hash: OWN_DUMP, digests: CRASH, unknown: OWN_DUMP },
    "trouble hash",
  ],
  ["a crash without --dump", { hash: CRASH }, "trouble"],
  ["a stable wrong hash", { hash: printed(OTHER_HASH) }, "trouble"],
  [
    "a hash that changes in the last repeat",
    { hash: printed(OTHER_HASH), again4: OWN_HASH },
    "failed",
  ],
  ["a wrong hash, and missing repeats", { hash: printed(OTHER_HASH), again: null }, "trouble"],
  ["no result at all", { hash: null, dump: null }, "trouble"],
])(
  "a built-in lab excuses only a flag that is unknown to the program: %s",
  async (_, changes, verdict) => {
    expect(await decide(BUILT_IN, changes)).toBe(verdict);
  },
);

test("a crash in a repeat replaces the hash", async () => {
  const { outputs } = await collect(BUILT_IN, { hash: printed(OTHER_HASH), again2: CRASH });
  expect(summarize(outputs.hash)).toBe("crashed");
});

const HASH_ONLY = { ...CUSTOM, required: "hash", outputs: ["hash", "digests"] };
const NEEDS_DUMP = { ...CUSTOM_EITHER, mayNeedDump: true };
const TO_FILE = { ...CUSTOM, writesFile: true };
const LARGE = { ...BUILT_IN, isLarge: true };

test.each([
  ["a correct dump", CUSTOM, {}, "passed"],
  ["only a posted text dump", CUSTOM_EITHER, { hash: null, dump: printed(USAGE) }, "failed"],
  ["a wrong dump", CUSTOM, { dump: printed(USAGE) }, "failed"],
  [
    "a wrong text dump with its hash",
    CUSTOM_EITHER,
    { hash: printed(USAGE_HASH), dump: printed(USAGE), digests: CRASH, unknown: printed(USAGE) },
    "failed",
  ],
  ["a dump without digests", CUSTOM, { digests: REFUSAL }, "passed digests"],
  [
    "a required dump that crashes like an unknown flag",
    CUSTOM,
    { dump: CRASH, unknown: CRASH },
    "trouble",
  ],
  [
    "a time for any flag",
    CUSTOM,
    { digests: printed("at 9"), unknown: printed("at 10") },
    "passed digests",
  ],
  ["a time for --digests only", CUSTOM, { digests: printed("at 9") }, "trouble"],
  [
    "a time, and nothing for an unknown flag",
    CUSTOM,
    { digests: printed("at 9"), unknown: printed("") },
    "trouble",
  ],
  [
    "a time, and usage for an unknown flag",
    CUSTOM,
    { digests: printed("at 9"), unknown: exited(2, USAGE) },
    "trouble",
  ],
  [
    "broken digests",
    CUSTOM,
    { digests: printed("0 a\n2 b\n"), unknown: printed("at 10") },
    "trouble",
  ],
  [
    "wrong digests for any flag",
    CUSTOM,
    { digests: WRONG_DIGESTS, unknown: WRONG_DIGESTS },
    "failed",
  ],
  ["no digests on stdout", CUSTOM, { digests: printed("") }, "trouble"],
  ["no digests on a redirected stdout", TO_FILE, { digests: printed("") }, "passed digests"],
  ["broken digests beside a file", TO_FILE, { digests: printed("0 a\n2 b\n") }, "trouble"],
  ["a silent crash beside a file", TO_FILE, { digests: CRASH }, "trouble"],
  [
    "an empty optional dump beside a file",
    { ...BUILT_IN, writesFile: true },
    { dump: printed("") },
    "trouble",
  ],
  ["a correct hash", HASH_ONLY, {}, "passed"],
  ["a refused hash", HASH_ONLY, { hash: REFUSAL }, "trouble hash"],
  [
    "a hash, and usage for any flag",
    CUSTOM_EITHER,
    { dump: printed(USAGE), unknown: printed(USAGE) },
    "passed dump",
  ],
  [
    "a wrong text dump for any flag",
    CUSTOM_EITHER,
    { hash: printed(USAGE), dump: printed(USAGE), digests: CRASH, unknown: printed(USAGE) },
    "failed hash",
  ],
  ["a crash without --dump", CUSTOM_EITHER, { hash: CRASH }, "trouble"],
  ["a crash without a needed --dump", NEEDS_DUMP, { hash: CRASH }, "passed hash"],
  [
    "a refusal after output without a needed --dump",
    NEEDS_DUMP,
    { hash: exited(2, DUMP) },
    "passed hash",
  ],
  [
    "a sanitizer without a needed --dump",
    NEEDS_DUMP,
    { hash: exited(1, "", SANITIZER) },
    "trouble",
  ],
  ["a timeout without a needed --dump", NEEDS_DUMP, { hash: exited(124) }, "trouble"],
  ["a dump without a needed --dump", NEEDS_DUMP, { hash: OWN_DUMP }, "passed hash"],
])(
  "a custom lab excuses only what its output mode allows: %s",
  async (_, testCase, changes, verdict) => {
    expect(await decide(testCase, changes)).toBe(verdict);
  },
);

test.each([
  ["exit code 2", LARGE, exited(2), exited(1), "declined refused"],
  ["the code of an unknown flag", LARGE, exited(1), exited(1), "declined refused"],
  ["a message", LARGE, exited(1, "", "not supported"), exited(2), "declined refused"],
  ["another error", LARGE, exited(1), exited(2), "crashed"],
  ["an error, if unknown flags are ignored", LARGE, exited(1), printed(DUMP_HASH), "crashed"],
  [
    "the code of an unknown flag in another case",
    BUILT_IN,
    exited(1),
    exited(1),
    "declined crashed",
  ],
  ["another error in another case", BUILT_IN, exited(1), exited(2), "crashed"],
  ["a crash", LARGE, CRASH, exited(2), "crashed"],
  ["an error after output", LARGE, exited(1, DUMP), exited(1), "crashed"],
])(
  "only the large run may be refused for its size: %s",
  async (_, testCase, execution, unknown, summary) => {
    for (const name of ["hash", "dump"]) {
      const { outputs } = await collect(testCase, { [name]: execution, unknown });
      expect(summarize(outputs[name]), name).toBe(summary);
    }
  },
);

test("the large run's unknown flag is tried in a small scenario", () => {
  expect(planExecution(LARGE, "unknown").flags).toMatch(/^--seed 42 .* --no-such-flag$/);
});

const CRASHING = { dump: CRASH, unknown: CRASH };
const everywhere = (execution) => ({
  hash: execution,
  dump: execution,
  digests: execution,
  unknown: execution,
});

test.each([
  ["the same crash", CRASHING, { dump: CRASH }, "passed dump"],
  ["another crash", CRASHING, { dump: exited(134) }, "trouble"],
  [
    "each case's dump",
    everywhere(printed(OTHER_DUMP)),
    everywhere(OWN_DUMP),
    "passed hash digests",
  ],
  ["a dump, though unknown flags crash", CRASHING, everywhere(OWN_DUMP), "trouble hash"],
])(
  "an earlier case shows how unknown flags are treated: %s",
  async (_, earlier, changes, verdict) => {
    const collector = new OutputCollector();
    await collect(BUILT_IN, earlier, collector);
    expect(await decide(BUILT_IN, { ...changes, unknown: null }, collector)).toBe(verdict);
  },
);

const PROBE = { ...WITH_FLAGS, isProbe: true };
const NO_STATE = { hash: REFUSAL, dump: REFUSAL };
const ANY_FLAG = { hash: OWN_DUMP, "bare-unknown": OWN_DUMP };

test.each([
  ["a correct program", PROBE, {}, false],
  ["the hash of an unknown flag", PROBE, { "bare-unknown": OWN_HASH }, true],
  ["a dump that the flags change", PROBE, ANY_FLAG, false],
  ["a dump that the flags don't change", PROBE, { ...ANY_FLAG, "bare-dump": OWN_DUMP }, true],
  [
    "the same dump, but unknown flags are refused",
    PROBE,
    { hash: OWN_DUMP, "bare-dump": OWN_DUMP },
    false,
  ],
  ["no bare dump to compare with", PROBE, { ...ANY_FLAG, "bare-dump": null }, false],
  ["a refusal", WITH_FLAGS, NO_STATE, true],
  ["a refusal without optional flags", BUILT_IN, NO_STATE, false],
  [
    "a refusal of every run",
    WITH_FLAGS,
    { ...NO_STATE, bare: REFUSAL, "bare-dump": REFUSAL },
    undefined,
  ],
  ["a refusal, with only a hash", WITH_FLAGS, { ...NO_STATE, "bare-dump": REFUSAL }, true],
  ["a refusal, with only a dump", WITH_FLAGS, { ...NO_STATE, bare: REFUSAL }, true],
  ["a refusal, and no bare runs", WITH_FLAGS, { ...NO_STATE, bare: null, "bare-dump": null }, true],
  ["a crash", WITH_FLAGS, { hash: CRASH }, false],
  ["a crash, with only a dump", WITH_FLAGS, { hash: REFUSAL, bare: REFUSAL, dump: CRASH }, false],
  ["the crash of an unknown flag", WITH_FLAGS, { hash: CRASH, "bare-unknown": CRASH }, true],
  [
    "a crash in every run",
    WITH_FLAGS,
    { hash: CRASH, bare: CRASH, "bare-unknown": CRASH },
    undefined,
  ],
  [
    "a panic on one flag",
    WITH_FLAGS,
    { hash: panicked("--replica"), "bare-unknown": panicked("--no-such-flag") },
    true,
  ],
  [
    "a malformed hash, and no --dump",
    WITH_FLAGS,
    { hash: printed(`${DUMP_HASH}\n`), dump: REFUSAL },
    false,
  ],
  [
    "usage in every run",
    WITH_FLAGS,
    { hash: printed(USAGE), bare: printed(USAGE), "bare-unknown": printed(USAGE), dump: CRASH },
    false,
  ],
  ["no result", WITH_FLAGS, { hash: null, dump: null }, undefined],
])(
  "a scenario's flags are declined only if they alone are at fault: %s",
  async (_, testCase, changes, refuses) => {
    expect((await collect(testCase, changes)).outputs.refusesFlags).toBe(refuses);
  },
);

test.each([
  [{ hash: { execution: OWN_HASH, output: RIGHT } }, "hash"],
  [
    {
      hash: { execution: OWN_HASH, output: RIGHT },
      dump: { execution: REFUSAL, output: DECLINED },
    },
    "hash",
  ],
  [
    { hash: { execution: OWN_HASH, output: RIGHT }, dump: { execution: OWN_DUMP, output: RIGHT } },
    "dump",
  ],
  [{ hash: { execution: REFUSAL, output: DECLINED }, dump: { execution: REFUSAL } }, "dump"],
  [{ hash: { execution: REFUSAL, output: DECLINED } }, "hash"],
])("the state comes from a given dump, else from the hash (%#)", (executions, name) => {
  expect(stateIn(executions)).toBe(executions[name]);
});

test("a posted result that hasn't been read yet never passes", () => {
  const unread = { execution: OWN_HASH };
  const outputs = deriveCaseOutputs(BUILT_IN, { hash: unread, dump: unread, digests: unread });
  expect(decideCase(outputs).outcome).toBe("trouble");
});

test.each([
  [
    {},
    "P",
    true,
    { required: "dump", outputs: ["dump", "digests"], input: undefined, writesFile: false },
  ],
  [{}, "P", false, { outputs: ["dump"] }],
  [{}, "P {dump}", true, { required: "dump", writesFile: true }],
  [{ prints: "hash" }, "P", true, { required: "hash", outputs: ["hash", "digests"] }],
  [
    { prints: "either" },
    "P",
    false,
    { required: "either", outputs: ["hash", "dump"], mayNeedDump: undefined },
  ],
  [{ prints: "either" }, "P {dump}", false, { required: "dump" }],
  [{ prints: "either", mayNeedDump: true }, "P", false, { mayNeedDump: true }],
  [{ prints: "either", mayHaveFormerRules: true }, "P", false, { mayNeedDump: true }],
  [{ prints: "hash", mayNeedDump: true }, "P", false, { mayNeedDump: false }],
  [{ input: {} }, "P", true, { input: "valid", outputs: ["dump"] }],
  [{ input: {}, isRejected: true }, "P", true, { input: "invalid", outputs: ["dump"] }],
])("the case %j of %s, with digests (%s), needs %j", (testCase, command, wantsDigests, plan) => {
  expect(planCustomCase({ flags: "", ...testCase }, wantsDigests, command)).toMatchObject(plan);
});
