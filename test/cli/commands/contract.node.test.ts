import { expect, test } from "vitest";
import { contractSchema } from "../../../src/exam/executions/contract.ts";
import { LABS } from "../../../src/labs/index.ts";
import { testRows } from "../../support/deep.ts";
import { MISSING_PATH, mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

const folder = temporaryFolder();
const FLAGS = ["--seed", "1", "--nodes", "1", "--rounds", "4", "--proposals", "1"];

const RIGHT = `${mutantProgram("zab none")} "$@"`;

/** A correct program that first runs the shell code `before`. */
const programOf = (name: string, before: string) =>
  script(folder, `${name}.sh`, `${before}\nexec ${RIGHT}`);

const contract = (program: string, ...more: string[]) =>
  runCli(["contract", "--lab", "zab", "--program", program, ...FLAGS, ...more]);

/** Runs `assay contract`. Returns its exit code and the checks that didn't pass. */
async function failedChecksOf(before: string) {
  const program = programOf(`p${Math.random()}`, before);
  const { code, stdout } = await contract(program, "--format", "json");
  const { checks } = contractSchema.parse(JSON.parse(stdout));
  const failedChecks = checks.filter(({ outcome }) => outcome !== "kept");
  return {
    code,
    failedChecks: failedChecks.map(({ id, outcome, message }) => [outcome, id, message]),
  };
}

testRows(
  1,
  LABS.map(({ id }) => id),
)("a correct %s program satisfies the contract, and each check has a line", async (lab) => {
  const program = mutantProgram(`${lab} none`);
  const { code, stdout } = await runCli(["contract", "--lab", lab, "--program", program]);
  const lines = stdout.trimEnd().split("\n");
  expect(stdout).toMatch(/\n\ncontract of \w+: 17 kept, 0 broken\n$/);
  expect(lines.filter((line) => line.startsWith("kept     "))).toHaveLength(17);
  expect(code).toBe(0);
});

const on = (pattern: string, what: string) => `case "$*" in ${pattern}) ${what}; exit $?;; esac`;
testRows<[string, string, number, unknown[]]>(4, [
  ["prints to standard error", "echo starting >&2", 0, []],
  [
    "prints a newline after the hash",
    on("*--dump*|*--digests*|*--events*|*stray*|*such*", RIGHT).concat(
      `\n${RIGHT} || exit; echo; exit`,
    ),
    1,
    [["broken", "hash", expect.stringContaining("must be printed without a trailing newline")]],
  ],
  [
    "writes a log to standard output",
    "echo starting",
    1,
    expect.arrayContaining([
      ["broken", "hash", expect.stringContaining('"starting"')],
      ["broken", "dump", expect.stringContaining("the SHA-256 of its 71 bytes is")],
      ["broken", "digests", expect.stringContaining('line 1 is "starting"')],
      ["broken", "events", 'line 1 is "starting"; expected an event as one JSON object'],
    ]),
  ],
  [
    "has neither --dump-after nor --digests",
    on("*--dump-after*|*--digests*", "exit 2"),
    0,
    [
      ["absent", "dump-after", "--dump-after is unsupported, but optional"],
      ["absent", "digests", "--digests is unsupported, but optional"],
    ],
  ],
  [
    "has no --events",
    on("*--events*", "exit 2"),
    0,
    [["absent", "events", "--events is unsupported, but optional"]],
  ],
  [
    "has events without a type",
    on("*--events*", `${RIGHT} | sed 's/"type":"[A-Za-z]*",//'; echo '{"kind":"sent"}'`),
    1,
    [["broken", "events", expect.stringContaining("has type (none); expected one of Look")]],
  ],
  [
    "counts the ticks of its events from 1",
    on("*--events*", `echo '{"kind":"timer","tick":4,"node":0,"timer":"election"}'`),
    1,
    [["broken", "events", "line 1 has tick 4; expected less than 4"]],
  ],
  [
    "has events in a wrong order",
    on(
      "*--events*",
      `${RIGHT}; ${RIGHT} | head -n 1; printf '%s\\n' '{"kind":"timer","tick":3,"node":0,"timer":"election"}' '{"kind":"timer","tick":2,"node":0,"timer":"election"}'`,
    ),
    1,
    [["broken", "events", expect.stringMatching(/has tick 2, but the previous line has tick 3/)]],
  ],
  [
    "prints other events for --events-from",
    on("*--events-from*", `echo '{"kind":"timer","tick":2,"node":0,"timer":"election"}'`),
    1,
    [["broken", "events-of-a-part", "the lines differ from those of --events"]],
  ],
  [
    "dumps another state than it hashes",
    on("*--dump", "printf x"),
    1,
    [["broken", "dump", expect.stringMatching(/^the SHA-256 of its 1 byte is 2d711642/)]],
  ],
  [
    "ignores an unknown flag",
    on("*such*", "printf x"),
    1,
    [["broken", "unknown-flag", "exit code is 0, expected 2"]],
  ],
  [
    "refuses a word without a message",
    on("*stray*", "exit 2"),
    1,
    [["broken", "stray-word", "exited with code 2, but stderr is empty"]],
  ],
  [
    "crashes on a stray word",
    on("*stray*", "exit 101"),
    1,
    [["broken", "stray-word", "the program exited with code 101; expected exit code 2"]],
  ],
  [
    "numbers its lines from 1",
    on("*--digests", `${RIGHT} | awk '{print $1 + 1, $2}'`),
    1,
    [["broken", "digests", expect.stringMatching(/^line 1 is "1 .*; expected "0 <64/)]],
  ],
  [
    "has wrong digests",
    on("*--digests", `${RIGHT} | sed 's/....$/beef/'`),
    1,
    [
      [
        "broken",
        "digest-of-middle",
        expect.stringMatching(/^the digest is .*beef, but the SHA-256 of/),
      ],
      ["broken", "digest-of-last", expect.stringMatching(/beef/)],
    ],
  ],
  [
    "crashes on --dump",
    on("*--dump", "kill -SEGV $$"),
    2,
    [["trouble", "dump", expect.stringContaining("killed by SIGSEGV")]],
  ],
])("checks a program that %s", async (_, before, code, failedChecks) => {
  expect(await failedChecksOf(before)).toEqual({ code, failedChecks });
});

test("a program that prints random hashes breaks the contract", async () => {
  const { failedChecks } = await failedChecksOf(
    `echo >>${folder}/runs; [ $# -gt 8 ] || { wc -l <${folder}/runs | sha256sum | head -c 64; exit; }`,
  );
  const message =
    "the program is nondeterministic: runs of the same command print different hashes";
  expect(failedChecks[0]).toEqual(["broken", "deterministic", message]);
});

test("random states fail the first check even if the final state is always the same", async () => {
  const file = `${folder}/listings`;
  // Every second --digests run prints a different digest for tick 2.
  const other = `${RIGHT} | if [ $(($(wc -l <${file}) % 2)) = 0 ]; then sed '3s/....$/beef/'; else cat; fi`;
  const program = programOf("heals", on("*--digests", `echo >>${file}; ${other}`));
  const { code, stdout } = await contract(program);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^broken {3}deterministic .*: the program is nondeterministic: runs of the same command first differ in tick 2\n {2}command .* --digests\nkept {5}hash /,
  );
});

test("a program that can't start is an error, and only the first check runs", async () => {
  const { code, stdout } = await contract(`${MISSING_PATH}/zabctl`);
  expect(code).toBe(2);
  expect(stdout).toMatch(
    /^trouble {2}hash .*could not run the program \(exit code 127\); .*zabctl doesn't exist; stderr: .*not found\n/,
  );
  expect(stdout).toMatch(/\n\ncontract of zab: 0 kept, 0 broken, 1 error\n$/);
});

test.each([
  ["--format tap", '--format is "tap"; expected one of text, json'],
  ["--rounds 0", "--rounds can only be passed once"],
])("assay contract refuses %s", async (more, message) => {
  const ended = await contract("true", ...more.split(" "));
  expect(ended).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
});

test("an exam says that a program doesn't have --digests", async () => {
  const line = ["exam", "--lab", "zab", "--suite", "thorough", "--scenario", "D", "--program"];
  const without = await runCli([...line, programOf("no-digests", on("*--digests", "exit 2"))]);
  expect(without.code).toBe(0);
  expect(without.stdout).toMatch(/^optional {2}Your program doesn't support --digests, /m);
  const whole = await runCli([...line, programOf("whole", "")]);
  expect(whole.stdout).not.toMatch(/^optional /m);
});
