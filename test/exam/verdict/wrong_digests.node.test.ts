import { expect, test } from "vitest";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { buggyProgram } from "../buggy_program.ts";
import { examineProgram } from "../store_job.ts";

const correct = buggyProgram(zab, undefined, "all outputs");
const scenarios = zab.scenarios.filter(({ id }) => id === "D");
/** Unlike the published suite, this one compares digests. */
const suite = { ...zab.suites[0], scenarios, is_published: false };
/** The first tick of scenario D that changes the state. */
const FIRST_CHANGE = 33;

function withDigests(change: (digests: string[]) => string[]) {
  return async (line: string) => {
    const answer = await correct(line);
    if (!line.endsWith("--digests")) return answer;
    const digests = change(answer.stdout.match(/\w{64}/g));
    return { stdout: digests.map((digest, tick) => `${tick} ${digest}\n`).join("") };
  };
}

const repeatOnce = (digests: string[]) => digests.with(FIRST_CHANGE, digests[FIRST_CHANGE - 1]);
const garble = (digests: string[]) => digests.map((digest) => [...digest].reverse().join(""));

test.each([
  ["lag by a tick", (digests) => [digests[0], ...digests.slice(0, -1)], -1],
  ["are a tick ahead", (digests) => [...digests.slice(1), digests.at(-1)], 1],
  ["match a neighbour only once", repeatOnce, undefined],
  ["are no state's hash", garble, undefined],
])("SHA-256 is blamed only if there is no shift: digests that %s", async (_, change, shift) => {
  const { exam, log } = await examineProgram(zab, withDigests(change), { suite });
  expect(exam.conclusion.first_fault.digest_shift).toBe(shift);
  expect(log.includes("Check your SHA-256")).toBe(shift === undefined);
  expect(log.includes("each digest belongs to the previous tick")).toBe(shift === -1);
});

test("digests that are wrong only in the first run show nondeterminism", async () => {
  let runs = 0;
  const program = withDigests((digests) => (runs++ === 0 ? repeatOnce(digests) : digests));
  const { exam } = await examineProgram(zab, program, { suite });
  expect(chooseAnswer(exam)).toMatchObject({
    leadKind: "nondeterminism",
    lead: { mayFollowCourse: false },
  });
  expect(exam.differing_runs.is_uninitialised).toBeUndefined();
});

test("a wrong final dump is reported in preference to a wrong digest of a correct state", async () => {
  const bug = zab.bugs.find(({ id }) => id === "propose-no-try-commit");
  const buggy = buggyProgram(zab, bug, "all outputs");
  const program = (line: string) =>
    (/--(digests|events)/.test(line) ? withDigests(garble) : buggy)(line);
  const { log } = await examineProgram(zab, program, { suite });
  expect(log).toContain("last_committed");
  expect(log).not.toContain("SHA-256");
});
