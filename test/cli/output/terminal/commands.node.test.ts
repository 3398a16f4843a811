import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { writeLab } from "../../lab_folder/input_lab.ts";
import { mutantProgram, runCli, script, temporaryFolder, write } from "../../support.ts";

/** What the commands print on a small screen, and where they must print what a pipe gets. */

const folder = temporaryFolder();
const SMALL = { isTerminal: true, screen: { columns: 50, rows: 14 }, env: { NO_COLOR: "1" } };
const ERASE = "\r\u001b[K";

const zeros = script(folder, "zeros.sh", "printf %064d 0");
const panics = script(
  folder,
  "panics.sh",
  `printf "thread 'main' panicked at a.rs:1:1:\\noh no\\n" >&2; seq 30 >&2; exit 101`,
);
const EXAM = ["exam", "--lab=kv", "--scenario=A", `--program=${zeros}`];
const lab = writeLab("output: stdout", { "cases.tsv": "-n 1\ta\n" }, "mine");
const [echoes, differs] = ["", "x"].map((more) => script(folder, `e${more}.sh`, `echo $2${more}`));
const RANDOM = ["random", "--count=2", "--without=dump,digests"];
const CUSTOM = ["random", `--lab=${lab}`, "--count=2", `--program=${differs}`];
const FLAGS = ["--", "-n", "1..99"];

const repeatedIn = ({ stdout }) => stdout.split("------------\n")[1] ?? "";
const phasesIn = ({ stderr }) => [...new Set(stderr.match(/(?<=\r\[\d+ s\] )[a-z ]+/g))];

describe("nothing is laid out", () => {
  const CRASH = ["exam", "--lab=kv", "--scenario=A", `--program=${panics}`];

  test.each([
    ["in CI", { env: { ...SMALL.env, CI: "true" } }],
    ["on a dumb terminal", { env: { TERM: "dumb" } }],
    ["on a terminal without a size", { screen: { columns: 0, rows: 0 } }],
  ])("%s, which gets a log's progress", async (_, difference) => {
    expect(await runCli(CRASH, { ...SMALL, ...difference })).toEqual(await runCli(CRASH));
  });

  test.each([
    [[...CRASH, "--list"]],
    [[...CRASH, "--format=tap"]],
    [["bugs", "--lab=kv", "--format=json"]],
    [["trace", "--lab=zab", "--scenario=A", "--until=30", "--events"]],
  ])("in data: %j", async (args) => {
    const withoutTimes = ({ stdout }) => stdout.replace(/duration.*/g, "");
    expect(withoutTimes(await runCli(args, SMALL))).toBe(withoutTimes(await runCli(args)));
  });

  test("in a file", async () => {
    const file = join(folder, "report.txt");
    await runCli([...CRASH, `--output=${file}`], SMALL);
    expect(readFileSync(file, "utf8")).toBe((await runCli(CRASH)).stdout);
  });
});

test("a verdict that is printed early is wrapped, and printed once", async () => {
  const args = ["verify", "--lab=kv", "--scenario=A", write(folder, "dump.bin", "not a dump")];
  const { stdout } = await runCli(args, { ...SMALL, screen: { columns: 50, rows: 99 } });
  expect(stdout).toMatch(/^MISMATCH {2}.{1,40}\n {10}\S/);
  expect(stdout.split(/\s+/)).toEqual((await runCli(args)).stdout.split(/\s+/));
});

describe("a report wraps its prose, but no command", () => {
  const recorded = writeLab("output: stdout", { "cases.tsv": "-n 1\ta\n" }, "recorded");
  beforeAll(() => runCli(["record", `--lab=${recorded}`, `--program=${echoes}`]));
  const [left, right] = ["one", "two"].map((word) => {
    const side = temporaryFolder();
    write(side, "a \u001b[2J.txt", `line\n${word} and some more words\n`);
    return side;
  });
  const dump = Buffer.from(Array.from({ length: 60 }, (_, i) => i * 4));
  const encodings = [
    write(folder, "raw.bin", dump),
    write(folder, "b64.bin", dump.toString("base64")),
  ];
  const unexecutable = write(folder, "a-program-that-is-not-executable", "");

  test.each([
    ["two folders", ["diff", left, right], /assay diff .*/g],
    ["damage in transit", ["diff", ...encodings], /base64 -d .*/g],
    ["record", ["record", `--lab=${recorded}`, `--program=${differs}`], /assay record .*/g],
    ["a custom lab's random", [...CUSTOM, `--reference=${echoes}`, ...FLAGS], /assay exam .*/g],
    ["a shrunk case", [...RANDOM, "--lab=kv", `--program=${zeros}`, "--details"], /sh \/.*/g],
    [
      "a shrunk case of several programs",
      [...CUSTOM, "--cross", `--program=${echoes}`, "--details", "--seed=3", ...FLAGS],
      /shrunk from .*/g,
    ],
    ["a program that can't start", ["exam", "--lab=kv", `--program=${unexecutable}`], /chmod .*/g],
  ])("for %s", async (_, args, pattern) => {
    const piped = (await runCli(args)).stdout;
    const { stdout } = await runCli(args, { ...SMALL, screen: { columns: 40, rows: 999 } });
    expect(stdout).not.toBe(piped);
    expect(stdout.split(/\s+/)).toEqual(piped.split(/\s+/));
    expect(stdout).not.toContain("\u001b");
    expect(piped).toMatch(pattern);
    expect(stdout.match(pattern)).toEqual(piped.match(pattern));
  });
});

describe("with several programs", () => {
  const tombstones = mutantProgram("kv tombstones");
  const exam = (programs: string[], ...more: string[]) =>
    runCli(
      ["exam", "--lab=kv", "--names=a,b", ...programs.map((one) => `--program=${one}`), ...more],
      SMALL,
    );

  test("the first failing one's crash is repeated, without the other's cause", async () => {
    const repeated = repeatedIn(await exam([panics, tombstones], "--details"));
    expect(repeated).toMatch(/^a: 2 of 2 cases in trouble/);
    expect(repeated).toContain("  | thread 'main' panicked at a.rs:1:1:\n  | oh no\n");
    expect(repeated).not.toContain("cause");
  });

  test("a known failure's cause isn't repeated as the other's", async () => {
    const known = write(folder, "known.txt", "a:kv/A\na:kv/B\n");
    const result = await exam([tombstones, zeros], `--known-failing=${known}`);
    expect(result.stdout).toContain("(tombstones)");
    expect(repeatedIn(result)).toMatch(/^b: 2 of 2 cases failed/);
    expect(repeatedIn(result)).not.toContain("(tombstones)");
  });
});

describe("the status line", () => {
  test.each([
    [EXAM, ["running", "finding the cause"]],
    [
      [...EXAM, "--cross", `--program=${panics}`],
      ["running", "finding the cause"],
    ],
    [
      [...RANDOM, "--lab=kv", `--program=${zeros}`],
      ["running", "shrinking", "finding the cause"],
    ],
    [
      [...CUSTOM, `--reference=${echoes}`, ...FLAGS],
      ["running", "shrinking"],
    ],
    [
      [...CUSTOM, "--cross", `--program=${echoes}`, ...FLAGS],
      ["running", "shrinking"],
    ],
    [["record", `--lab=${lab}`, `--program=${echoes}`], ["running"]],
  ])("of %j shows the phases %j, and is erased", async (args, phases) => {
    const result = await runCli(args, SMALL);
    expect(phasesIn(result)).toEqual(expect.arrayContaining(phases));
    expect(result.stderr.endsWith(ERASE)).toBe(true);
  });

  test("is erased before an error message", async () => {
    const args = ["events", "--lab=zab", "--scenario=A", `--program=${panics}`];
    expect((await runCli(args, SMALL)).stderr).toContain(`${ERASE}assay events: `);
  });

  test("is cut to fit the screen", async () => {
    const { stderr } = await runCli(EXAM, { ...SMALL, screen: { columns: 12, rows: 24 } });
    expect(stderr).toMatch(/^(\r[ -~]{0,9}.\[K)+$/);
  });

  test("doesn't appear if no program runs", async () => {
    expect((await runCli([...EXAM, "--list"], SMALL)).stderr).toBe("");
  });
});
