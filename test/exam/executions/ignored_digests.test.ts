import { expect, test } from "vitest";
import { deriveCaseOutputs } from "../../../src/exam/executions/case_executions.ts";
import { readDigestList, readState } from "../../../src/exam/executions/read_outputs.ts";
import { decideSuite, EMPTY_TALLY } from "../../../src/exam/verdict/decide_suite.ts";

const HASH = "ab".repeat(32);
const DUMP = "\0\x01\x02";
const DIGESTS = "0 a\n1 b\n";

const startOf = (text: string) =>
  ({ kind: "output", stdout: new TextEncoder().encode(text), stderr: "" }) as const;

/** A case of a program that prints `usual` without a flag, and with an unknown one. */
async function outputsWith(usual: string, withDigests: string, mayLackDigests = false) {
  const [execution, digests] = [startOf(usual), startOf(withDigests)];
  return deriveCaseOutputs(
    { flags: "1", required: "either", outputs: ["hash", "dump", "digests"], mayLackDigests },
    {
      hash: { execution, output: await readState(execution, "hash", true) },
      dump: { execution, output: await readState(execution, "dump", true) },
      digests: { execution: digests, output: (await readDigestList(digests)).output },
      unknown: { execution },
    },
  );
}

test.each([
  ["its hash", HASH, [HASH, HASH], [], ["passed", "passed"], "missing"],
  ["its dump", DUMP, [DUMP, DUMP], [], ["passed", "passed"], "missing"],
  ["its hash, and they are required", HASH, [HASH], ["digests"], ["trouble"], "missing"],
  ["its hash in only one case", HASH, [HASH, DIGESTS], [], ["trouble", "passed"], "offered"],
  ["broken digests", HASH, ["0=a\n1=b\n"], [], ["trouble"], "offered"],
])(
  "--digests counts as unsupported only if it never changes the output: printing %s",
  async (_, usual, answers, required, outcomes, support) => {
    const cases = await Promise.all(answers.map((answer) => outputsWith(usual, answer)));
    const { verdicts, tally } = decideSuite(cases, { ...EMPTY_TALLY, required });
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(outcomes);
    expect(tally.capabilities.digests).toBe(support);
    expect(verdicts.filter(({ outcome, note }) => outcome === "passed" && note !== null)).toEqual(
      [],
    );
  },
);

test("a pass has a note if --digests prints anything else", async () => {
  const { verdicts } = decideSuite([await outputsWith(HASH, "something else")]);
  expect(verdicts).toMatchObject([{ outcome: "passed", note: expect.any(String) }]);
});

const PREFIX = `${"x".repeat(100)}\n`;

test.each([
  ["a dump that parses", [["20 degrees\n"]], [], ["passed"], "missing"],
  ["a JSON dump", [['{"h": 30, "n": "ann"}']], ["digests"], ["trouble"], "missing"],
  [
    "a dump that doesn't parse",
    [["20 degrees"], ["-5 degrees"]],
    [],
    ["passed", "passed"],
    "missing",
  ],
  [
    "a run of one step",
    [["0 a\n"], ["1 b\n", DIGESTS]],
    ["digests"],
    ["passed", "passed"],
    "offered",
  ],
  [
    "other output of the dump's size",
    [[`0 ${PREFIX}1 a`, `0 ${PREFIX}1 b`]],
    [],
    ["passed"],
    "offered",
  ],
])(
  "unless digests are expected, output that equals the dump isn't digests: %s",
  async (_, runs, required, outcomes, support) => {
    const cases = runs.map(([dump, digests = dump]) => outputsWith(dump, digests, true));
    const { verdicts, tally } = decideSuite(await Promise.all(cases), { ...EMPTY_TALLY, required });
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(outcomes);
    expect(tally.capabilities.digests).toBe(support);
  },
);

test("expected digests are read even if they equal the dump", async () => {
  expect((await outputsWith("20 degrees", "20 degrees")).digests.kind).toBe("given");
});
