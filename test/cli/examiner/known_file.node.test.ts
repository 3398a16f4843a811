import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { updateKnownFailing } from "../../../src/cli/examiner/known_file.ts";
import { KnownFailing } from "../../../src/exam/verdict/known_failing/known_failing.ts";
import { caseOf, mismatch } from "../../exam/exams.ts";
import { PATTERNS, writeLab } from "../lab_folder/input_lab.ts";
import { BIN_COMMAND, runCli, script, temporaryFolder, write } from "../support.ts";

const validCases = (count: number) =>
  Object.fromEntries(
    Array.from({ length: count }, (_, i) => String(i + 1)).flatMap((n) =>
      ["in", "out"].map((extension) => [`ok/${n}.${extension}`, `${n}\n`]),
    ),
  );

/** A program that echoes a number and rejects anything else, except in the `case` arms of `faults`. */
const echoing = (faults = "") =>
  script(temporaryFolder(), "p.sh", `read n; case $n in ${faults} x) exit 1 ;; esac; echo $n`);

const FAULTS = "1) exit 1 ;; 2) n=7 ;; 3) kill -SEGV $$ ;; x) ;;";
const ENTRIES = ["ok/1 (rejected)", "ok/2 line[1]", "ok/3 (SIGSEGV)", "bad/x (accepted)"];
const UPDATE = "--update-known-failing";

describe.each([
  ["one program", null, ""],
  ["several programs", [], "p:"],
  ["a cross exam", ["--cross"], "p:"],
])("with %s", (_, mode, prefix) => {
  function setUp(count = 4) {
    const lab = writeLab(PATTERNS, { ...validCases(count), "bad/x.in": "x\n" });
    const file = join(temporaryFolder(), "known.txt");
    const peer = mode ? [...mode, `--program=${echoing()}`, "--names=p,peer"] : [];
    const exam = (program: string, ...more: string[]) =>
      runCli([
        "exam",
        `--lab=${lab}`,
        `--program=${program}`,
        ...peer,
        `--known-failing=${file}`,
        ...more,
      ]);
    return { exam, file, read: () => readFileSync(file, "utf8") };
  }
  const listOf = (entries: string[]) => entries.map((entry) => `${prefix}${entry}\n`).join("");

  test("an update writes a list that passes until a failure changes", async () => {
    const { exam, read } = setUp();
    const first = await exam(echoing(FAULTS), UPDATE);
    expect([first.code, read()]).toEqual([0, listOf(ENTRIES)]);
    expect(first.stderr).toContain("4 added, 0 changed, 0 removed");
    expect(first.stdout).toContain("4 known failing");
    expect(first.stdout).not.toMatch(/ok\/|digests/);

    const changed = echoing("1) exit 1 ;; 3) exit 3 ;; 4) n=7 ;; x) ;;");
    const stale = await exam(changed);
    expect([stale.code, read()]).toEqual([2, listOf(ENTRIES)]);
    expect(stale.stdout).toContain("only an entry with (exit-3) covers this crash");
    expect(stale.stderr).toContain(`# Pass ${UPDATE}`);

    const second = await exam(changed, UPDATE);
    const updated = [ENTRIES[0], "ok/3 (exit-3)", ENTRIES[3], "ok/4 line[1]"];
    expect([second.code, read()]).toEqual([0, listOf(updated)]);
    expect(second.stderr).toContain("1 added, 1 changed, 1 removed");
  });

  test.each(["sh missing.sh", "false", "true"])(
    "an update refuses the program %s",
    async (dead) => {
      const { exam, file } = setUp();
      const { code, stderr } = await exam(dead, UPDATE);
      expect([code, existsSync(file)]).toEqual([2, false]);
      expect(stderr).toContain("passed no case and gave no output to compare");
    },
  );

  test("an update refuses a program that prints one output for every input", async () => {
    const { exam, file } = setUp();
    const { code, stderr } = await exam("echo library missing", UPDATE);
    expect([code, existsSync(file)]).toEqual([2, false]);
    expect(stderr).toContain("passed no case, and gave the same output in 4 cases");
  });

  test.each([
    ["passes one case", "echo 1", []],
    ["is tried on one case", "echo 9", ["--scenario=ok/1"]],
    ["is wrong in different ways", "sed s/^/9/", []],
  ])("an update accepts a program that %s", async (_, program, more) => {
    expect((await setUp().exam(program, UPDATE, ...more)).code).toBe(0);
  });

  test("regressions come before unexpected passes and known failures", async () => {
    const { exam, file } = setUp(60);
    write("", file, listOf(["ok/1", "ok/2?", "ok/3?"]));
    const { code, stdout } = await exam(
      echoing("2?|3?|59) n=0 ;;"),
      ...(prefix ? ["--details"] : []),
    );
    expect(code).toBe(1);
    expect(stdout).toMatch(/^.*failed: ok\/59; .*unexpectedly passed: ok\/1\b/);
    expect(stdout).toMatch(/^case .*\nsuite\/ok\/59 .*\nsuite\/ok\/1 .*\nsuite\/ok\/20 /m);
  });
});

describe("an update", () => {
  const update = (file: string, files: object, ...more: string[]) => {
    const lab = writeLab(PATTERNS, { ...validCases(4), "bad/x.in": "x\n", ...files });
    const args = [`--lab=${lab}`, `--program=${echoing(FAULTS)}`, `--known-failing=${file}`];
    return runCli(["exam", ...args, UPDATE, ...more]);
  };

  test("keeps a link, comments, line ends and the entries of other cases", async () => {
    const folder = temporaryFolder();
    const text = "# reviewed\r\nok/4 # later\r\n";
    const [target, link] = [write(folder, "list.txt", text), join(folder, "link.txt")];
    symlinkSync(target, link);
    expect((await update(link, {}, "--scenario=ok/2")).code).toBe(0);
    expect(readFileSync(target, "utf8")).toBe(`${text}ok/2 line[1]\r\n`);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
  });

  test.each([
    ["a lab that lacks inputs", { "ok/5.out": "" }, [], "needs the whole lab"],
    ["--fail-fast", {}, ["--fail-fast"], "omit --fail-fast"],
  ])("refuses %s", async (_, files, more, message) => {
    const file = write(temporaryFolder(), "list.txt", "ok/5\n");
    const { code, stderr } = await update(file, files, ...more);
    expect([code, readFileSync(file, "utf8")]).toEqual([2, "ok/5\n"]);
    expect(stderr).toContain(message);
  });

  test("keeps the entries that another exam added while this one ran", async () => {
    const file = write(temporaryFolder(), "list.txt", "");
    const program = echoing(`2) echo go:ok/1 >${file}; n=7 ;;`);
    const lab = writeLab(PATTERNS, { ...validCases(2), "bad/x.in": "x\n" });
    const args = [
      `--lab=${lab}`,
      `--program=${program}`,
      "--names=rust",
      `--known-failing=${file}`,
    ];
    expect((await runCli(["exam", ...args, UPDATE])).code).toBe(0);
    expect(readFileSync(file, "utf8")).toBe("go:ok/1\nrust:ok/2 line[1]\n");
  });

  test("takes the list's lock, and leaves none behind", async () => {
    const folder = temporaryFolder();
    const { pid } = spawnSync("true");
    write(folder, "list.txt.assay-lock", JSON.stringify({ pid, host: hostname() }));
    expect((await update(join(folder, "list.txt"), {}, "--scenario=ok/2")).code).toBe(0);
    expect(readdirSync(folder)).toEqual(["list.txt"]);
  });

  test("writes nothing after an interruption", async () => {
    const file = join(temporaryFolder(), "list.txt");
    const lab = { id: "zab", commandLine: { has: () => true, text: () => file } };
    const [list, rows] = [
      new KnownFailing("", file),
      [[caseOf("zab/A", "failed", { report: mismatch })]],
    ];
    const interruption = { unlessInterrupted: async () => null };
    expect(await updateKnownFailing(lab, list, rows, [], interruption)).toBe(list);
    expect(existsSync(file)).toBe(false);
  });
});

test("a stale entry counts against the program that it names, in every format", async () => {
  const lab = writeLab(PATTERNS, { ...validCases(1), "bad/x.in": "x\n" });
  const file = write(temporaryFolder(), "list.txt", "two:ok/gone\nok/lost\n");
  const programs = [echoing(), echoing()].map((program) => `--program=${program}`);
  const report = async (format: string) => {
    const args = [`--lab=${lab}`, ...programs, "--names=one,two", `--known-failing=${file}`];
    const { code, stdout } = await runCli(["exam", ...args, `--format=${format}`]);
    expect(code).toBe(1);
    return stdout;
  };
  const stale = JSON.parse(await report("json")).programs.map(({ exam }) => exam.stale_entries);
  expect(stale).toEqual([["ok/lost"], ["two:ok/gone", "ok/lost"]]);
  expect(await report("text")).toMatch(
    /1 stale entry\ntwo .* 2 stale entries\n.* 2 stale entries\n$/,
  );
  const [, one, two] = (await report("junit")).split("<testsuite ");
  expect([one, two].map((suite) => suite.includes("ok/gone"))).toEqual([false, true]);
  expect((await report("tap")).match(/^not ok .*/gm)).toHaveLength(2);
});

test("a short log names only a few outdated entries, and counts the rest", async () => {
  const lab = writeLab(PATTERNS, { ...validCases(30), "bad/x.in": "x\n" });
  const gone = Array.from({ length: 40 }, (_, i) => `ok/gone-${i}\n`).join("");
  const file = write(temporaryFolder(), "list.txt", `${gone}ok/1?\n`);
  const args = ["exam", `--lab=${lab}`, `--program=${echoing()}`, `--known-failing=${file}`];
  const { stdout } = await runCli(args);
  expect(stdout).toMatch(
    /\n(FAILED .* passes\n){5}and 5 more\n(FAILED .* remove it\n){5}and 35 more\n/,
  );
  expect((await runCli([...args, "--details"])).stdout.match(/remove it$/gm)).toHaveLength(40);
});

describe("an update keeps the entries of the lab's other suites", () => {
  async function update(text: string, ...args: string[]) {
    const file = write(temporaryFolder(), "list.txt", text);
    const { code } = await runCli(["exam", ...args, `--known-failing=${file}`, UPDATE]);
    return [code, readFileSync(file, "utf8")];
  }
  const KV = [
    "--lab=kv",
    `--program=${BIN_COMMAND} mutant kv heal-forgotten`,
    "--without=dump,digests",
  ];

  test.each([
    ["a scenario", () => "--scenario=B"],
    [
      "a suite file",
      () =>
        `--suite=${write(temporaryFolder(), "s.tsv", "--seed 1 --ops 5 --keys 3 --scenario default\n")}`,
    ],
  ])("after %s of a built-in lab", async (_, option) => {
    const kept = "kv/H004 # no heal yet\nkv/H00? # nor here\nkv/A\n";
    expect(await update(`${kept}kv/gone\n`, ...KV, option())).toEqual([0, kept]);
  });

  test("after a suite file of a custom lab", async () => {
    const lab = writeLab("output: stdout", { "cases.tsv": "--n 1\tone\n--n 2\ttwo\n" });
    const suite = write(temporaryFolder(), "s.tsv", "--n 1\tone\n");
    const args = [`--lab=${lab}`, `--suite=${suite}`, "--program=echo", "--reference=echo"];
    expect(await update("one\ntwo # later\ngone\n", ...args)).toEqual([0, "two # later\n"]);
  });
});
