import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import {
  checkDigestList,
  digestsByHash,
  readDigestList,
  readDumpOutput,
  readFailedExecution,
  readHash,
  readOptionalDump,
  readState,
  requireDump,
} from "../../../src/exam/executions/read_outputs.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { published } from "../../support/scenarios.ts";
import {
  bytesOf,
  DUMP,
  exited,
  goPanic,
  HASH,
  OTHER_HASH,
  printed,
  stopped,
  summarize,
  truncated,
  USAGE,
} from "./executions.ts";

const A = published(kv, "A");
const KV_DUMP = String.fromCharCode(...simulate(A).subarray(0, 40));

test.each([
  ["exit code 2", exited(2), "declined refused"],
  ["exit code 2 and usage", exited(2, USAGE), "declined refused"],
  ["exit code 2 after a hash", exited(2, HASH), "crashed"],
  ["exit code 1", exited(1), "crashed"],
  ["exit code 1 and a refusal", exited(1, "", "not supported"), "declined crashed"],
  ["exit code 1 after a dump", exited(1, DUMP), "crashed"],
  ["a panic", exited(2, "", goPanic("nil map")), "crashed"],
  ["a signal after a hash", exited(139, HASH), "crashed"],
  ["a timeout after a hash", exited(124, HASH), "timed-out"],
  ["a missing program", stopped("not-started"), "not-started"],
  ["a rejection after output", exited(1, DUMP, "", { input: {} }), "rejected"],
])("no reader takes an output from a failed run: %s", async (_, execution, summary) => {
  const outputs = await Promise.all([
    readFailedExecution(execution),
    readHash(execution, A),
    readDumpOutput(execution),
    readOptionalDump(execution),
    readDigestList(execution).then(({ output }) => output),
    ...["hash", "dump"].flatMap((name) =>
      [true, false].map((may) => readState(execution, name, may)),
    ),
  ]);
  expect(new Set(outputs.map(summarize))).toEqual(new Set([summary]));
  expect((await readDigestList(execution)).list).toBeNull();
});

test.each([
  ["64 digits", HASH, "given"],
  ["63 digits", HASH.slice(1), "bad-output"],
  ["65 digits", `${HASH}a`, "bad-output"],
  ["upper case", HASH.toUpperCase(), "bad-output"],
  ["a letter that isn't a digit", `${HASH.slice(1)}g`, "bad-output"],
  ["a newline", `${HASH}\n`, "bad-output"],
  ["a leading space", ` ${HASH}`, "bad-output"],
  ["a label", `hash: ${HASH}`, "bad-output"],
  ["a log line", `running\n${HASH}`, "bad-output"],
  ["a hash after long usage", `${USAGE}${HASH}`, "bad-output"],
  ["unknown binary data", `state${DUMP}`, "bad-output"],
  ["a dump", KV_DUMP, "declined bad-output"],
  ["usage", USAGE, "declined bad-output"],
  ["nothing", "", "declined bad-output"],
])(
  "a hash is exactly 64 lower-case digits, even if it is correct: %s",
  async (_, text, summary) => {
    for (const findExpected of [undefined, async () => HASH, async () => OTHER_HASH])
      expect(summarize(await readHash(printed(text), A, findExpected))).toBe(summary);
  },
);

test("output without a readable hash is reported beside the expected hash", async () => {
  const { failure } = await readHash(printed(HASH.slice(1)), A, async () => OTHER_HASH);
  expect(failure.hashes).toEqual({ expected: OTHER_HASH, printed: HASH.slice(1) });
});

test("a printed hash isn't correct until it has been compared", async () => {
  const outputs = [await readHash(printed(HASH), A), await readState(printed(HASH), "hash", true)];
  for (const output of outputs) expect(output).toMatchObject({ sha256: HASH, isExpected: null });
});

test.each([
  ["all bytes", printed(DUMP), null, undefined],
  ["text", printed("state"), null, "state"],
  ["long text", printed(USAGE), null, USAGE.slice(0, 80)],
  ["the start of text", truncated(printed(USAGE), HASH), HASH, USAGE.slice(0, 80)],
  ["text before a NUL", truncated(printed("state\0"), HASH), HASH, undefined],
])("a dump's hash covers the whole dump, given %s", async (_, execution, posted, text) => {
  const sha256 = posted ?? (await sha256Hex(execution.stdout));
  expect(await readDumpOutput(execution)).toEqual({
    kind: "given",
    sha256,
    isExpected: null,
    text,
  });
});

test.each([
  ["one byte", printed("\0"), {}, undefined],
  ["nothing", printed(""), {}, "bad-output"],
  ["nothing, for an input file", printed(""), { input: {} }, undefined],
  ["a posted dump that starts with a NUL", truncated(printed("\0")), {}, undefined],
  ["a crash", exited(139), {}, "crashed"],
  ["a timeout", stopped("timed-out"), {}, "timed-out"],
])("only an input file may have an empty dump: %s", (_, execution, caseKind, failure) => {
  for (const flag of [null, "--dump"])
    expect(requireDump(execution, caseKind, flag)).toMatchObject(
      failure ? { kind: "trouble", trouble: { kind: failure } } : execution,
    );
});

test("an empty dump gets the advice to flush the output", async () => {
  const failures = [
    ...[null, "--dump"].map((flag) => requireDump(printed(""), {}, flag).trouble),
    (await readOptionalDump(printed(""))).failure,
  ];
  expect(failures.map(({ message }) => message)).toEqual([
    "the program wrote an empty dump; check for an unflushed buffer",
    "the program printed nothing with --dump; check for an unflushed buffer",
    "with --dump, the program prints nothing; check for an unflushed buffer",
  ]);
});

test.each([
  ["a dump", printed(DUMP), "given"],
  ["nothing", printed(""), "bad-output"],
  ["a posted dump that starts with a NUL", truncated(printed("\0"), HASH), "given"],
  ["a hash", printed(HASH), "bad-output"],
  ["a hash line in upper case", printed(`${HASH.toUpperCase()}\r\n`), "bad-output"],
  ["63 digits", printed(HASH.slice(1)), "given"],
  ["65 digits", printed(`${HASH}a`), "given"],
  ["a hash and more", printed(`${HASH} x`), "given"],
  ["a posted hash and more", truncated(printed(`${HASH}\0`), HASH), "given"],
])("an optional dump is anything but nothing or a hash: %s", async (_, execution, summary) => {
  expect(summarize(await readOptionalDump(execution))).toBe(summary);
});

test.each([
  ["hash", false, HASH, "given"],
  ["hash", false, `${HASH}\n`, "bad-output"],
  ["hash", false, DUMP, "bad-output"],
  ["hash", true, `${HASH.toUpperCase()}\r\n`, "given"],
  ["hash", true, HASH.slice(1), "declined bad-output"],
  ["hash", true, DUMP, "declined bad-output"],
  ["hash", true, `${HASH}\0`, "declined bad-output"],
  ["dump", false, HASH, "given"],
  ["dump", true, HASH, "bad-output"],
  ["dump", true, DUMP, "given"],
])(
  "a custom lab's %s, if the program may choose (%s), reads %j as %s",
  async (name, mayChoose, text, summary) => {
    expect(summarize(await readState(printed(text), name, mayChoose))).toBe(summary);
  },
);

test("the start of a posted output isn't taken for a hash", async () => {
  const output = await readState(truncated(printed(`${HASH}\0`)), "hash", true);
  expect(summarize(output)).toBe("declined bad-output");
});

test.each([
  ["0 a\n1 b\n", 0, ["a", "b"]],
  ["5 a\r\n\r\n6 b", 5, ["a", "b"]],
  ["\xef\xbb\xbf0 a\n", 0, ["a"]],
  ["0 a\xef\xbb\xbf\n", 0, ["a\xef\xbb\xbf"]],
  ["0 \xfe\n1 \xff\n", 0, ["\xfe", "\xff"]],
  ["\xff\xfe0\0 \0a\0", 0, ["a"]],
])("a custom lab reads the digests %j", async (text, first, words) => {
  expect(await readDigestList(printed(text))).toEqual({
    output: { kind: "given", sha256: await sha256Hex(bytesOf(text)), isExpected: null },
    list: { first, words },
  });
});

test.each([
  ["nothing", "", null, null, false],
  ["a missing step", "0 a\n2 b\n", null, null, false],
  ["a repeated step", "0 a\n0 a\n", null, null, false],
  ["another separator", "0=a\n1=b\n", null, null, false],
  ["another separator, from step 1", "1=a\n2=b\n", null, null, false],
  [
    "many numbered lines",
    Array.from({ length: 12 }, (_, i) => `${i}=a\n`).join(""),
    null,
    null,
    false,
  ],
  ["other numbers", "5=a\n9=b\n", null, null, true],
  ["a single line", "0=a\n", null, null, true],
  ["one valid line of two", "7 a\nx\n", null, null, false],
  ["one valid line of three", "7 a\nx\ny\n", null, null, true],
  ["a line for each step", "x\ny\n", null, 2, false],
  ["another number of lines", "x\ny\n", null, 3, true],
  ["the dump again", "0=a\n1=b\n", "0=a\n1=b\n", null, true],
  ["something other than the dump", "0=a\n1=b\n", "0=a\n1=c\n", null, false],
  ["binary data", "0=\x01\n1=\x02\n", null, null, true],
])(
  "invalid digests are unrelated only if they are no attempt: %s",
  async (_, text, dump, steps, isUnrelated) => {
    const { output, list } = await readDigestList(printed(text), dump && bytesOf(dump), steps);
    expect([summarize(output), output.isUnrelated, list]).toEqual([
      "bad-output",
      isUnrelated,
      null,
    ]);
  },
);

test.each([
  [HASH, true, "match"],
  [OTHER_HASH, false, "mismatch"],
])("digests with the hash %s are correct: %s", (sha256, isExpected, verdict) => {
  expect(digestsByHash(HASH, sha256)).toMatchObject({ sha256, isExpected, check: { verdict } });
});

test.each([
  [0, "abc", { isExpected: true }],
  [0, "xbc", { isExpected: false, check: { first_step: 0, agrees_again: 1 } }],
  [0, "axx", { isExpected: false, check: { first_step: 1, agrees_again: null } }],
  [0, "abx", { isExpected: false, check: { first_step: 2 } }],
  [0, "xxc", { isExpected: false, check: { first_step: 0, agrees_again: 2 } }],
  [0, "ab", { isExpected: false, check: { first_step: null, extra_lines: -1 } }],
  [0, "abcd", { isExpected: false, check: { first_step: null, extra_lines: 1 } }],
  [0, "xxx", { kind: "skipped" }],
  [0, "xx", { kind: "failed", isDeclined: false }],
  [0, "xxxx", { kind: "failed", isDeclined: false }],
  [1, "abc", { kind: "failed", isDeclined: false }],
  [1, "bc", { kind: "failed", isDeclined: false }],
])("against the digests abc, steps from %i with %s give %j", async (first, words, output) => {
  const expected = { first: 0, words: [..."abc"] };
  expect(await checkDigestList(expected, { first, words: [...words] })).toMatchObject(output);
});

test("compared digests are hashed in the format of a recording", async () => {
  const { check } = await checkDigestList(
    { first: 5, words: ["a", "b"] },
    { first: 5, words: ["a", "x"] },
  );
  expect(check).toMatchObject({
    verdict: "mismatch",
    expected_sha256: await sha256Hex(bytesOf("5 a\n6 b\n")),
    actual_sha256: await sha256Hex(bytesOf("5 a\n6 x\n")),
  });
});
