import { hash } from "node:crypto";
import { chmodSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { runCli, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** A lab was recorded with ./rust at version 1, and again at version 2. Then the ports change. */

const CASES = "-n 1\ta\n-n 2\tb\n";
const hashing = (version: string) =>
  `[ $# = 2 ] || exit 2; [ $2 = 1 ] && printf ${hash("sha256", `${version}1`)} || printf ${hash("sha256", `${version}2`)}`;
const dumping = (version: string) => `[ "$3" = --dump ] || exit 2; printf ${version}$2`;

async function recordTwice(config = "") {
  const cwd = temporaryFolder();
  const lab = writeLab(config, { "cases.tsv": CASES });
  const install = (name: string, body: string) =>
    chmodSync(write(cwd, name, `#!/bin/sh\n${body}\n`), 0o755);
  for (const version of ["one", "two"]) {
    install("rust", dumping(version));
    await runCli(["record", "--lab", lab, "--program=./rust", "--update=*"], { cwd });
  }
  /** Examines the ports, given as scripts by name. */
  const exam = async (ports: Record<string, string>, words = ["--lab", lab]) => {
    for (const [name, body] of Object.entries(ports)) install(name, body);
    const programs = Object.keys(ports).map((name) => `--program=./${name}`);
    const { code, stdout } = await runCli(["exam", ...programs, ...words], { cwd });
    expect(code).toBe(1);
    return stdout;
  };
  return { cwd, lab, install, exam };
}

const [ONE, TWO, THREE] = ["one", "two", "three"].map(dumping);
const PARTLY_OLD = `[ "$2" = 1 ] && { ${ONE}; exit; }; ${THREE}`;
const recorded = (log: string) => [...log.matchAll(/record .*--program (\S+)/g)].map(([, p]) => p);

test.each([
  ["a second change", THREE],
  ["a revert", ONE],
])("after %s, the log names the forgotten port and offers to record", async (_, changed) => {
  const { lab, exam } = await recordTwice();
  const log = await exam({ go: changed, rust: changed, cpp: TWO });
  expect(log).toContain("go and rust have the same wrong hash in a and b, so they may share a bug");
  expect(log).toContain("on purpose, cpp doesn't have the change yet");
  expect(log).toContain(`assay record --lab ${lab} --program ./rust --update '*'\n`);
  expect(log).not.toMatch(/assay export|reference/);
});

test.each([
  ["the manifest's program alone", { rust: THREE }, ["./rust"]],
  ["the manifest's program, reverted", { rust: ONE, go: TWO }, ["./rust"]],
  ["two other programs that agree", { go: THREE, cpp: THREE }, ["./go"]],
  ["another program alone", { go: THREE }, []],
  ["two programs that disagree", { go: THREE, cpp: dumping("four") }, []],
  ["two programs with one old output by chance", { go: PARTLY_OLD, cpp: PARTLY_OLD }, ["./go"]],
  ["two forgotten ports", { rust: TWO, go: ONE, cpp: ONE }, []],
])("whom the log offers to record after a failure of %s", async (_, ports, programs) => {
  const { exam } = await recordTwice();
  expect(recorded(await exam(ports))).toEqual(programs);
});

test("the manifest's program is recognised without its ./", async () => {
  const { cwd, lab, install } = await recordTwice();
  install("rust", THREE);
  await runCli(["record", "--lab", lab, "--program=sh ./rust", "--update=*"], { cwd });
  install("rust", ONE);
  const { stdout } = await runCli(["exam", "--lab", lab, "--program=sh rust"], { cwd });
  expect(stdout).toContain("recorded this lab but now fails");
});

test("the log doesn't suggest a bisection against a reference that fails too", async () => {
  const { exam } = await recordTwice();
  const withSteps = (version: string) => `[ "$3" = --dump-after ] && echo x && exit; ${version}`;
  expect(await exam({ go: withSteps(THREE), rust: withSteps(TWO) })).toContain("assay bisect");
  expect(await exam({ go: withSteps(THREE), rust: THREE })).not.toContain("assay bisect");
});

test("an outdated --reference doesn't make an updated port look outdated", async () => {
  const { lab, install, exam } = await recordTwice();
  install("reference", ONE);
  const log = await exam({ go: TWO }, ["--lab", lab, "--reference=./reference"]);
  expect(log).not.toContain("previous recording");
});

test("a program that gives dumps is preferred, unless the other is the manifest's", async () => {
  const { exam } = await recordTwice("output: either");
  expect(recorded(await exam({ go: hashing("three"), cpp: THREE }))).toEqual(["./cpp"]);
  expect(recorded(await exam({ cpp: THREE, rust: hashing("three") }))).toEqual(["./rust"]);
});

test("the log doesn't offer to record what record can't replace", async () => {
  const { cwd, lab, install, exam } = await recordTwice();
  const ports = { rust: THREE, go: THREE };
  install("reference", TWO);
  const suite = write(cwd, "suite.tsv", CASES);
  for (const option of [`--suite=${suite}`, "--reference=./reference"])
    expect(recorded(await exam(ports, ["--lab", lab, option]))).toEqual([]);

  const answers = writeLab("input: '*.in'\nexpected: '*.out'", { "a.in": "", "a.out": "right" });
  const wrong = { rust: "printf wrong", go: "printf wrong" };
  expect(recorded(await exam(wrong, ["--lab", answers]))).toEqual([]);

  write(lab, "cases.tsv", `flags\tname\tsha256\n-n 1\ta\t${hash("sha256", "two1")}\n`);
  expect(recorded(await exam(ports))).toEqual([]);
});

test("the log doesn't offer to record a served lab", { tags: "integration" }, async () => {
  const { lab, exam } = await recordTwice();
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const log = await exam({ rust: THREE, go: THREE }, [`--lab=${oracle.url}/v1/labs/suite`]);
  expect(recorded(log)).toEqual([]);
});
