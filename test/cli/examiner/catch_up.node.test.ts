import { expect, test } from "vitest";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli } from "../support.ts";

const [CORRECT, WRONG] = ["none", "heal-forgotten"].map((bug) => mutantProgram(`kv ${bug}`));
const EXAM = [
  "exam",
  "--lab",
  "kv",
  "--suite",
  "auto",
  "--skip",
  "S*",
  "--skip",
  "T*",
  "--skip",
  "R*",
  "--without",
  "digests",
];

test.each([
  ["alone", ["--program", WRONG]],
  ["with --cross", ["--cross", "--program", CORRECT, "--program", WRONG]],
])("an exam finds a heal() that doesn't catch followers up, %s", async (_, programs) => {
  const { code, stdout } = await runCli([...EXAM, ...programs], { effort: BRIEF });
  expect([code, /^wrong +Replica 3 hasn't converged/m.test(stdout)]).toEqual([1, true]);
});

test("a scenario id can be combined with --replica and --stop, but no other parameter", async () => {
  const named = ["expected", "--lab", "kv", "--scenario", "B"];
  const { stdout } = await runCli([...named, "--replica", "3", "--stop", "heal"]);
  expect(stdout).toMatch(/^0b1a11b8/);
  expect((await runCli([...named, "--stop", "heal", "--ops", "9"])).stderr).toContain(
    "--ops can't",
  );
});
