import { expect, test } from "vitest";
import { textSha256 } from "../../../src/base/sha256.ts";
import {
  PrintedDigests,
  readPrintedDigests,
} from "../../../src/exam/executions/printed_digests.ts";
import { exited, summarize } from "./executions.ts";

const [A, B] = ["a".repeat(64), "b".repeat(64)];

test.for([
  ["repeated digests", `0 ${A}\n1 ${A}\n2 ${B}\n3 ${B}\n4 ${A}`, [A, A, B, B, A], true],
  ["other spellings", `0 ${A.toUpperCase()}\n1 ${A.toUpperCase()}\n\n2 ${A}\r\n`, [A, A, A], true],
  ["a repeated step", `0 ${A}\n0 ${A}\n1 ${A}\n`, [A], false],
  ["a missing step", `0 ${A}\n2 ${A}\n`, [A], false],
  ["a longer digest", `0 ${A}\n1 ${A}a\n`, [A], false],
  ["a byte order mark", `\ufeff0 ${A}\n`, [A], true],
  ["a later byte order mark", `0 ${A}\n\ufeff1 ${A}\n`, [A], false],
  ["a first step of 1", `1 ${A}\n`, [], false],
  ["a shorter digest", `0 ${A.slice(1)}\n`, [], false],
  ["text after the last digest", `0 ${A}\ndone`, [A], false],
  ["a valid line after an invalid one", `0 ${A}\nlog\n1 ${A}\n`, [A], false],
  ["nothing", "", [], false],
  ["only empty lines", "\n \n", [], false],
  ["no digest", "0\n", [], false],
] as const)("digests are read up to the first invalid line: %s", ([, printed, read, isValid]) => {
  const digests = new PrintedDigests();
  const text = digests.push(new TextEncoder().encode(printed)) + digests.finish();
  expect(text).toBe(read.map((digest, step) => `${step} ${digest}\n`).join(""));
  expect(digests.parseError === null).toBe(isValid);
});

test("the hash of digests doesn't depend on their spelling", async () => {
  expect(await readPrintedDigests(exited(0, `0,${A.toUpperCase()}\r\n1\t${B}`))).toEqual({
    output: { kind: "given", sha256: await textSha256(`0 ${A}\n1 ${B}\n`), isExpected: null },
    list: { first: 0, words: [A, B] },
  });
});

test.each([
  [0, `0 ${A}\nlog\n`, "bad-output"],
  [0, "", "bad-output"],
  [139, `0 ${A}\n`, "crashed"],
  [2, `0 ${A}\n`, "crashed"],
  [2, "", "declined refused"],
])("exit code %i after %j gives no digests", async (code, stdout, summary) => {
  const { output, list } = await readPrintedDigests(exited(code, stdout));
  expect([summarize(output), list]).toEqual([summary, null]);
});
