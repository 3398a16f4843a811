import { expect, test } from "vitest";
import { simulate } from "../../src/labs/expected.ts";
import { findScenario } from "../../src/labs/named_scenarios.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { mutantProgram, runCli, script, temporaryFolder, write } from "./support.ts";

/** Every command that takes a scenario accepts the case names from an exam's log. */

const folder = temporaryFolder();
const scenario = await findScenario(raft, "R042");
const NAMED = ["--lab", "raft", "--scenario", "raft/R042"];

test.each(["expected", "events", "trace", "episodes"])(
  "%s prints the same for a case's name as for its flags",
  async (command) => {
    const byFlags = await runCli([command, "--lab", "raft", ...scenario.flags.split(" ")]);
    expect(await runCli([command, ...NAMED])).toEqual({ ...byFlags, code: 0 });
  },
);

test("verify passes the expected dump, and fails another", async () => {
  const dump = simulate(scenario);
  const codeOf = async (bytes) =>
    (await runCli(["verify", ...NAMED, "--no-cause", write(folder, "dump.bin", bytes)])).code;
  expect([await codeOf(dump), await codeOf(dump.with(16, 99))]).toEqual([0, 1]);
});

test.each(["bisect", "contract"])("%s passes a correct program", async (command) => {
  const { code } = await runCli([command, ...NAMED, "--program", mutantProgram("raft none")]);
  expect(code).toBe(0);
});

async function exam(program: string, ...options: string[]) {
  const args = ["exam", "--lab", "raft", "--program", program, "--format", "json", ...options];
  const { code, stdout } = await runCli(args);
  return [code, JSON.parse(stdout).cases.map(({ name, outcome }) => `${name} ${outcome}`)];
}

test.each(["R042", "P001", "large"])("exam runs only %s, without --suite", async (name) => {
  expect(await exam(mutantProgram("raft none"), "--scenario", name)).toEqual([
    0,
    [`raft/${name} passed`],
  ]);
});

test("exam fails a wrong program in the named case", { tags: "deep" }, async () => {
  expect(await exam(mutantProgram("raft big-endian"), "--scenario", "R042")).toEqual([
    1,
    ["raft/R042 failed"],
  ]);
});

test("rejecting the large run is an error if the user selects it", async () => {
  const refusing = script(folder, "refusing.sh", "echo too many rounds >&2; exit 2");
  expect(await exam(refusing, "--scenario", "raft/large")).toEqual([2, ["raft/large trouble"]]);
});

test("--skip takes the name of the large run", async () => {
  const list = ["exam", "--lab", "raft", "--program", "x", "--suite", "thorough", "--list"];
  expect(await runCli([...list, "--skip", "large"])).toEqual(await runCli(list));
});

test("exam suggests the right suite for a case that isn't in the chosen one", async () => {
  expect(await runCli(["exam", ...NAMED, "--program", "x", "--suite", "published"])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--suite auto"),
  });
});
