import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { buildCaseCommand } from "../../../src/exam/answer/programs_exam.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";

/** A port of the course may have the published hashes, but other digests than Assay's. */

/** Writes a program with correct states and a wrong first digest, which logs its flags. */
function withOtherDigests(words: string) {
  const folder = temporaryFolder();
  const log = write(folder, "flags", "");
  const program = script(
    folder,
    "port.sh",
    `echo "$*" >>${log}
    case "$*" in
      *--digests) ${mutantProgram(words)} "$@" | sed "1s/ .*/ $(printf %064d 0)/" ;;
      *) exec ${mutantProgram(words)} "$@" ;;
    esac`,
  );
  return { program, ranDigests: () => readFileSync(log, "utf8").includes("--digests") };
}

function exam(lab: string, program: string, ...more: string[]) {
  return runCli(["exam", "--lab", lab, "--program", program, ...more], { effort: BRIEF });
}

test.each([
  ["zab", []],
  ["raft", ["--scenario", "D"]],
  ["paxos", ["--scenario", "D"]],
])("the published suite of %s only says how to compare digests: %j", async (lab, more) => {
  const { code, stdout } = await exam(lab, withOtherDigests(`${lab} none`).program, ...more);
  expect([code, stdout]).toEqual([0, expect.stringContaining("add --require digests to compare")]);
});

test.each([
  ["rejects", "exit 2"],
  ["crashes on", "kill -SEGV $$"],
  ["ignores", `exec ${mutantProgram("zab none")} --scenario D`],
])("a program that %s --digests passes, and isn't told to compare them", async (_, reaction) => {
  const text = `case "$*" in *--digests) ${reaction} ;; esac; exec ${mutantProgram("zab none")} "$@"`;
  const program = script(temporaryFolder(), "port.sh", text);
  const { code, stdout } = await exam("zab", program, "--scenario=D");
  expect([code, stdout]).toEqual([0, expect.not.stringContaining("require digests")]);
});

test("--without digests never passes that flag", async () => {
  const { program, ranDigests } = withOtherDigests("zab none");
  const { code } = await exam("zab", program, "--scenario=D", "--without=digests");
  expect([code, ranDigests()]).toEqual([0, false]);
});

describe("the published suite of kv", () => {
  const listingOf = async (program: string, id: string) => {
    const { code, stdout } = await exam("kv", program, `--scenario=${id}`, "--format=json");
    return { code, ...JSON.parse(stdout).cases[0].listing };
  };

  test("compares every digest of A, and those of B from the heal on", async () => {
    const { program } = withOtherDigests("kv none");
    expect(await listingOf(program, "A")).toMatchObject({ code: 1, first_step: 0 });
    expect(await listingOf(program, "B")).toMatchObject({ code: 0, from_step: 1500 });
  });

  test("finds a broken heal at the heal, whichever followers are cut off", async () => {
    const program = `${mutantProgram("kv heal-aliased-log")} --cut 1,2`;
    expect(await listingOf(program, "B")).toMatchObject({ code: 1, first_step: 1500 });
  });

  test("uses every digest to locate a wrong final state", async () => {
    const program = mutantProgram("kv value-unreduced");
    expect(await listingOf(program, "B")).toMatchObject({ code: 1, first_step: 0 });
  });
});

test.each([
  ["zab", ["--scenario", "D", "--require", "digests"]],
  ["zab", ["--scenario", "D", "--suite", "thorough"]],
  ["kv", ["--scenario", "B", "--require", "digests"]],
])("wrong digests fail %s with %j", async (lab, more) => {
  const { code, stdout } = await exam(lab, withOtherDigests(`${lab} none`).program, ...more);
  expect([code, stdout]).toEqual([1, expect.stringContaining("only the digests differ")]);
});

test.each([
  ["--require=digests", "Stop requiring them, or compare"],
  ["--suite=thorough", "Add --without digests, or compare"],
])("with %s, a port with a rule of the course is told: %s", async (option, advice) => {
  const { stdout } = await exam("zab", mutantProgram("zab delay-by-tick"), "--scenario=A", option);
  expect(stdout).toContain(advice);
});

test("--cross compares the digests of published scenarios", async () => {
  const other = ["--program", withOtherDigests("zab none").program];
  const { code } = await exam(
    "zab",
    mutantProgram("zab none"),
    ...other,
    "--cross",
    "--scenario=D",
  );
  expect(code).toBe(1);
});

test("digests locate a wrong hash, unless they are excluded", async () => {
  const listingWith = async (...more: string[]) => {
    const program = mutantProgram("zab counter-from-zero");
    const { stdout } = await exam("zab", program, "--scenario=D", "--format=json", ...more);
    return JSON.parse(stdout).cases[0].listing;
  };
  expect(await listingWith()).toMatchObject({ verdict: "mismatch", first_step: 33 });
  expect(await listingWith("--without=digests")).toBeUndefined();
});

test("the command that reruns a larger suite's published case compares its digests", async () => {
  const { program } = withOtherDigests("zab none");
  const { stdout } = await exam(
    "zab",
    program,
    "--scenario=D",
    "--suite=thorough",
    "--format=json",
  );
  const report = JSON.parse(stdout);
  expect(buildCaseCommand(report, report.cases[0])).toMatch(/--scenario D .* --require digests$/);
});

describe("in the curl job", { tags: "integration" }, () => {
  let oracle: MiniflareOracle;
  beforeAll(async () => {
    oracle = await startOracle();
  });
  afterAll(() => oracle.stop());

  test.each([
    ["", 0, "set REQUIRE=digests to compare"],
    ["digests", 1, "only the digests differ"],
  ])("with REQUIRE=%s, other digests give exit code %i", async (REQUIRE, code, text) => {
    const { program } = withOtherDigests("zab none");
    const env = { ORACLE: oracle.url, LAB: "zab", PROGRAM: program, REQUIRE };
    const job = await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], { env });
    expect([job.code, job.stdout]).toEqual([code, expect.stringContaining(text)]);
  });

  test("digests that another client posts are compared", async () => {
    const body = new FormData();
    for (const id of "ABCDEF") {
      const expected = await fetch(`${oracle.url}/v1/labs/zab/expected?scenario=${id}`);
      body.append(`${id}:hash`, (await expected.json()).sha256);
    }
    body.append("D:digests", "0".repeat(64));
    const url = `${oracle.url}/v1/labs/zab/suites/published/verify?format=json`;
    const { totals } = await (await fetch(url, { method: "POST", body })).json();
    expect(totals).toMatchObject({ passed: 5, failed: 1 });
  });
});
