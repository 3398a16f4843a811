import { expect, test } from "vitest";
import { CASES } from "../verdict/drawn_program.ts";
import { answersOf, byJob, cases, outcomesOf } from "../verdict/drawn_suite.ts";

/** The curl job posts whole outputs only if it has to. That must never change a verdict. */

const RIGHT = Array(CASES).fill("right");
const CORRECT = answersOf({
  unknown: "exit code 2",
  hash: RIGHT,
  dump: RIGHT,
  digests: RIGHT,
  logLines: 0,
});

const same = (text: string) => text;
const withCrLf = (text: string) => text.replaceAll("\n", "\r\n");
const wrongLast = (text: string) => text.replace(/\w{64}\n$/, `${"0".repeat(64)}\n`);
const withoutLast = (text: string) => text.replace(/.*\n$/, "");
const withLog = (text: string) => `log\n${text}`;

test.each([
  ["CR LF", [withCrLf, withCrLf, withCrLf], ["passed", "passed", "passed"]],
  [
    "CR LF and a wrong digest",
    [withCrLf, (text) => withCrLf(wrongLast(text)), withCrLf],
    ["passed", "failed", "passed"],
  ],
  ["a wrong digest in the first case", [wrongLast, same, same], ["failed", "passed", "passed"]],
  ["a wrong digest in the last case", [same, same, wrongLast], ["passed", "passed", "failed"]],
  [
    "a wrong digest in every case",
    [wrongLast, wrongLast, wrongLast],
    ["failed", "failed", "failed"],
  ],
  ["a missing digest", [same, withoutLast, same], ["passed", "failed", "passed"]],
  ["a log line", [same, same, withLog], ["passed", "passed", "trouble"]],
])("each case is decided by its own digests: %s", async (_, changes, outcomes) => {
  const answers = new Map(CORRECT);
  for (const [i, { scenario }] of cases.entries()) {
    const flags = `${scenario.flags} --digests`;
    answers.set(flags, { stdout: changes[i](`${CORRECT.get(flags).stdout}`) });
  }
  expect(outcomesOf(await byJob(answers))).toEqual(outcomes);
});

const HASH_ONLY = { outputs: ["hash"] };
const flipLast = (bytes: Buffer) =>
  Buffer.from(bytes).fill(bytes.at(-1) === 48 ? 49 : 48, bytes.length - 1);

test.each([
  ["a correct hash", HASH_ONLY, ({ hash }) => ({ "": hash }), "passed"],
  ["a wrong hash", HASH_ONLY, ({ hash }) => ({ "": flipLast(hash) }), "failed"],
  [
    "a hash after a long log",
    HASH_ONLY,
    ({ hash }) => ({ "": `${"log\n".repeat(30)}${hash}` }),
    "trouble",
  ],
  ["the dump instead of the hash", HASH_ONLY, ({ dump }) => ({ "": dump }), "trouble"],
  ["the dump with or without --dump", undefined, ({ dump }) => ({ "": dump }), "passed"],
  [
    "a wrong last byte of the dump",
    undefined,
    ({ dump }) => ({ " --dump": flipLast(dump) }),
    "failed",
  ],
  [
    "a wrong dump without a hash",
    undefined,
    ({ dump }) => ({ "": "", " --dump": flipLast(dump) }),
    "failed",
  ],
])("each case is decided by its whole state: %s", async (_, plan, change, outcome) => {
  const answers = new Map(CORRECT);
  for (const { flags } of cases.map(({ scenario }) => scenario)) {
    const [hash, dump] = [flags, `${flags} --dump`].map((line) => CORRECT.get(line).stdout);
    for (const [flag, stdout] of Object.entries(change({ hash, dump })))
      answers.set(flags + flag, { stdout });
  }
  expect(outcomesOf(await byJob(answers, [], plan))).toEqual(Array(CASES).fill(outcome));
});
