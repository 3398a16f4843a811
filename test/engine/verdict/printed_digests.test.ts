import { expect, test } from "vitest";
import { PrintedDigests } from "../../../src/engine/verdict/printed_digests.ts";

const [A, B] = ["a".repeat(64), "b".repeat(64)];

test.for([
  ["repeated digests", `0 ${A}\n1 ${A}\n2 ${B}\n3 ${B}\n4 ${A}`, [A, A, B, B, A], true],
  ["other spellings", `0 ${A.toUpperCase()}\n1 ${A.toUpperCase()}\n\n2 ${A}\r\n`, [A, A, A], true],
  ["a repeated step", `0 ${A}\n0 ${A}\n1 ${A}\n`, [A], false],
  ["a missing step", `0 ${A}\n2 ${A}\n`, [A], false],
  ["a longer digest", `0 ${A}\n1 ${A}a\n`, [A], false],
  ["no digest", "0\n", [], false],
] as const)("digests are read up to the first invalid line: %s", ([, printed, read, isValid]) => {
  const digests = new PrintedDigests();
  const text = digests.push(new TextEncoder().encode(printed)) + digests.finish();
  expect(text).toBe(read.map((digest, step) => `${step} ${digest}\n`).join(""));
  expect(digests.parseError === null).toBe(isValid);
});
