import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import type { BugVariant } from "../../../src/labs/parts/bug.ts";
import { dumpWith } from "../../support/bugs.ts";
import { testRows } from "../../support/deep.ts";
import {
  flip,
  HASH_OF_A,
  mutantProgram,
  program,
  published,
  runCli,
  temporaryFolder,
} from "../support.ts";

const A = published("A");
const flags = A.flags.split(" ");
const bug = { bug: "epoch-plus-two", variant: 0 };

describe("assay mutant", () => {
  test("is a correct program with the bug `none`", async () => {
    expect(await runCli(["mutant", "zab", "none", ...flags])).toEqual({
      code: 0,
      stdout: HASH_OF_A,
      stderr: "",
    });
  });

  test.each(["--lab zab none --scenario A", "none --scenario A --lab=zab"])(
    "takes its lab from --lab: %s",
    async (line) => {
      const result = await runCli(["mutant", ...line.split(" ")]);
      expect(result).toEqual({ code: 0, stdout: HASH_OF_A, stderr: "" });
    },
  );

  test.each([
    ["zab none --lab zab", "the lab can only be specified once"],
    ["--lab zab none --lab kv", "the lab can only be specified once"],
    ["none --lab", "missing value for --lab"],
    ["--lab zap none", 'unknown lab "zap"'],
  ])("refuses %s", async (line, message) => {
    const result = await runCli(["mutant", ...line.split(" ")]);
    expect(result).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  });

  test("prints the hash or digests of a program with the bug", async () => {
    const right = await sha256Hex(dumpWith(A, bug));
    expect((await runCli(["mutant", "zab", bug.bug, ...flags])).stdout).toBe(right);
    const { stdout } = await runCli(["mutant", "zab", bug.bug, "--digests", ...flags]);
    const lines = stdout.trimEnd().split("\n");
    expect(lines).toHaveLength(1000);
    expect(lines.at(-1)).toBe(`999 ${right}`);
    expect((await runCli(["mutant", "kv", "magic-nul", "--bad"])).code).toBe(2);
  });

  test("takes a scenario of a suite by its id", async () => {
    const mutant = (...words: string[]) => runCli(["mutant", ...words]);
    expect((await mutant("zab", "none", "--scenario", "A")).stdout).toBe(HASH_OF_A);
  });

  test("takes several bugs at once", async () => {
    const scenario = published("A");
    const [firstBug, secondBug] = ["no-commit-broadcast", "epoch-plus-two"].map((bug) => ({
      bug,
      variant: 0,
    })) as [BugVariant, BugVariant];
    const dump = runScenarioSync(scenario, { bugs: [firstBug, secondBug] }).dump({
      bug: "role-u32",
      variant: 0,
    });
    const words = scenario.flags.split(" ");
    const id = `${firstBug.bug}+${secondBug.bug}+role-u32`;
    const { stdout } = await runCli(["mutant", "zab", id, ...words]);
    expect(stdout).toBe(await sha256Hex(dump));
  });

  test.each([
    [["zab"], "expected a lab and a bug"],
    [["nosuch", "none"], 'unknown lab "nosuch"'],
    [["zab", "no-such-bug"], 'expected "none" or one of vigna-constant, '],
    [["zab", "role-u32+role-padded", ...flags], "has several encoding bugs"],
    [["zab", "current-on-newepoch:4", ...flags], 'the variant is "4"; expected'],
    [["zab", "none", "--seed"], "--seed has no value"],
    [["zab", "none", "--scenario", "A", "--rounds", "9"], "--rounds can't be combined"],
    [["zab", "none", "--scenario", "A", "--format", "dump"], "unknown flag --format; use --dump"],
    [["zab", "none", "--scenario", "A", "--x", "1"], "unknown zabctl flag --x"],
    [["zab", "none", ...flags, "--dump-after", "1000"], "after"],
  ])("refuses %j", async (words, why) => {
    const { code, stdout, stderr } = await runCli(["mutant", ...words]);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain(why);
  });

  testRows(1, [
    ["zab", "epoch-plus-two"],
    ["zab", "role-padded"],
    ["kv", "keys-numeric"],
  ])("is recognised by an exam: %s with %s", async (lab, id) => {
    const program = mutantProgram(`${lab} ${id}`);
    const { code, stdout } = await runCli([
      "exam",
      "--lab",
      lab,
      "--program",
      program,
      "--scenario",
      "A",
    ]);
    expect(code).toBe(1);
    expect(stdout).toContain(` (${id})\n`);
  });
});

describe("an exam names as the cause", () => {
  const concluding = async (lab: string, id: string, suite: string) => {
    const program = mutantProgram(`${lab} ${id}`);
    const line = ["exam", "--lab", lab, "--program", program, "--suite", suite];
    return (await runCli(line)).stdout;
  };

  test("the only known bug that explains all failures and passes", { tags: "deep" }, async () => {
    const stdout = await concluding("zab", "commit-quorum-excludes-self", "catalogue");
    expect(stdout).not.toMatch(/^(evidence|or) /m);
    expect(stdout).toMatch(/^cause +found: .*\(commit-quorum-excludes-self\)$/m);
  });

  test("several known bugs if each explains everything", { tags: "deep" }, async () => {
    const stdout = await concluding("zab", "role-padded", "published");
    expect(stdout).toMatch(/^cause +likely: .*\(role-u32\)$/m);
    expect(stdout).toMatch(/^or +.*\(role-padded\)$/m);
  });

  test("nothing if no known bug explains the failure", async () => {
    const folder = temporaryFolder();
    const command = program(folder, "wrong", [A, published("B")], flip(0x1d));
    const line = ["exam", "--lab", "zab", "--program", command, "--scenario", "A"];
    const { stdout } = await runCli(line);
    expect(stdout).toContain("nodes[0].last_zxid.counter is 4, expected 5");
    expect(stdout).not.toMatch(/^ *cause /m);
  });
});

describe("assay mutant --events", () => {
  test("prints the events of all ticks or of a part", async () => {
    const { stdout } = await runCli(["mutant", "zab", bug.bug, "--events", ...flags]);
    const right = await runCli(["events", "--lab", "zab", "--scenario", "A"]);
    expect(right.code).toBe(0);
    const [own, others] = [stdout, right.stdout].map((text) => text.split("\n")) as [
      string[],
      string[],
    ];
    const at = own.findIndex((line, i) => line !== others[i]);
    expect(JSON.parse(own[at] as string)).toMatchObject({
      kind: "sent",
      type: "NewEpoch",
      contents: { epoch: 2 },
    });
    const bounds = ["--events-from", "7", "--events-until", "9"];
    const some = await runCli(["mutant", "zab", bug.bug, ...bounds, "--events", ...flags]);
    expect(some.stdout.split("\n")).toEqual(own.filter((line) => /"tick":[78],|^$/.test(line)));
  });

  test.each([
    [["--events-from", "3"], "--events-from and --events-until require --events"],
    [["--events", "--events-from", "1001"], "--events-from is"],
    [["--events", "--events-until", "x"], '--events-until is "x"'],
    [["--events", "--events-from", "3", "--events-until", "2"], "expected at most --events-until"],
  ])("refuses %j", async (words, why) => {
    const { code, stderr } = await runCli(["mutant", "zab", "none", ...flags, ...words]);
    expect(code).toBe(2);
    expect(stderr).toContain(why);
  });
});
