import { expect, test } from "vitest";
import type { Exam } from "../../../src/exam/exam.ts";
import { testRows } from "../../support/deep.ts";
import { writeLab } from "../lab_folder/input_lab.ts";
import { mutantProgram, runCli, script, temporaryFolder, write } from "../support.ts";

const right = `${mutantProgram("kv none")} "$@"`;
const shuffled = `${right} | sed "2s/.........$/$(date +%N)/"`;

testRows(1, [
  ["exam", "--require", "digests"],
  ["random", "--count", "3"],
])("assay %s doesn't diagnose a nondeterministic program", async (...words) => {
  const body = `case "$*" in *" --digests") ${shuffled} ;; *) exec ${right} ;; esac`;
  const program = script(temporaryFolder(), "random.sh", body);
  const line = [...words, "--lab", "kv", "--program", program];
  const { code, stdout } = await runCli(line);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /\ncause {5}the program is nondeterministic: runs of the same command first differ in operation 1\nrun twice .* --digests\n/,
  );
  expect(stdout).not.toMatch(/\ntried|rules out/);
  const exam: Exam = JSON.parse((await runCli([...line, "--format", "json"])).stdout);
  expect(exam).toMatchObject({
    conclusion: null,
    differing_runs: { message: expect.stringContaining("nondeterministic") },
  });
});

testRows(2, [
  ["digests", `*--digests) first && ${shuffled} && exit`],
  ["hashes", `*--d* | *--events) exit 2 ;; *) first && printf %064d 0 && exit`],
  ["dumps", `*--dump) first && ${right} | tr k j && exit`],
])("an exam sees %s that are wrong only in the run that failed", async (output, branches) => {
  const folder = temporaryFolder();
  const body = `first() { mkdir '${folder}/ran' 2>/dev/null; }; case "$*" in ${branches} ;; esac; exec ${right}`;
  const program = script(folder, "flaky.sh", body);
  const { code, stdout } = await runCli([
    "exam",
    "--lab",
    "kv",
    "--scenario",
    "A",
    "--program",
    program,
    ...(output === "digests" ? ["--require", "digests"] : []),
  ]);
  expect(code).toBe(1);
  expect(stdout).toMatch(new RegExp(`nondeterministic: .* different ${output}\\n`));
});

const WRONG_ONCE = "the hash was wrong during the parallel exam, but correct in every rerun";
const CAUSES =
  "Look for a hash map whose order rarely changes, or parallel runs that share a file (try --jobs 1)";
const SORT_KEYS = "Look for a hash map that you iterate without sorting its keys.";

testRows(2, [
  ["correct reruns", "2", `exec ${right}`, `${WRONG_ONCE}. ${CAUSES}`],
  ["a serial exam", "1", `exec ${right}`, SORT_KEYS],
  ["wrong reruns", "2", "printf %064d 1", "the same in every rerun, but different during"],
  ["reruns that differ", "2", "printf %064d $$", SORT_KEYS],
])("a shared file is suspected only if parallel runs vary: %s", async (_, jobs, rerun, text) => {
  const folder = temporaryFolder();
  const body = `mkdir "${folder}/$4" 2>/dev/null && printf %064d 0 && exit; ${rerun}`;
  const runs = [5, 6].map((ops) => `--seed 1 --ops ${ops} --keys 4 --scenario default\n`);
  const { code, stdout } = await runCli([
    "exam",
    "--lab=kv",
    `--suite=${write(folder, "suite.txt", runs.join(""))}`,
    `--program=${script(folder, "flaky.sh", body)}`,
    "--without=dump,digests",
    `--jobs=${jobs}`,
  ]);
  expect(code, stdout).toBe(1);
  expect(stdout).toContain(text);
  expect(stdout.includes("--jobs 1")).toBe(text !== SORT_KEYS);
  for (const line of [SORT_KEYS, "run twice"])
    expect(stdout.includes(line)).toBe(text === SORT_KEYS);
});

test("a custom lab suspects a shared file too", async () => {
  const folder = temporaryFolder();
  const lab = writeLab("", { "cases.tsv": "1\ta\n2\tb\n" });
  await runCli(["record", "--lab", lab, "--program", script(folder, "right.sh", "echo state$1")]);
  const flaky = script(
    folder,
    "flaky.sh",
    `mkdir "${folder}/$1" 2>/dev/null && echo other || echo state$1`,
  );
  const { code, stdout } = await runCli(["exam", "--lab", lab, "--program", flaky, "--jobs=2"]);
  expect(code).toBe(1);
  expect(stdout).toContain("the dump was wrong during the parallel exam");
});
