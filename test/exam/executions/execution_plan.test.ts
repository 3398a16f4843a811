import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import {
  OutputCollector,
  planCase,
  planExecution,
} from "../../../src/exam/executions/execution_plan.ts";
import { uncheckedOutput } from "../../../src/exam/executions/outputs.ts";
import { readFailedExecution } from "../../../src/exam/executions/read_outputs.ts";
import { TimeoutLimit } from "../../../src/exam/verdict/timeouts.ts";
import {
  BARE_FLAGS,
  BUILT_IN,
  CUSTOM,
  CUSTOM_EITHER,
  collect,
  DUMP_HASH,
  OTHER_DUMP,
  WITH_FLAGS,
} from "./collected_case.ts";
import { exited, OTHER_HASH, printed, stopped, USAGE } from "./executions.ts";
import { CRASHED, failing, RIGHT } from "./outputs.ts";

/** An execution that isn't planned is an output that isn't checked. */

const [REFUSAL, CRASH, WRONG_HASH] = [exited(2), exited(139), printed(OTHER_HASH)];
const KILLED = { ...CRASH, ending: { code: null, signal: "SIGKILL" } };
const HASH_ONLY = { ...BUILT_IN, outputs: ["hash"] };
const DUMPS_IF_WRONG = { ...HASH_ONLY, dumpsIfWrong: true };
const [ALL, BARE] = ["hash dump digests", "bare bare-unknown"];

test.each([
  ["a correct program", BUILT_IN, {}, ALL],
  ["a hash", HASH_ONLY, {}, "hash"],
  ["a wrong hash", HASH_ONLY, { hash: WRONG_HASH }, "hash"],
  ["a correct hash that needs no dump", DUMPS_IF_WRONG, {}, "hash"],
  ["a missing hash that needs no dump", DUMPS_IF_WRONG, { hash: null }, "hash"],
  ["a crash that needs no dump", DUMPS_IF_WRONG, { hash: CRASH }, "hash"],
  [
    "a wrong hash that needs a dump",
    DUMPS_IF_WRONG,
    { hash: WRONG_HASH, dump: printed(OTHER_DUMP) },
    "hash dump",
  ],
  [
    "a wrong hash of a correct dump",
    BUILT_IN,
    { hash: WRONG_HASH },
    `${ALL} again again2 again3 again4`,
  ],
  [
    "a hash that changes",
    BUILT_IN,
    { hash: WRONG_HASH, again: printed(DUMP_HASH) },
    `${ALL} again`,
  ],
  ["a wrong hash in a custom lab", CUSTOM_EITHER, { hash: WRONG_HASH }, ALL],
  ["a malformed hash", BUILT_IN, { hash: printed(`${DUMP_HASH}\n`) }, ALL],
  ["only a dump", BUILT_IN, { hash: REFUSAL }, `${ALL} perturbed`],
  ["only a wrong dump", BUILT_IN, { hash: REFUSAL, dump: printed(OTHER_DUMP) }, ALL],
  ["only a dump in a custom lab", CUSTOM_EITHER, { hash: REFUSAL }, ALL],
  ["a refused hash that is required", { ...BUILT_IN, required: "hash" }, { hash: REFUSAL }, "hash"],
  ["no state", BUILT_IN, { hash: REFUSAL, dump: REFUSAL }, "hash dump"],
  ["a crash", BUILT_IN, { hash: CRASH }, "hash"],
  ["a crash in a custom lab", CUSTOM, { dump: CRASH }, "dump"],
  ["a refused dump", BUILT_IN, { dump: REFUSAL }, ALL],
  ["a crash with --dump", BUILT_IN, { dump: CRASH }, "hash dump unknown digests"],
  ["usage with --dump", BUILT_IN, { dump: printed(USAGE) }, "hash dump unknown digests"],
  ["the hash with --dump", BUILT_IN, { dump: printed(DUMP_HASH) }, ALL],
  ["a crash with --digests", BUILT_IN, { digests: CRASH }, `${ALL} unknown`],
  ["a kill", BUILT_IN, { dump: KILLED }, "hash dump"],
  ["a timeout with --dump", BUILT_IN, { dump: stopped("timed-out") }, "hash dump digests"],
  ["a probe", { ...WITH_FLAGS, isProbe: true }, {}, `hash ${BARE} bare-dump dump digests`],
  ["a probe of the hash", { ...HASH_ONLY, isProbe: true }, {}, `hash ${BARE}`],
  ["optional flags", WITH_FLAGS, {}, ALL],
  ["optional flags, with only a dump", WITH_FLAGS, { hash: REFUSAL }, `${ALL} perturbed`],
  ["refused flags", WITH_FLAGS, { hash: REFUSAL, dump: REFUSAL }, `hash dump ${BARE} bare-dump`],
  ["a crash with flags", WITH_FLAGS, { hash: CRASH }, `hash ${BARE}`],
  ["a crash in the large run", { ...WITH_FLAGS, isLarge: true }, { hash: CRASH }, "hash"],
  ["a timeout with flags", WITH_FLAGS, { hash: exited(124) }, "hash"],
  ["a missing program", WITH_FLAGS, { hash: exited(127) }, "hash"],
  [
    "an oracle that is down",
    WITH_FLAGS,
    { hash: { ...CRASH, output: uncheckedOutput("") } },
    "hash",
  ],
])("a case runs what its verdict needs: %s", async (_, testCase, changes, ran) => {
  expect((await collect(testCase, changes)).ran).toBe(ran);
});

test.each([
  [BUILT_IN, ["dump"], "hash digests"],
  [BUILT_IN, ["digests"], "hash dump"],
  [CUSTOM, ["dump", "digests"], "dump"],
])("--without omits only optional outputs (%#)", async (testCase, without, ran) => {
  expect((await collect(testCase, {}, new OutputCollector({ without }))).ran).toBe(ran);
});

test.each([
  [BUILT_IN, {}, "dump digests unknown"],
  [BUILT_IN, { probed: {} }, "dump digests"],
  [BUILT_IN, { probed: {}, probesEveryCase: true }, "dump digests unknown"],
  [{ ...HASH_ONLY, isProbe: true }, {}, BARE],
])("a job gets all executions of a pass at once (%#)", (testCase, options, names) => {
  const hash = { execution: printed(DUMP_HASH), output: RIGHT };
  const planned = planCase(testCase, { hash }, { isAtOnce: true, ...options });
  expect(planned.map(({ name }) => name).join(" ")).toBe(names);
});

test("a job repeats the unknown flag in every case only once one run has proved too few", async () => {
  const collector = new OutputCollector({ isAtOnce: true });
  const repeats: boolean[] = [];
  for (const changes of [{}, {}, { dump: CRASH }, {}])
    repeats.push((await collect(BUILT_IN, changes, collector)).ran.includes("unknown"));
  expect(repeats).toEqual([true, false, true, true]);
});

test("a known execution counts, and isn't repeated", async () => {
  const known = { dump: { execution: CRASH, output: CRASHED } };
  const { outputs } = await new OutputCollector().collect(CUSTOM, expect.unreachable, known);
  expect(outputs.dump).toBe(CRASHED);
});

test.each([
  ["hash", WITH_FLAGS.flags, "hash", true],
  ["again", WITH_FLAGS.flags, "hash", false],
  ["dump", WITH_FLAGS.flags, "dump", false],
  ["perturbed", WITH_FLAGS.flags, "dump", true],
  ["digests", WITH_FLAGS.flags, "digests", false],
  ["unknown", `${WITH_FLAGS.flags} --no-such-flag`, null, false],
  ["bare", BARE_FLAGS, null, false],
  ["bare-dump", `${BARE_FLAGS} --dump`, null, false],
  ["bare-unknown", `${BARE_FLAGS} --no-such-flag 1`, null, false],
])("the execution %s has the flags %s", (name, flags, output, isPerturbed) => {
  expect(planExecution(WITH_FLAGS, name)).toEqual({ name, flags, output, isPerturbed });
});

const OVERLONG = { ...stopped("bad-output"), isOverlong: true };

test.each([
  ["a timeout", { hash: failing("timed-out") }, 0, true],
  ["one timeout too few", { hash: failing("timed-out"), dump: failing("timed-out") }, 1, false],
  ["a timeout with --digests", { hash: RIGHT, digests: failing("timed-out") }, 0, true],
  [
    "too much output that declines a flag",
    { hash: RIGHT, dump: { ...readFailedExecution(OVERLONG), isDeclined: true } },
    0,
    false,
  ],
  ["too much output", { hash: readFailedExecution(OVERLONG) }, 0, true],
  ["malformed output", { hash: failing("bad-output") }, 0, false],
  ["a crash", { hash: CRASHED }, 0, false],
])("only enough cases with a timeout stop an exam: %s", (_, outputs, fewer, isReached) => {
  const limit = new TimeoutLimit();
  for (let i = fewer; i < LIMITS.timed_out_cases; i++) limit.add(outputs);
  expect(limit.isReached).toBe(isReached);
});
