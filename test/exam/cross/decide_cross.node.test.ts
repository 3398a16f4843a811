import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { describeGroups } from "../../../src/exam/cross/cross_messages.ts";
import { afterSecondRun, decideCross } from "../../../src/exam/cross/decide_cross.ts";
import { givenOutput, OUTPUT_NAMES } from "../../../src/exam/executions/outputs.ts";
import { readPrintedDigests } from "../../../src/exam/executions/printed_digests.ts";
import { decideSuite, EMPTY_TALLY } from "../../../src/exam/verdict/decide_suite.ts";
import { KnownFailing } from "../../../src/exam/verdict/known_failing/known_failing.ts";
import { integrationRows } from "../../support/deep.ts";
import { CASES, offeredBy, programs } from "../verdict/drawn_program.ts";
import { answersOf, byJob, cases } from "../verdict/drawn_suite.ts";

const RIGHT = Array(CASES).fill("right");
const CORRECT = { unknown: "exit code 2", hash: RIGHT, dump: RIGHT, digests: RIGHT, logLines: 0 };

const RULES = {
  name: "kv/a",
  stepName: "op",
  hasSpecifiedDigests: true,
  compare: async (a, b) => (a.sha256 === b.sha256 ? null : { report: null, is_swapped: false }),
  baselineOf: async () => undefined,
  commandOf: ({ name }) => name,
  digestsCommandOf: ({ name }) => name,
};

/**
 * Clears `isExpected` in every output: with --cross, programs are compared only with each other.
 */
function unchecked(outputs) {
  const given = OUTPUT_NAMES.filter((name) => givenOutput(outputs, name)).map((name) => [
    name,
    { kind: "given", sha256: outputs[name].sha256, isExpected: null },
  ]);
  return { ...outputs, ...Object.fromEntries(given) };
}

/**
 * Returns a random program's outputs in each case, as `decideCross` takes them. The job keeps only
 * a hash of the digests, so they are parsed again here.
 */
async function peerOf(name: string, program, required: string[] = []) {
  const answers = answersOf(program);
  const read = (await byJob(answers)).outputs.map(unchecked).map(async (outputs, i) => {
    if (!givenOutput(outputs, "digests")) return { outputs, digests: null };
    const stdout = Buffer.from(answers.get(`${cases[i].scenario.flags} --digests`).stdout);
    const { output, list } = await readPrintedDigests({ kind: "output", stdout, stderr: "" });
    return { outputs: { ...outputs, digests: output }, digests: list };
  });
  const runs = await Promise.all(read);
  const all = runs.map(({ outputs }) => outputs);
  const { tally } = decideSuite(all, { ...EMPTY_TALLY, required });
  return runs.map((run) => ({ ...run, name, traits: tally }));
}

async function passes(...peers): Promise<boolean> {
  const rows = cases.map((_, i) => peers.map((peer) => peer[i]));
  const verdicts = await Promise.all(rows.map((row) => decideCross(row, RULES)));
  return verdicts.every(({ result }) => result.outcome === "passed");
}

const correct = await peerOf("correct", CORRECT);
const alsoCorrect = await peerOf("also correct", CORRECT);

describe("beside a correct peer", () => {
  integrationRows(1, [100, 400])(
    "every correct program passes and every wrong one fails, in any order, among %i",
    async (numRuns) => {
      const property = fc.asyncProperty(
        programs,
        fc.nat(2),
        fc.boolean(),
        async (program, at, more) => {
          const others = more ? [correct, alsoCorrect] : [correct];
          const all = others.toSpliced(at, 0, await peerOf("drawn", program));
          expect(await passes(...all)).toBe(offeredBy(program) !== null);
        },
      );
      await fc.assert(property, { seed: 1, numRuns });
    },
  );

  test("a correct program passes if and only if it supports the required outputs", async () => {
    const property = fc.asyncProperty(
      programs.filter((program) => offeredBy(program) !== null),
      fc.subarray([...OUTPUT_NAMES]),
      async (program, required) => {
        const isMet = required.every((name) => offeredBy(program).includes(name));
        expect(await passes(correct, await peerOf("drawn", program, required))).toBe(isMet);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });

  test("digests that all differ fail, unless the lab doesn't specify their format", async () => {
    const [peer] = correct;
    const words = peer.digests.words.map((word) => `0${word}`);
    const row = [peer, { ...peer, name: "other", digests: { ...peer.digests, words } }];
    expect((await decideCross(row, RULES)).result.outcome).toBe("failed");
    expect(await decideCross(row, { ...RULES, hasSpecifiedDigests: false })).toMatchObject({
      result: { outcome: "passed" },
      hasOtherDigests: true,
    });
  });
});

test("programs that agree fail if they ignore a required flag of the case", async () => {
  const [correctPeer] = correct;
  const outcomeWith = async (flags: string[]) => {
    const peer = {
      ...correctPeer,
      outputs: { ...correctPeer.outputs, flags },
      traits: { ...correctPeer.traits, required: ["outage"], ignored: ["outage"] },
    };
    return (await decideCross([peer, { ...peer, name: "other" }], RULES)).result.outcome;
  };
  expect([await outcomeWith(["outage"]), await outcomeWith([])]).toEqual(["failed", "passed"]);
});

test("a second run never undoes a failure, or a difference between two programs", () => {
  const failed = (...groups: string[][]) => ({ outcome: "failed", cross: { groups } });
  const [first, second] = [failed(["a"], ["b"], ["c"]), failed(["c"], ["b"], ["a"])];
  expect(afterSecondRun(first, second)).toBe(second);
  const others = [{ outcome: "passed" }, { outcome: "trouble" }, null, failed(["a", "b"], ["c"])];
  for (const other of others) expect(afterSecondRun(first, other)).toBe(first);
});

describe("with a list of known failures", () => {
  const [peer] = correct;
  const given = (digit: string) => ({ kind: "given", sha256: digit.repeat(64), isExpected: null });
  const printing = (hash: string, dump = hash) => ({
    outputs: { ...peer.outputs, hash: given(hash), dump: given(dump), flags: ["outage"] },
  });
  const KINDS = {
    "one state": printing("1"),
    "another state": printing("2"),
    "a hash that isn't its dump's": printing("1", "2"),
    "an ignored flag": { ...printing("1"), traits: { ...peer.traits, ignored: ["outage"] } },
  };
  const ports = fc.record({ kind: fc.constantFrom(...Object.keys(KINDS)), isListed: fc.boolean() });

  async function decide(all) {
    const peers = all.map(({ kind }, i) => ({ ...peer, ...KINDS[kind], name: `p${i}` }));
    return (await decideCross(peers, RULES)).result;
  }

  test("an entry excuses only its own program", async () => {
    const property = fc.asyncProperty(
      fc.array(ports, { minLength: 2, maxLength: 4 }),
      async (all) => {
        const result = await decide(all);
        fc.pre(result.outcome === "failed");
        const names = all.map((_, i) => `p${i}`);
        const list = names.filter((_, i) => all[i].isListed).map((name) => `${name}:kv/a`);
        const known = new KnownFailing(list.join("\n"), "known.txt", [], names);
        const [{ outcome }] = known.check([result]);
        const unlisted = new Set(all.filter(({ isListed }) => !isListed).map(({ kind }) => kind));
        const isExcused =
          unlisted.size <= 1 && [...unlisted].every((kind) => kind.endsWith("state"));
        const isRefuted = all.some(({ kind, isListed }) => isListed && unlisted.has(kind));
        const ifExcused = isRefuted ? "unexpectedly-passed" : "known-failing";
        expect(outcome).toBe(isExcused ? ifExcused : "failed");
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  test.each([
    [
      "a hash that isn't its dump's",
      "p0 and p1 agree; p1 prints a hash that doesn't match its dump",
    ],
    ["an ignored flag", "p0 and p1 agree; p1 ignores a required flag"],
  ])("a case that fails because of %s gives that reason", async (kind, reason) => {
    expect(describeGroups((await decide([{ kind: "one state" }, { kind }])).cross)).toBe(reason);
  });
});
