import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  BIN_COMMAND,
  expectEnded,
  mutantProgram,
  run,
  runCli,
  script,
  temporaryFolder,
  waitForPid,
  write,
} from "../../support.ts";

const A = ["--lab", "zab", "--scenario", "A"];
const trace = (...args: string[]) => runCli(["trace", ...args]);
const cells = (table: string) => table.replace(/ +/g, " ");
const ticksIn = (table: string) => [...new Set(table.match(/^ *\d+/gm))].map(Number);

const correct = () => mutantProgram("zab none");
/** A correct program, except for the `cases` that match its arguments. */
const wrapped = (cases: string) =>
  script(temporaryFolder(), "p.sh", `case "$* " in ${cases};; esac\nexec ${correct()} "$@"`);
const REJECTS_DUMP_AFTER = "*--dump-after*) exit 2";
/** Writes its pid to a file and hangs, in the process group that `timeout` starts. */
const hangIn = (pidFile) => `timeout 600 sh -c 'echo $$ >${pidFile}; exec sleep 600'; exit`;
const NOTE =
  "Assay reruns the program for each tick, with fewer --rounds and no proposals, because the program doesn't support --dump-after.\n";

describe("with --dump-after", () => {
  test.each([
    "--until 5",
    "--from 165 --until 171 --changes",
    "--from 2 --until 170 --step 82",
    "--until 7 --step 3 --changes",
    "--from 999",
    "--from 1000",
    "--from 3 --until 6 --format ndjson",
  ])("%s gives the same rows as Assay's own run", async (options) => {
    const expected = await trace(...A, ...options.split(" "));
    const actual = await trace(...A, ...options.split(" "), "--program", correct());
    expect([actual.code, actual.stderr]).toEqual([0, ""]);
    expect(cells(actual.stdout)).toBe(cells(expected.stdout));
  });

  test("tick 0 is compared with the initial state", async () => {
    const single = ["--lab", "zab", "--scenario", "D", "--until", "1"];
    const program = wrapped(
      `*) exec ${correct()} --seed 1 --nodes 1 --rounds 9 --proposals 1 --dump`,
    );
    const { stdout } = await trace(...single, "--without", "dump-after", "--program", program);
    expect(cells(stdout)).toContain("\n 0 0 * Leading 1 1 1.1 1.1 1\n");
  });

  test("a column that no dump holds is left out, and the others have a fixed width", async () => {
    const options = ["--lab", "raft", "--scenario", "D", "--until", "1"];
    const { stdout } = await trace(...options, "--program", mutantProgram("raft none"));
    expect(stdout.split("\n")).toEqual([
      "tick  node     role       current_term  voted_for  log_len  last_term  commit_index",
      "   0     0     Follower              0  none             0          0             0",
      "",
    ]);
  });

  test("a program whose state never changes isn't rerun", async () => {
    const frozen = "--seed 1 --nodes 3 --rounds 0 --proposals 0 --dump";
    const program = wrapped(`*) exec ${correct()} ${frozen}`);
    const { stdout } = await trace(...A, "--until", "3", "--changes", "--program", program);
    expect(stdout).toMatch(/^tick .*\n$/);
  });
});

describe("without --dump-after", () => {
  const withoutLast = (more: string) =>
    `exec ${correct()} $(echo "$*" | sed 's/ --[a-z-]* [0-9]*$//') ${more}`;

  test.each([
    ["rejects it", () => REJECTS_DUMP_AFTER],
    ["ignores it", () => `*--dump-after*|*--no-such-flag*) ${withoutLast("")}`],
    ["treats it like --dump", () => `*--dump-after*) ${withoutLast("--dump")}`],
  ])("a program that %s is rerun without proposals", async (_, cases) => {
    const flags = "--lab zab --seed 42 --nodes 3 --rounds 20 --partition 0,1 --outage 4,9,2,0";
    const options = [...flags.split(" "), "--from", "13", "--until", "16"];
    const expected = await trace(...options, "--proposals", "0");
    const actual = await trace(...options, "--proposals", "9", "--program", wrapped(cases()));
    expect([actual.code, actual.stderr]).toEqual([0, ""]);
    expect(cells(actual.stdout)).toBe(NOTE + cells(expected.stdout));
  });

  test("NDJSON has only steps, and its note goes to stderr", async () => {
    const options = [...A, "--until", "3", "--format", "ndjson"];
    const { stdout } = await trace(...options);
    const actual = await trace(...options, "--program", wrapped(REJECTS_DUMP_AFTER));
    expect(actual).toEqual({ code: 0, stdout, stderr: NOTE });
  });

  test.each([
    ["rejects", 'case "$*" in *--dump*) exit 2;; esac; printf %064d 0'],
    ["ignores", "printf %064d 0"],
  ])("a program that %s --dump is asked to add it", async (_, body) => {
    const result = await trace(...A, "--program", script(temporaryFolder(), "p.sh", body));
    expect([result.code, result.stdout]).toEqual([2, ""]);
    expect(result.stderr).toContain("the program doesn't support --dump, which a trace needs");
  });

  test.each([
    [() => "./no-such-program", "./no-such-program doesn't exist"],
    [() => wrapped("*--outage*) exit 2"), "the program rejected its flags"],
  ])("another failure isn't blamed on a dump flag (%#)", async (program, message) => {
    const flags = "--lab zab --seed 1 --nodes 3 --rounds 9 --proposals 0 --outage 4,9,2,0";
    const result = await trace(...flags.split(" "), "--program", program());
    expect([result.code, result.stdout]).toEqual([2, ""]);
    expect(result.stderr).toContain(message);
  });
});

describe("a trace that ends early", () => {
  test.each([
    ["echo oops >&2; kill -SEGV $$", "the program was killed by SIGSEGV\n  | oops"],
    ["exit 0", "the program printed nothing; expected its dump"],
    [
      "echo debug; exit 0",
      "the program's output can't be read as a zab dump: it doesn't start with DSEZAB01",
    ],
  ])("keeps its rows after `%s`", async (action, message) => {
    const file = join(temporaryFolder(), "trace.ndjson");
    const program = wrapped(`*"--dump-after 3 "*) ${action}`);
    const outputs = ["--format", "text", "--format", "ndjson", "--output", file];
    const { code, stdout, stderr } = await trace(...A, "--program", program, ...outputs);
    expect([code, ticksIn(stdout)]).toEqual([2, [0, 1, 2]]);
    expect(readFileSync(file, "utf8").match(/^\{"step":/gm)).toHaveLength(3);
    expect(stderr).toBe(
      `assay trace: stopped at tick 3: ${message}\nrerun     ${program} --seed 42 --nodes 3 --rounds 1000 --proposals 5 --dump-after 3 > dump.bin\n`,
    );
  });

  test("reports a timeout", { tags: "deep" }, async () => {
    const program = wrapped('*"--dump-after 1 "*) exec sleep 60');
    const { code, stderr } = await trace(...A, "--timeout", "1", "--program", program);
    expect(code).toBe(2);
    expect(stderr).toContain("didn't finish within 1 s");
  });

  test("has printed its rows before Ctrl-C, which ends the program", async () => {
    const pidFile = join(temporaryFolder(), "pid");
    const program = wrapped(`*"--dump-after 2 "*) ${hangIn(pidFile)}`);
    const ended = trace(...A, "--jobs", "1", "--program", program);
    const pid = await waitForPid(pidFile);
    expect(process.stdout.write).toHaveBeenCalledWith(expect.stringMatching(/^ +1 +0 /));
    process.emit("SIGINT", "SIGINT");
    const { code, stdout, stderr } = await ended;
    expect([code, ticksIn(stdout)]).toEqual([2, [0, 1]]);
    expect(stderr).toBe("assay trace: interrupted at tick 2\n");
    await expectEnded(pid);
  });

  test("ends the runs for later ticks", async () => {
    const pidFile = join(temporaryFolder(), "pid");
    const failLater = `until [ -s ${pidFile} ]; do sleep 0.01; done; exit 1`;
    const program = wrapped(
      `*"--dump-after 1 "*) ${failLater};; *"--dump-after 2 "*) ${hangIn(pidFile)}`,
    );
    const { stderr } = await trace(...A, "--jobs", "2", "--program", program);
    expect(stderr).toContain("stopped at tick 1");
    await expectEnded(await waitForPid(pidFile));
  });

  test("stops running the program when the reader closes the pipe", async () => {
    const program = wrapped('*"--dump-after 500 "*) exit 3');
    const command = `${BIN_COMMAND} trace ${A.join(" ")} --program '${program}' | head -n 2`;
    const { code, stdout, stderr } = await run("bash", ["-o", "pipefail", "-c", command]);
    expect([code, ticksIn(stdout), stderr]).toEqual([0, [0], ""]);
  });
});

describe("a program that hangs", () => {
  const flagsOf = (rounds, proposals) =>
    `--seed 42 --nodes 3 --rounds ${rounds} --proposals ${proposals}`;
  const probe = (program) =>
    `assay trace: a probe timed out after 1 s: ${program} ${flagsOf(1000, 5)} --dump-after 0\n`;
  const stop = (program) =>
    `assay trace: stopped at tick 0: the program didn't finish within 1 s; use --timeout to raise the limit\nrerun     ${program} ${flagsOf(1, 0)} --dump > dump.bin\n`;

  test.each([
    ["after one probe and the one-tick run", [], (program) => probe(program) + stop(program)],
    ["at the one-tick run without --dump-after", ["--without", "dump-after"], stop],
  ])("stops the trace %s", async (_, options, messages) => {
    const program = script(temporaryFolder(), "p.sh", "exec sleep 600");
    const result = await trace(...A, ...options, "--timeout", "1", "--program", program);
    expect(result).toEqual({ code: 2, stdout: "", stderr: messages(program) });
  });

  test("only in long runs still gets its rows", { tags: "deep" }, async () => {
    const program = wrapped('*"--rounds 1000 "*) exec sleep 600');
    const result = await trace(...A, "--until", "2", "--timeout", "5", "--program", program);
    expect([result.code, ticksIn(result.stdout)]).toEqual([0, [0, 1]]);
    expect(result.stderr).toContain("a probe timed out");
  });
});

describe("the command line", () => {
  const LONG = "--lab zab --seed 1 --nodes 3 --rounds 9000 --proposals 0 --program false";

  test.each([
    ["--lab kv --scenario A --program false", "kv, whose dump doesn't show every replica"],
    ["--program false --events", "--events can't be combined with --program: a dump holds no"],
    ["--program false --fields all", "the state that a dump leaves out"],
    ["--program false --format svg", "the diagram shows messages"],
    ["--program false --mark 3", "it applies to the diagram"],
    ["--program false --without dump", "--without dump leaves nothing to show"],
    [`${LONG} --outage 1,2,0,1 --without outage --until 5`, "the scenario needs --outage"],
    [
      `${LONG} --until 5001`,
      "needs 5001 runs of the program, but the limit is 5000; select fewer ticks with --from and --until",
    ],
    [`${LONG} --step 3`, "needs 5999 runs"],
    ["--timeout 5", "--timeout needs --program"],
    ["--without dump-after", "--without needs --program"],
    ["--jobs 2", "--jobs needs --program"],
  ])("%s is rejected", async (options, message) => {
    const result = await trace(...(options.includes("--lab") ? [] : A), ...options.split(" "));
    expect([result.code, result.stdout]).toEqual([2, ""]);
    expect(result.stderr).toContain(message);
  });

  test("may ask for exactly as many runs as the limit", async () => {
    const { stderr } = await trace(...LONG.split(" "), "--until", "5000");
    expect(stderr).toContain("stopped at tick 0");
  });

  test("can't overwrite the program", async () => {
    const file = write(temporaryFolder(), "p.sh", "exit 0");
    const { code } = await trace(...A, "--program", `sh ${file}`, "--output", file);
    expect([code, readFileSync(file, "utf8")]).toEqual([2, "exit 0"]);
  });
});
