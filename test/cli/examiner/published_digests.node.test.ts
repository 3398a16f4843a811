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
  ["zab", ["--scenario", "D"]],
  ["raft", ["--scenario", "D"]],
  ["paxos", ["--scenario", "D"]],
  ["kv", ["--scenario", "B"]],
])("the published suite of %s neither runs nor suggests --digests: %j", async (lab, more) => {
  const { program, ranDigests } = withOtherDigests(`${lab} none`);
  const { code, stdout } = await exam(lab, program, ...more);
  expect([code, ranDigests()]).toEqual([0, false]);
  expect(stdout).not.toContain("--digests");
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
    ["", 0, false],
    ["digests", 1, true],
  ])("with REQUIRE=%s, other digests give exit code %i", async (REQUIRE, code, isRun) => {
    const { program, ranDigests } = withOtherDigests("zab none");
    const env = { ORACLE: oracle.url, LAB: "zab", PROGRAM: program, REQUIRE };
    const job = await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], { env });
    expect([job.code, ranDigests()]).toEqual([code, isRun]);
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
