import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { randomCases, suiteCases } from "../../../src/cli/examiner/cases.ts";
import { type Exam, examSchema } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { instantiateScenario, scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { ENGINE_VERSION } from "../../../src/labs/version.ts";
import { testRows } from "../../support/deep.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  type Environment,
  expectEnded,
  flip,
  HASH_OF_A,
  MISSING_PATH,
  program,
  published,
  ROOT,
  run,
  runCli,
  script,
  spawnCli,
  temporaryFolder,
  waitForPid,
  withoutProgress,
  write,
} from "../support.ts";

/** Runs whole command lines, and checks their output and exit codes. */

const folder = temporaryFolder();
const PUBLISHED = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
const A = published("A");
const RIGHT = program(folder, "right", PUBLISHED);
/** Wrong in B and D, in the counter of node 0's last zxid. */
const HALF_WRONG = program(folder, "half", PUBLISHED, (dump, scenario) =>
  ["B", "D"].includes(scenario.published?.id ?? "") ? flip(0x1d)(dump, scenario) : dump,
);
const FIELD = "nodes[0].last_zxid.counter";
const DUMP = write(folder, "a.bin", simulate(A));
const WRONG_DUMP = write(folder, "wrong.bin", flip(0x1d)(simulate(A), A));
/** No suite has a scenario with 8 nodes. */
const OWN_RUN = "--seed 1 --nodes 8 --rounds 700 --proposals 9";
const OWN_DUMP = write(folder, "own.bin", simulate(scenarioOfFlags(findLab("raft"), OWN_RUN)));
const NO_DUMP = write(folder, "notes.txt", Buffer.from("no dump of any lab"));
const [ESCAPE] = "\u001b";

const words = (line: string): string[] => line.split(" ").filter((word) => word !== "");
const exam = (command: string, line = "", environment: Environment = {}) =>
  runCli(["exam", "--lab", "zab", "--program", command, ...words(line)], environment);

describe("assay", () => {
  test.each([
    ["--help", 0, /^assay [\d.]+, a conformance oracle/],
    ["help", 0, /assay exam .*\n {2}assay verify/],
    ["--version", 0, new RegExp(`^${ENGINE_VERSION}\n$`)],
    ["labs", 0, /^zab {2}a ZAB cluster\n(.*\n)* {4}A +16af5aa6/],
  ])("%s prints to standard output", async (line, code, stdout) => {
    expect(await runCli(words(line))).toEqual({
      code,
      stdout: expect.stringMatching(stdout),
      stderr: "",
    });
  });

  test.each([
    ["", /^assay [\d.]+, a conformance oracle/],
    ["exams", /^assay: unknown command "exams"; did you mean exam\?\n$/],
    ["constructor", /^assay: unknown command "constructor"/],
    [
      "score --lab ./orchard",
      /^assay: unknown command "score"; use assay exam to run a lab's cases/,
    ],
    ["exam --lab . --program x -- -h 3", /^assay exam: flags after -- need --reference/],
  ])("refuses %j", async (line, stderr) => {
    expect(await runCli(words(line))).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringMatching(stderr),
    });
  });

  test.each([
    "exam",
    "verify",
    "contract",
    "expected",
    "diff",
    "random",
    "bisect",
    "labs",
    "bugs",
    "serve",
  ])("%s --help prints a help text", async (name) => {
    expect(await runCli([name, "--help"])).toEqual({
      code: 0,
      stdout: expect.stringMatching(new RegExp(`^assay ${name}\\b.*\n\n[^]*\n$`)),
      stderr: "",
    });
  });
});

test("the command line's sources name no lab or program; help texts take them from the registry", () => {
  const names = LABS.flatMap(({ id, program: command }) => [id, command]).join("|");
  for (const path of globSync("src/cli/**/*.ts", { cwd: ROOT })) {
    expect(readFileSync(join(ROOT, path), "utf8"), path).not.toMatch(
      new RegExp(`\\b(${names})\\b`),
    );
  }
});

describe("assay expected", () => {
  test("prints the hash as a program must print it, without a newline", async () => {
    expect(await runCli(words("expected --lab zab --scenario A"))).toEqual({
      code: 0,
      stdout: HASH_OF_A,
      stderr: "",
    });
  });

  test("prints a newline after the hash on a terminal", async () => {
    const { stdout } = await runCli(words("expected --lab zab --scenario A"), { isTerminal: true });
    expect(stdout).toBe(`${HASH_OF_A}\n`);
  });

  test("writes the hash, the dump and the annotated dump to files", async () => {
    const [hash, dump, annotated] = ["h", "d", "l"].map((name) =>
      join(folder, `expected-${name}`),
    ) as [string, string, string];
    const line = `expected --lab zab --scenario A --format hash --output ${hash} --format dump --output ${dump} --format annotated --output ${annotated}`;
    expect(await runCli(words(line))).toEqual({ code: 0, stdout: "", stderr: "" });
    expect(readFileSync(hash, "utf8")).toBe(HASH_OF_A);
    expect(createHash("sha256").update(readFileSync(dump)).digest("hex")).toBe(HASH_OF_A);
    expect(readFileSync(annotated, "utf8")).toMatch(
      /^0x00 +44 53 45 5a 41 42 30 31 {2}magic = "DSEZAB01"\n/,
    );
  });

  test("takes - for standard output", async () => {
    const line = "expected --lab zab --scenario A --output -";
    const cwd = temporaryFolder();
    expect(await runCli(words(line), { cwd })).toEqual({ code: 0, stdout: HASH_OF_A, stderr: "" });
    expect(existsSync(join(cwd, "-"))).toBe(false);
  });

  test.each([
    ["--output - --format dump", "only one format can go to stdout"],
    ["--output - --output x", "--output x needs its own --format"],
    ["--format text", '--format is "text"; expected one of hash, dump, annotated'],
    ["--format hash --format dump", "only one format can go to stdout"],
  ])("refuses %s", async (line, message) => {
    const ended = await runCli(words(`expected --lab zab --scenario A ${line}`));
    expect(ended).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
  });
});

describe("assay verify", () => {
  test.each([
    [[], true],
    [["--no-cause"], false],
  ])("with %j, looks for a cause: %s", async (more, isDiagnosed) => {
    const words = ["verify", "--lab=zab", "--scenario=A", "--format=json", WRONG_DUMP, ...more];
    const { code, stdout } = await runCli(words);
    const { first_divergence, diagnosis } = JSON.parse(stdout).cases[0].report;
    expect([code, first_divergence.offset, diagnosis !== null]).toEqual([1, 29, isDiagnosed]);
  });

  test.each([
    ["the expected dump", DUMP, 0, /^MATCH {2}zab scenario A: all 366 bytes agree\n$/],
    [
      "a wrong dump",
      WRONG_DUMP,
      1,
      /^MISMATCH {2}zab scenario A: first divergence at 0x1d \(byte 29\), nodes\[0\]\.last_zxid\.counter is 4, expected 5\n/,
    ],
    ["the expected hash", `--sha256 ${HASH_OF_A.toUpperCase()}`, 0, /^MATCH /],
    [
      "a wrong hash",
      `--sha256 ${"0".repeat(64)}`,
      1,
      /^MISMATCH {2}zab scenario A: the hash is wrong\n/,
    ],
  ])("checks %s", async (_, line, code, stdout) => {
    const ended = await runCli(words(`verify --lab zab --scenario A ${line}`));
    expect(ended).toEqual({ code, stdout: expect.stringMatching(stdout), stderr: "" });
  });

  test.each([DUMP, `--sha256 ${HASH_OF_A}`])(
    "an inferred scenario doesn't pass: %s",
    async (input) => {
      const report = join(folder, "earlier.xml");
      await runCli(
        words(`verify ${input} --lab zab --scenario A --format junit --output ${report}`),
      );
      const ended = await runCli(
        words(`verify ${input} --format text --format junit --output ${report}`),
      );
      expect([ended.code, ended.stdout, readFileSync(report, "utf8")]).toEqual([2, "", ""]);
      expect(ended.stderr).toContain(`with: assay verify --lab zab --scenario A ${input}\n`);
    },
  );

  testRows(2, [
    [`${DUMP} --scenario A`, 0, "zab\n", "MATCH  zab scenario A: "],
    [WRONG_DUMP, 1, "zab scenario A (", "MISMATCH  zab scenario A: "],
    [`${WRONG_DUMP} --lab zab`, 1, "zab scenario A (", "MISMATCH  zab scenario A: "],
    [`${WRONG_DUMP} --scenario B`, 1, "zab\n", "MISMATCH  zab scenario B: "],
  ])("recognises the lab or scenario that isn't given: %s", async (line, code, taken, stdout) => {
    const ended = await runCli(words(`verify ${line}`));
    expect(ended).toMatchObject({ code, stdout: expect.stringContaining(stdout) });
    expect(ended.stderr).toContain(` against ${taken}`);
  });

  test("takes kv's published flags, --scenario included", async () => {
    const { flags, listed } = published("B", "kv");
    const ended = await runCli(words(`verify --lab kv ${flags} --sha256 ${listed.sha256}`));
    expect(ended).toMatchObject({ code: 0, stdout: expect.stringContaining("kv scenario B") });
  });

  test("says that a guessed scenario may be wrong if no known bug confirms it", {
    tags: "deep",
  }, async () => {
    const run = scenarioOfFlags(findLab("raft"), "--seed 5 --nodes 5 --rounds 1200 --proposals 8");
    const ended = await runCli(["verify", write(folder, "guess.bin", simulate(run))]);
    expect(ended).toMatchObject({ code: 1, stdout: expect.stringMatching(/^MISMATCH {2}raft /) });
    expect(ended.stdout).toMatch(/confirm that with --lab raft --scenario \w+/);
    const named = await runCli(["verify", WRONG_DUMP, "--scenario", "A"]);
    expect(named.stdout).not.toContain("confirm that");
  });

  test.each([
    [
      NO_DUMP,
      "the file doesn't look like a dump from a built-in lab; pass --lab LAB --scenario ID",
    ],
    [
      `--sha256 ${"0".repeat(64)}`,
      "no listed scenario has this hash; pass --lab LAB --scenario ID",
    ],
    [`--lab raft ${DUMP}`, `${DUMP} belongs to lab zab, not raft; omit --lab`],
    [write(folder, "initial.bin", published("A", "kv").start().dump()), "is ambiguous: "],
    [NO_DUMP, ", or a custom lab's folder"],
    [`--lab zab ${NO_DUMP}`, "missing scenario"],
    [OWN_DUMP, "with 8 nodes and at least 9 proposals. Pass the parameters you ran"],
    [OWN_DUMP, "--lab raft --seed SEED --nodes 8 --rounds ROUNDS --proposals PROPOSALS"],
  ])("asks for a scenario that it can't recognise: %s", async (line, message) => {
    const ended = await runCli(words(`verify ${line}`));
    expect(ended).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
  });

  test("takes a hash as sha256sum prints it", async () => {
    const line = [...words("verify --lab zab --scenario A --sha256"), `${HASH_OF_A}  dump.bin\n`];
    expect(await runCli(line)).toMatchObject({ code: 0, stderr: "" });
  });

  testRows(1, [
    [
      "a dump with a newline after it",
      Buffer.concat([simulate(A), Buffer.from("\n")]),
      1,
      "TRAILING-BYTES",
    ],
    ["the expected dump", simulate(A), 0, "MATCH"],
    ["an empty dump", "", 1, "TRUNCATED"],
  ])("checks %s from standard input", async (_, stdin, code, verdict) => {
    const line = "verify - --lab zab --seed 42 --nodes 3 --rounds 1000 --proposals 5";
    const ended = await spawnCli(words(line), { stdin });
    expect(ended).toEqual({ code, stdout: expect.stringMatching(`^${verdict}  `), stderr: "" });
  });

  test.each([
    ["", "missing dump; pass FILE, - or --sha256 HEX"],
    [MISSING_PATH, `${MISSING_PATH}: no such file`],
    ["/", "/ is a folder; expected a dump file"],
    ["a.bin b.bin", 'unexpected argument "b.bin"'],
    ["/dev/zero", "/dev/zero exceeds the limit of 67108864 bytes"],
    [`a.bin --sha256 ${HASH_OF_A}`, "pass either a file or --sha256, not both"],
    [
      "--sha256 16af",
      '--sha256 is "16af"; expected 64 hex digits, or what sha256sum, Get-FileHash',
    ],
    [`${DUMP} --scenario G`, "--scenario can only be passed once"],
    [`${DUMP} --endpoint example.org`, '--endpoint is "example.org"; expected an http(s) URL'],
  ])("refuses %j", async (line, message) => {
    const ended = await runCli(words(`verify --lab zab --scenario A ${line}`));
    expect(ended).toMatchObject({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(`assay verify: ${message}`),
    });
  });
});

describe("a report made without a server", () => {
  test.each([
    ["for a listed scenario", "--scenario A", "--lab zab --scenario A"],
    [
      "for parameters and a tick",
      "--seed 42 --nodes 3 --rounds 1000 --proposals 4 --after 0",
      "--lab zab --seed 42 --nodes 3 --rounds 1000 --proposals 4 --after 0",
    ],
  ])("says how to reproduce it with assay %s", async (_, given, options) => {
    const { stdout } = await runCli(words(`verify --lab zab ${given} ${WRONG_DUMP} --details`));
    expect(stdout).toContain(` | assay verify ${options} -\n`);
    expect(stdout).toContain(
      `\n            assay expected ${options} --format dump --output expected.bin\n`,
    );
    expect(stdout).not.toMatch(/http|^ {2}page /m);
  });

  test("prints commands that work", async () => {
    const cwd = temporaryFolder();
    write(cwd, "dump.bin", readFileSync(WRONG_DUMP));
    const { stdout } = await runCli(words(`verify --lab zab --scenario A ${WRONG_DUMP} --details`));
    const [verify = "", expected = ""] = stdout.match(/(?<= )assay (verify|expected) .*/g) ?? [];
    const byAssay = (line: string) => runCli(words(line.slice("assay ".length)), { cwd });
    expect(await byAssay(`${verify.replace(/ -$/, " dump.bin")} --details`)).toMatchObject({
      code: 1,
      stdout,
    });
    expect(await byAssay(expected)).toMatchObject({ code: 0 });
    expect(readFileSync(join(cwd, "expected.bin"))).toEqual(readFileSync(DUMP));
  });

  test("names no server in any format", async () => {
    const cwd = temporaryFolder();
    const files = Object.keys(REPORT_FORMATS).map((format) => ({
      format,
      path: join(cwd, format),
    }));
    const outputs = files.map(({ format, path }) => `--format ${format} --output ${path}`);
    await exam(HALF_WRONG, `--scenario B ${outputs.join(" ")}`);
    for (const { path } of files) {
      const text = readFileSync(path, "utf8");
      expect(text).not.toBe("");
      expect(text).not.toContain("127.0.0.1");
    }
    const { stdout } = await exam(HALF_WRONG, "--scenario B --details");
    expect(stdout).toContain(
      "            assay verify --lab zab --scenario B dump.bin --no-cause\n",
    );
  });
});

describe("assay diff", () => {
  const rubbish = write(folder, "rubbish", "no dump");

  test("recognises the lab by the dumps if none is given", async () => {
    const { code, stdout } = await runCli(words(`diff ${rubbish} ${DUMP}`));
    expect(code).toBe(1);
    expect(stdout).toContain("zab (two given dumps)");
    // raft's layout is so similar to zab's that its dumps also parse as zab dumps.
    const raft = findLab("raft");
    const [x, y] = raft.scenarios.map((listed) =>
      write(folder, `raft-${listed.id}.bin`, simulate(instantiateScenario(raft, listed))),
    );
    expect((await runCli(words(`diff ${x} ${y}`))).stdout).toContain("raft (two given dumps)");
    const apart = await runCli(words(`diff ${x} ${DUMP}`));
    expect(apart.stdout).toMatch(/the files are from different labs: .* from raft, .* from zab\n/);
    const none = await runCli(words(`diff ${rubbish} ${rubbish}`));
    expect(none).toMatchObject({ code: 0, stdout: expect.stringContaining("all 7 bytes agree") });
  });

  test.each([
    [
      "equal dumps",
      `${DUMP} ${DUMP}`,
      0,
      /^MATCH {2}zab \(two given dumps\): all 366 bytes agree\n$/,
      "",
    ],
    [
      "different dumps",
      `${DUMP} ${WRONG_DUMP}`,
      1,
      /^MISMATCH .* nodes\[0\]\.last_zxid\.counter is 4, expected 5\n/,
      "",
    ],
    ["a dump and another file", `${DUMP} ${rubbish}`, 1, /^MISMATCH .* at 0x00/, ""],
    [
      "another file and a dump",
      `${rubbish} ${DUMP}`,
      1,
      /^MISMATCH .* at 0x00.*rubbish isn't a valid zab dump .*a\.bin is the expected side\n/s,
      "",
    ],
  ])("compares %s", async (_, line, code, stdout, stderr) => {
    const ended = await runCli(words(`diff --lab zab ${line}`));
    expect(ended).toEqual({
      code,
      stdout: expect.stringMatching(stdout),
      stderr: expect.stringMatching(stderr),
    });
  });

  // Tagged deep, because a quick test of `assay verify` also covers stdin.
  test("compares a dump with standard input", { tags: "deep" }, async () => {
    const ended = await spawnCli(words(`diff --lab zab ${DUMP} -`));
    expect(ended).toEqual({ code: 1, stdout: expect.stringMatching(/^TRUNCATED /), stderr: "" });
  });

  test.each([
    ["one dump", DUMP, "expected two dumps: assay diff A B"],
    ["standard input twice", "- -", "only one dump can come from stdin (-)"],
    ["two files that aren't dumps", `${rubbish} ${rubbish}`, "neither file is a valid zab dump"],
  ])("refuses %s", async (_, line, message) => {
    const ended = await runCli(words(`diff --lab zab ${line}`));
    expect(ended).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
  });
});

describe("assay exam", () => {
  test("prints a table and the totals for a correct program", async () => {
    const { code, stdout, stderr } = await exam(RIGHT, "--jobs 3");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout.split("\n")[0]).toMatch(/^case +outcome +offset +field$/);
    expect(stdout.match(/^zab\/[A-F] +passed$/gm)).toHaveLength(6);
    expect(stdout).toMatch(/\n\n6 passed, 0 failed, 0 in trouble\n$/);
  });

  test("reports the first failure, or all with --details, and exits with 1", async () => {
    const { code, stdout, stderr } = await exam(HALF_WRONG);
    expect([code, withoutProgress(stderr)]).toEqual([1, ""]);
    expect(stdout.split("\n")[0]).toBe("2 of 6 cases failed: B, D");
    expect(stdout.match(/^MISMATCH /gm)).toHaveLength(1);
    const details = (await exam(HALF_WRONG, "--details")).stdout;
    expect(
      details.match(/^zab\/[BD] +failed +0x1d \(byte 29\) +nodes\[0\]\.last_zxid\.counter$/gm),
    ).toHaveLength(2);
    expect(details.match(/^MISMATCH /gm)).toHaveLength(2);
    expect(stdout).toMatch(/\n {2}rerun {5}sh \S+ --seed 1 --nodes 1 .* --dump > dump.bin\n/);
    expect(stdout).toMatch(/\n4 passed, 2 failed, 0 in trouble\n$/);
  });

  test.each([
    ["crashes", "kill -SEGV $$", "crashed: the program was killed by SIGSEGV\n"],
    ["fails", "echo panic >&2; exit 101", "crashed: the program exited with code 101\n  | panic\n"],
    ["refuses a flag", "exit 2", "refused: the program rejected its flags (exit code 2)"],
    [
      "prints no hash",
      "echo hello",
      'bad-output: the program printed 6 bytes: "hello\\n"; expected exactly 64',
    ],
    [
      "prints a newline after the hash",
      `echo ${HASH_OF_A}`,
      "bad-output: the hash is correct, but it must be printed without a trailing newline",
    ],
    [
      "prints its hash in upper case",
      `printf ${HASH_OF_A.toUpperCase()}`,
      "bad-output: the hash is correct, but it must be printed in lower case",
    ],
    [
      "never ends",
      "sleep 60",
      "timed-out: the program didn't finish within 1 s; use --timeout to raise the limit",
    ],
  ])(
    "exits with 2 for a program that %s, which neither passes nor fails",
    async (name, body, message) => {
      const command = script(folder, `${name.replaceAll(" ", "-")}.sh`, body);
      const { code, stdout } = await exam(
        command,
        `--scenario A --timeout ${name === "never ends" ? 1 : 60}`,
      );
      expect(code).toBe(2);
      expect(stdout).toContain(`TROUBLE  zab/A\n${message}`);
      expect(stdout).toMatch(/\n0 passed, 0 failed, 1 in trouble\n$/);
      expect(stdout).not.toMatch(/FAILED|MISMATCH|^zab\/A +passed/m);
    },
  );

  test("exits with 2 if the program doesn't exist", async () => {
    const { code, stdout } = await exam(`${MISSING_PATH}/zabctl`, "--scenario A");
    expect(code).toBe(2);
    expect(stdout).toContain("not-started: the shell could not run the program (exit code 127)");
  });

  test("exits with 2 if some cases have errors and others fail", async () => {
    const command = script(
      folder,
      "mixed.sh",
      `case $6 in 500) exit 1 ;; esac; exec ${HALF_WRONG} "$@"`,
    );
    const { code, stdout } = await exam(command);
    expect(code).toBe(2);
    expect(stdout).toMatch(/\n3 passed, 2 failed, 1 in trouble\n$/);
  });

  test("says how many known bugs are ruled out by passing the catalogue suite", async () => {
    const lab = findLab("zab");
    const all = suiteCases(lab, "catalogue").map(({ scenario }) => scenario);
    const right = program(folder, "catalogue", all);
    const { code, stdout } = await exam(right, "--suite catalogue");
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /\n\nPassing the catalogue suite rules out (\d+) of the \1 known bugs.*\ncompared .*\nnext .*: assay exam --lab zab --program '.*' --suite auto\n\n\d+ passed, 0 failed, 0 in trouble\n$/,
    );
    const single = await exam(right, "--scenario K01 --format json");
    const { suite, score, cases } = examSchema.parse(JSON.parse(single.stdout));
    expect([suite, cases.map(({ name }) => name)]).toEqual(["catalogue", ["zab/K01"]]);
    expect(score?.scenarios).toMatchObject({ passed: 1, missing: 0, not_asked: all.length - 1 });
    expect(score?.bugs[0]?.possible_total).toBeGreaterThan(0);
  });

  test("takes a suite from a file, and --scenario selects from it", async () => {
    const suite = write(
      folder,
      "suite.txt",
      `# two\n${PUBLISHED.slice(0, 2)
        .map((scenario) => scenario.command.slice(7))
        .join("\n")}\n`,
    );
    const { code, stdout } = await exam(RIGHT, `--suite ${suite} --scenario B`);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^zab\/B {2}passed$/m);
    expect(stdout).toMatch(/\n1 passed, 0 failed, 0 in trouble\n$/);
  });

  test("--list prints names and command lines, and runs nothing", async () => {
    const { code, stdout } = await exam(`touch ${MISSING_PATH}/x`, "--list --skip D,E --skip F");
    expect(code).toBe(0);
    expect(stdout.split("\n")).toEqual([
      `zab/A\ttouch ${MISSING_PATH}/x ${A.flags}`,
      expect.stringMatching(/^zab\/B\t/),
      expect.stringMatching(/^zab\/C\t/),
      "",
    ]);
    expect(await exam("x", "--list --format json")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--list supports only --format text"),
    });
  });

  test("--fail-fast starts no more cases after the first that doesn't pass", async () => {
    const { code, stdout } = await exam(HALF_WRONG, "--fail-fast --jobs 1 --details");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^zab\/A +passed\nzab\/B +failed .*\n\n/m);
    expect(stdout).not.toContain("rules out");
    expect(stdout).toMatch(/\n1 passed, 1 failed, 0 in trouble, 4 not run\n$/);
    const json = await exam(HALF_WRONG, "--fail-fast --jobs 1 --format json");
    expect(examSchema.parse(JSON.parse(json.stdout))).toMatchObject({ not_run: 4 });
  });

  test("--fail-fast goes on after a known failure, and reports no skipped case as missing", async () => {
    const list = write(folder, "fast.txt", "zab/B\nzab/F\n");
    const { code, stdout } = await exam(HALF_WRONG, `--fail-fast --jobs 1 --known-failing ${list}`);
    expect(code).toBe(1);
    expect(stdout).toMatch(/\n2 passed, 1 failed, 0 in trouble, 1 known failing, 2 not run\n$/);
  });

  test("examines a program of another lab", async () => {
    const scenarios = ["A", "B"].map((id) => published(id, "kv"));
    const command = program(folder, "kv", scenarios);
    const { code, stdout } = await runCli(["exam", "--lab", "kv", "--program", command]);
    expect(code).toBe(0);
    expect(stdout).toMatch(/\n2 passed, 0 failed, 0 in trouble\n$/);
  });

  test.each([
    [
      "a missing --program",
      "--lab zab",
      "missing --program; expected the command that runs your program",
    ],
    ["a missing --lab", "--program x", "missing --lab; expected zab, kv, raft or paxos"],
    [
      "an unknown lab",
      "--program x --lab zap",
      'unknown lab "zap"; expected one of zab, kv, raft, paxos',
    ],
    ["an unknown scenario", "--program x --lab zab --scenario Z", "--scenario Z matches no case"],
    [
      "a missing suite file",
      `--program x --lab zab --suite ${MISSING_PATH}`,
      `--suite ${MISSING_PATH}: no such file`,
    ],
    [
      "an endless list",
      "--program x --lab zab --known-failing /dev/zero",
      "--known-failing /dev/zero exceeds the limit of 16777216 bytes",
    ],
    [
      "an endless suite",
      "--program x --lab zab --suite /dev/zero",
      "--suite /dev/zero exceeds the limit of 16777216 bytes",
    ],
    [
      "a missing list",
      `--program x --lab zab --known-failing ${MISSING_PATH}`,
      `--known-failing ${MISSING_PATH}: no such file`,
    ],
    [
      "a wrong timeout",
      "--program x --lab zab --timeout 0",
      '--timeout is "0"; expected a decimal integer 1 .. 86400',
    ],
    ["a wrong format", "--program x --lab zab --format yaml", '--format is "yaml"'],
    ["a wrong colour", "--program x --lab zab --color red", '--color is "red"'],
    [
      "a wrong endpoint",
      "--program x --lab zab --endpoint ftp://x",
      '--endpoint is "ftp://x"; expected an http(s) URL',
    ],
  ])("refuses %s before it runs anything", async (_, line, message) => {
    const ended = await runCli(["exam", ...words(line)]);
    expect(ended).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(`assay exam: ${message}`),
    });
  });
});

describe("known failures", () => {
  const exams = async (list: string, line = "") => {
    const file = write(temporaryFolder(), "list", list);
    return exam(HALF_WRONG, `--known-failing ${file} ${line}`);
  };

  test("don't fail the exam if they are listed", async () => {
    const { code, stdout, stderr } = await exams(`zab/B # bug 1\nzab/D ${FIELD}\n`);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/\n4 passed, 0 failed, 0 in trouble, 2 known failing\n$/);
  });

  test.each([
    ["a listed case passes", "zab/A\nzab/B\nzab/D\n", "zab/B\nzab/D\n", "1 unexpectedly passed"],
    ["an entry matches nothing", "zab/B\nzab/D\nzab/X\n", "zab/B\nzab/D\n", "1 stale entry"],
    [
      "a listed case fails in another field",
      "# why\nzab/B\nzab/D nodes[0].role\n",
      `# why\nzab/B\nzab/D ${FIELD}\n`,
      "1 failed",
    ],
    ["some cases of a pattern pass", "zab/?\n", "zab/B\nzab/D\n", "4 unexpectedly passed"],
    [
      "such a pattern also covers other suites",
      "zab/B*\nzab/*\n",
      "zab/B*\nzab/B\nzab/D\nzab/K??\nzab/B??\nzab/T??\nzab/P001\nzab/S???\nzab/R???\nzab/L???\nzab/F???\nzab/E???\nzab/X???\nzab/large\n",
      "4 unexpectedly passed",
    ],
  ])("need a corrected list if %s", async (_, list, corrected, total) => {
    const { code, stdout, stderr } = await exams(list);
    expect(code).toBe(1);
    expect(stdout.trimEnd().split("\n").at(-1)).toContain(total);
    expect(withoutProgress(stderr)).toBe(
      `\n# Pass --update-known-failing to save this list, and to add any new failures.\n# The known-failing list, updated by this run\n${corrected}`,
    );
  });

  test("don't include a new failure: it fails the exam and isn't added to the list", async () => {
    const { code, stderr } = await exams("zab/B\n");
    expect([code, withoutProgress(stderr)]).toEqual([1, ""]);
  });

  test("stay listed if their cases aren't run", async () => {
    expect(await exams("zab/B\nzab/D\n", "--scenario A")).toMatchObject({ code: 0, stderr: "" });
  });

  test("are refused if the list can't be read", async () => {
    const { code, stdout, stderr } = await exams("zab/B a b\n");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toMatch(
      /^assay exam: .*list, line 1: unexpected word "b"; expected GLOB \[FIELD\]\n$/,
    );
  });
});

describe("formats", () => {
  const STARTS: Record<string, RegExp> = {
    text: /^1 of 1 case failed: D\n/,
    json: /^\{\n {2}"program": /,
    markdown: /^## Assay: the case did not pass\n/,
    junit: /^<\?xml version="1.0" encoding="UTF-8"\?>\n<testsuites /,
    sarif: /^\{\n {2}"\$schema": /,
    github: /^::error title=zab\/D%3A failed::/,
    tap: /^TAP version 13\n1\.\.1\nnot ok 1 - zab\/D\n/,
  };
  const masked = (text: string): string => text.replace(/"seconds": [\d.]+|time="[\d.]+"/g, "TIME");

  test("are all tested here", () => {
    expect(Object.keys(STARTS)).toEqual(Object.keys(REPORT_FORMATS));
  });

  test("go to standard output one at a time, or all to files from one run", {
    tags: "deep",
  }, async () => {
    const runs = join(folder, "runs");
    const counting = script(
      folder,
      "counting.sh",
      `case "$*" in *"--rounds 200 --proposals 5"*) echo >> ${runs} ;; esac; exec ${HALF_WRONG} "$@"`,
    );
    const file = (format: string) => join(folder, `exam.${format}`);
    const pairs = Object.keys(STARTS).flatMap((format) => [
      "--format",
      format,
      "--output",
      file(format),
    ]);
    const all = await runCli([
      "exam",
      "--lab",
      "zab",
      "--program",
      counting,
      "--scenario",
      "D",
      ...pairs,
    ]);
    expect([all.code, all.stdout, withoutProgress(all.stderr)]).toEqual([1, "", ""]);
    // One run each for the hash, the dump and --digests. The other runs find the first divergence,
    // and check whether the program has its own event log.
    expect(readFileSync(runs, "utf8").length).toBeLessThanOrEqual(8);
    for (const [format, start] of Object.entries(STARTS)) {
      const { code, stdout, stderr } = await exam(counting, `--scenario D --format ${format}`);
      expect([code, withoutProgress(stderr)]).toEqual([1, ""]);
      expect(stdout).toMatch(start);
      expect(masked(readFileSync(file(format), "utf8"))).toBe(masked(stdout));
    }
    const written = examSchema.parse(JSON.parse(readFileSync(file("json"), "utf8")));
    expect(written.totals).toMatchObject({ failed: 1, passed: 0 });
  });

  test("work for verify and diff too", async () => {
    const verified = await runCli(
      words(`verify --lab zab --scenario A ${WRONG_DUMP} --format tap`),
    );
    const compared = await runCli(words(`diff --lab zab ${DUMP} ${WRONG_DUMP} --format json`));
    expect(verified).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^TAP version 13\n1\.\.1\nnot ok 1 - zab\/A\n/),
    });
    expect(examSchema.parse(JSON.parse(compared.stdout))).toMatchObject({
      cases: [{ name: "zab/diff", outcome: "failed", report: { provenance: "given" } }],
    });
  });
});

describe("colour and progress", () => {
  const verify = (line = "", environment: Environment = {}) =>
    runCli(words(`verify --lab zab --scenario A ${WRONG_DUMP} ${line}`), environment);

  test.each([
    ["no terminal", "", {}, false],
    ["a terminal", "", { isTerminal: true }, true],
    ["a terminal and NO_COLOR", "", { isTerminal: true, env: { NO_COLOR: "1" } }, false],
    ["a terminal and an empty NO_COLOR", "", { isTerminal: true, env: { NO_COLOR: "" } }, true],
    ["a terminal and --color never", "--color never", { isTerminal: true }, false],
    ["--color always and NO_COLOR", "--color always", { env: { NO_COLOR: "1" } }, true],
    ["--color auto", "--color auto", {}, false],
    ["a dumb terminal", "", { isTerminal: true, env: { TERM: "dumb" } }, false],
    ["a terminal in CI", "", { isTerminal: true, env: { CI: "true" } }, true],
    ["a terminal and another format", "--format markdown", { isTerminal: true }, false],
  ])("colour is on or off as expected with %s", async (_, line, environment, isColored) => {
    const { code, stdout } = await verify(line, environment);
    expect(code).toBe(1);
    expect(stdout.includes(`${ESCAPE}[`)).toBe(isColored);
    if (isColored) {
      const plain = stdout.replace(new RegExp(`${ESCAPE}\\[\\d+m`, "g"), "");
      expect(plain).toBe((await verify()).stdout);
    }
  });

  test("the verdict, the cause and the marks below wrong bytes have colours of their own", async () => {
    const lines = (await verify("--color always")).stdout.split("\n");
    const coloured = lines.filter((line) => line.includes(ESCAPE));
    expect(coloured[0]).toMatch(/^.\[1m.\[31mMISMATCH.\[/);
    expect(coloured).toContainEqual(expect.stringMatching(/^ +.\[31m +\^\^/));
    expect(coloured).toContainEqual(expect.stringMatching(/^ {2}.\[1mrunbook.\[22m +Row/));
    expect(coloured).toContainEqual(expect.stringMatching(/^ {2}.\[1m.\[31mcause\S+ +.\[1m\w/));
  });

  test("a file gets no colour, even with --color always", async () => {
    const file = join(folder, "plain.txt");
    await verify(`--color always --output ${file}`);
    expect(readFileSync(file, "utf8")).toMatch(/^MISMATCH /);
  });

  test("progress is shown on a terminal, and removed in the end", async () => {
    const { stderr } = await exam(RIGHT, "--jobs 1", { isTerminal: true });
    expect([...new Set(stderr.match(/\d(?= of 6 done)/g))].join("")).toBe("012345");
    expect(stderr.endsWith(`\r${ESCAPE}[K`)).toBe(true);
  });
});

describe("assay random", () => {
  const random = (command: string, line: string) =>
    runCli(["random", "--lab", "zab", "--program", command, ...words(line)]);
  const ALWAYS_WRONG = script(
    folder,
    "always-wrong.sh",
    `case "$*" in *--dump*) printf x ;; *) printf x | sha256sum | head -c 64 ;; esac`,
  );

  test("--details prints a command for each failure, and the first is shrunk", {
    tags: "deep",
  }, async () => {
    const { code, stdout } = await random(ALWAYS_WRONG, "--count 4 --seed 1 --details");
    // The program ignores --outage, like any other flag.
    const names = randomCases(
      A.lab,
      new Draws({ hi: 0, lo: 1 }),
      4,
      (given) => !given.has("outage"),
    ).map(({ name }) => name);
    expect(code).toBe(1);
    const simplest = `${ALWAYS_WRONG} --seed 0 --nodes 1 --rounds 0 --proposals 0 --dump > dump.bin`;
    // No rule is suspected, because no message or deadline can make a dump's first bytes wrong.
    expect(stdout).not.toMatch(/^suspect /m);
    expect(stdout.slice(stdout.indexOf("\nreproduce\n")).split("\n").slice(1, 7)).toEqual([
      "reproduce",
      `  ${names[0]}  ${simplest}`,
      ...names
        .slice(1)
        .map((name) => expect.stringMatching(`^  ${name}  sh .* --seed [1-9]\\d* --nodes \\d`)),
      "",
    ]);
    expect(stdout.match(/^ {2}note +shrunk from sh .*always-wrong\.sh --seed \d+/gm)).toHaveLength(
      1,
    );
    expect(stdout).toMatch(/\n0 passed, 4 failed, 0 in trouble\n$/);
  });

  test("runs the same scenarios for the same seed, and lists only failures", async () => {
    const crashing = script(folder, "crashing.sh", "exit 1");
    const first = await random(crashing, "--count 3 --seed 7");
    expect(first.code).toBe(2);
    expect(first.stdout.match(/crashing\.sh --seed/g)).toHaveLength(1);
    expect(first.stdout).toMatch(/\n0 passed, 0 failed, 3 in trouble\n$/);
    expect(await random(crashing, "--count 3 --seed 7")).toEqual(first);
    expect((await random(crashing, "--count 3 --seed 8")).stdout).not.toBe(first.stdout);
  });

  test("prints the totals for a correct program, and says that it lacks --digests", async () => {
    const scenarios = randomCases(A.lab, new Draws({ hi: 0, lo: 5 }), 4);
    const command = program(
      folder,
      "random",
      scenarios.map(({ scenario }) => scenario),
    );
    expect(await random(command, "--count 4 --seed 5")).toEqual({
      code: 0,
      stdout: expect.stringMatching(
        /^optional .*doesn't support --digests.*\n\nsuite +random --count 4 --seed 5\ncompared .*: digests\n\n4 passed, 0 failed, 0 in trouble\n$/,
      ),
      stderr: "",
    });
  });

  test("lists every case in JSON", async () => {
    // Use a crashing program to save time: crashes aren't shrunk.
    const crashing = script(folder, "crashing.sh", "exit 1");
    const { stdout } = await random(
      crashing,
      "--count 1 --seed 18446744073709551615 --format json",
    );
    const value: Exam = examSchema.parse(JSON.parse(stdout));
    expect(value.suite).toBe("random --count 1 --seed 18446744073709551615");
    expect(value.cases.map(({ outcome }) => outcome)).toEqual(["trouble"]);
  });

  test.each([
    ["--count 0", '--count is "0"; expected a decimal integer 1 .. 1000000'],
    ["--seed -1", '--seed is "-1"; expected a decimal integer'],
    ["--seed x", '--seed is "x"'],
    ["--scenario A", "Unknown option '--scenario'"],
  ])("refuses %s", async (line, message) => {
    const ended = await random(RIGHT, line);
    expect(ended).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
  });
});

describe.concurrent("output that can't be written", () => {
  const bash = (line: string) => run("bash", ["-c", line], { env: COMPILE_CACHE_ENV });

  test("is no error if the reader has closed the pipe, and doesn't change the exit code", {
    tags: "deep",
  }, async () => {
    const exam = `${BIN_COMMAND} exam --lab zab --scenario B --program '${HALF_WRONG}'`;
    // `yes` only ends once the reader has closed the pipe.
    const line = `{ yes 2>/dev/null; exec ${exam}; } | :; echo "\${PIPESTATUS[0]}"`;
    const { code, stdout, stderr } = await bash(line);
    expect([code, stdout, withoutProgress(stderr)]).toEqual([0, "1\n", ""]);
  });

  // Tagged deep, because output.node.test.ts has a quick test with a file size limit.
  const full = existsSync("/dev/full") ? ["/dev/full"] : [];
  test.each(full)("gives exit code 2 for a full disk (%s)", { tags: "deep" }, async (disk) => {
    expect(await bash(`${BIN_COMMAND} labs > ${disk}`)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/^assay: can't write the output: ENOSPC/),
    });
  });
});

test("a signal to the command line ends the programs that it runs", async () => {
  const marker = join(folder, "started");
  const command = script(folder, "endless.sh", `echo $$ > ${marker}; exec sleep 60`);
  const line = `${BIN_COMMAND} exam --lab zab --scenario A --program '${command}' & pid=$!
    until [ -s ${marker} ]; do sleep 0.05; done
    kill -TERM $pid; wait $pid; echo $?`;
  expect((await run("bash", ["-c", line], { env: COMPILE_CACHE_ENV })).stdout).toMatch(
    / 1 not run\n143\n$/,
  );
  await expectEnded(await waitForPid(marker));
});

// Uses a separate process to get a real stdout and exit code.
test("an exam on a terminal has colour and progress, and the exit code of its outcome", async () => {
  const line = ["exam", "--lab", "zab", "--program", HALF_WRONG];
  const { code, stdout, stderr } = await spawnCli(line, { isTerminal: true });
  expect(code).toBe(1);
  expect(stdout).toContain(`${ESCAPE}[31mMISMATCH`);
  expect(stderr).toContain("running, 1 of 6 done");
});

test("every lab is known to the command line", () => {
  expect(LABS.map(({ id }) => id)).toEqual(["zab", "kv", "raft", "paxos"]);
});
