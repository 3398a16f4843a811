import { chmodSync, mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { ROOT, run, runCli, temporaryFolder, write } from "../support.ts";

/** Commands as people type them, and stderr as programs print it, in an exam and the curl job. */

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const cwd = temporaryFolder();
const [A, B] = kv.scenarios.map(({ sha256 }) => sha256);

/** A correct program that prints only the hash, and fails unless its flags come first. */
const PORT = `#!/bin/sh
case "$*" in *--dump | *--digests | *--events | *--no-such-flag*) exit 2 ;; --seed*) ;; *) exit 3 ;; esac
case "$*" in "--seed 42 "*) printf ${A} ;; *) printf ${B} ;; esac
`;
for (const name of ["port", "c#port", "my #1 port"]) chmodSync(write(cwd, name, PORT), 0o755);

/** A lab with a valid and an invalid input. */
const inputs = join(cwd, "inputs");
mkdirSync(inputs);
write(inputs, "lab.yaml", 'assay: 1\ninput: "*.in"\nexpected: "*.out"\nrejected: b.in\n');
for (const name of ["a.in", "a.out"]) write(inputs, name, "good\n");
write(inputs, "b.in", "bad\n");

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle({ labs: await serveLabFolders([inputs]) });
});
afterAll(() => oracle.stop());

function runJob(settings) {
  return run("bash", [JOB], { cwd, env: { ORACLE: oracle.url, LAB: "kv", ...settings } });
}

/** Returns whether the exam and the job pass, and their logs. */
async function examineBothWays(program: string, lab = "kv") {
  const exam = await runCli(["exam", `--lab=${lab}`, `--program=${program}`], { cwd });
  return [exam, await runJob({ LAB: basename(lab), PROGRAM: program })].map(
    ({ code, stdout, stderr }) => ({
      passes: code === 0,
      log: stdout + stderr,
    }),
  );
}

test.each([
  "./port\n",
  "  ./port \r\n\n",
  "cd .\n./port\n",
  "./port \\\n",
  "./port \\",
  "./port  # Go",
  "./port\t# it's C#, (v2) # really {dump}\n",
  "./port \\\n  # Go\n# and more\n",
  "# the Go port\n./port",
  "LABEL='a # b' ./port",
  'LABEL="#" ./port # "Go"',
  "LABEL=a\\ #b ./port",
  "N=$# ./port",
  "./c#port",
  "./my #1 port",
  "./my #1 port # Go\n",
])("the flags reach the program in %j", async (program) => {
  expect(await examineBothWays(program)).toMatchObject([{ passes: true }, { passes: true }]);
});

test.each([
  ["# ./port\n", /comment; expected a command/],
  [" \n", /comment; expected a command/],
  ["./port; # Go", /could not run the program|must end with a command/],
])("the command %j fails loudly", async (program, message) => {
  const failure = { passes: false, log: expect.stringMatching(message) };
  expect(await examineBothWays(program)).toEqual([failure, failure]);
});

test("a here-document is kept whole in a lab without flags", async () => {
  const lab = temporaryFolder();
  write(lab, "lab.yaml", 'assay: 1\ninput: "*.in"\nexpected: "*.out"\n');
  write(lab, "a.in", "");
  write(lab, "a.out", "# title\n");
  const program = "test -f {input} && cat <<END\n# title\nEND\n";
  expect((await runCli(["exam", "--lab", lab, "--program", program])).code).toBe(0);
});

test("the job ignores white space around its settings, and between names", async () => {
  const settings = { LAB: " kv\n", SUITE: "published\r\n", TIMEOUT: "60\n", PROGRAM: "./port" };
  const lists = { REQUIRE: "hash,\n", WITHOUT: "dump\ndigests\n" };
  const { code, stdout } = await runJob({ ...settings, ...lists, ORACLE: `${oracle.url} \n` });
  expect([code, stdout]).toEqual([0, expect.stringContaining("2 passed")]);
});

const LOG = "a line of the log\n".repeat(600);
const PROGRESS = Array.from({ length: 900 }, (_, tick) => `\rtick ${tick}`).join("");
const UBSAN =
  "\x1b[1mkv.cc:8:1:\x1b[1m\x1b[31m runtime error: \x1b[1m\x1b[0m\x1b[1moverflow\x1b[0m\n";
const RUST = "thread 'main' panicked at kv.rs:2:5:\nno entry\n";
const GO = `panic: nil map\n\ngoroutine 1 [running]:\n${"main.step()\n".repeat(20)}`;
const PYTHON = 'Traceback (most recent call last):\n  File "kv.py"\nKeyError: 3\n';

/** With exit code 2, anything but a crash counts as refusing the flags. */
test.each([
  ["a coloured report", 0, UBSAN, "| kv.cc:8:1: runtime error: overflow"],
  ["a buried coloured report", 0, LOG + UBSAN + LOG, "| kv.cc:8:1: runtime error: overflow"],
  ["a buried report after CR", 0, `${LOG}50%\rWARNING: DATA RACE\n${LOG}`, "| WARNING: DATA RACE"],
  ["older Rust after progress", 2, `\rparsing 50%${RUST}`, "panicked at kv.rs:2:5"],
  ["older Rust, buried", 2, `${LOG}${PROGRESS}${RUST}${LOG}`, "| no entry"],
  ["older Rust after many dots", 2, `${LOG}${".".repeat(3000)}${RUST}${LOG}`, "| no entry"],
  ["Tcl, buried", 2, `${LOG}no entry\n    while executing\n"f"\n${LOG}`, "| no entry"],
  ["Tcl with CR LF, buried", 2, `${LOG}no entry\r\n    while executing\r\n${LOG}`, "| no entry"],
  ["escript", 127, "escript: exception error: badarg\n", "| escript: exception error"],
  ["a coloured panic", 2, "\x1b[31mpanic: nil map\x1b(B\x1b[m\n", "| panic: nil map\n"],
  ["Go after progress", 2, `${"log\n".repeat(20)}\r1%\r2%${GO}`, "| 2%panic: nil map"],
  ["Python after progress", 2, `\r1%\r2%${PYTHON}`, "| 2%Traceback"],
  ["an overwritten panic", 2, "\r1%\rpanic: nil map\r2%\r3%", "| panic: nil map"],
  [
    "an assertion after progress",
    134,
    `${PROGRESS}Assertion failed\n`,
    "| tick 899Assertion failed",
  ],
  ["a single carriage return", 3, 'bad "12\r" here\n', '| bad "12\\x0d" here'],
  ["CR LF", 3, "first\r\nsecond\r\n", "| first\n"],
])("%s is a crash, and is quoted", async (_, code, stderr, quote) => {
  write(cwd, "stderr.txt", stderr);
  const program = `cat stderr.txt >&2; ${code === 0 ? "" : `exit ${code}; `}./port`;
  for (const { passes, log } of await examineBothWays(program)) {
    expect([passes, log]).toEqual([false, expect.stringContaining("crashed: ")]);
    expect(log).toContain(quote);
  }
});

test.each([
  ["colours and progress", 0, `${PROGRESS}\r\x1b[K\x1b[32mdone\x1b[0m\n${LOG}`, "2 passed"],
  ["a quoted announcement", 2, 'bad line "Traceback (most recent call last):"\n', "refused: "],
  ["a coloured refusal", 2, "\x1b[31merror:\x1b[0m don't panic: bad flag\n", "refused: "],
])("%s is no crash", async (_, code, stderr, outcome) => {
  write(cwd, "stderr.txt", stderr);
  const program = `cat stderr.txt >&2; ${code === 0 ? "" : `exit ${code}; `}./port`;
  for (const { log } of await examineBothWays(program)) expect(log).toContain(outcome);
});

test.each([
  ["", true],
  ["==7== 8 bytes in 1 blocks are possibly lost in loss record 1 of 1\n", false],
])("with %j buried in every run's stderr, a rejection passes: %s", async (leak, passes) => {
  write(cwd, "stderr.txt", LOG + leak + LOG);
  const program = "cat stderr.txt >&2; grep good";
  expect(await examineBothWays(program, inputs)).toMatchObject([{ passes }, { passes }]);
});

test("JSON keeps stderr as it is", async () => {
  const stderr = `\r1%\r2%${UBSAN}`;
  write(cwd, "stderr.txt", stderr);
  const args = ["exam", "--lab=kv", "--format=json", "--program=cat stderr.txt >&2; ./port"];
  expect(JSON.parse((await runCli(args, { cwd })).stdout).cases[0].trouble.stderr).toBe(stderr);
});
