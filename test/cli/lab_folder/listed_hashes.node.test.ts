import { hash } from "node:crypto";
import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { goldenFile } from "../../../src/custom_labs/custom_lab.ts";
import { programsExamSchema } from "../../../src/exam/exam.ts";
import { renderProgramsText } from "../../../src/exam/formats/programs_text.ts";
import { BIN_COMMAND, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** A custom lab that has only a table of hashes. */

const folder = temporaryFolder();
const sha256 = (dump: string) => hash("sha256", dump);
const TABLE = { "cases.tsv": `-n 1\tone\t${sha256("dump-1")}\n-n 2\ttwo\t${sha256("dump-2")}\n` };
const createLab = (config = "", id = "table") => writeLab(config, TABLE, id);

/** Programs whose state is `word`, a hyphen and the case's number. */
const printsHash = (word: string) => `printf %s ${word}-$2 | sha256sum | head -c 64`;
const writing = (name: string, word: string) => script(folder, name, `printf %s ${word}-$2`);
const hashing = (name: string, word: string) =>
  script(folder, name, `[ $# = 2 ] || exit 2; ${printsHash(word)}`);
const both = (name: string, word: string) =>
  script(folder, name, `[ "$3" = --dump ] && printf %s ${word}-$2 || ${printsHash(word)}`);
const [right, wrong] = [writing("right.sh", "dump"), writing("wrong.sh", "damp")];
const other = writing("other.sh", "dumb");

const exam = (lab: string, programs: readonly string[], ...more: string[]) =>
  runCli(["exam", `--lab=${lab}`, ...programs.map((program) => `--program=${program}`), ...more]);
const RECORD = "run assay record with a correct program that writes its dump";

describe("the advice on a wrong hash", () => {
  const suite = write(folder, "my suite.tsv", "-n 2\textra\n");
  const quoted = `env A='it'\\''s $HOME' ${wrong}`;

  test.each([
    ["always write dumps", "output: stdout", [quoted, other, right], ["--names=bad,worse,good"]],
    ["support --dump", "", [both("b.sh", "damp"), both("a.sh", "dump")], [`--suite=${suite}`]],
  ])("has a command that finds the byte if the programs %s", async (_, config, programs, more) => {
    const lab = createLab(config, "it's mine");
    const { stdout } = await exam(lab, programs, "--timeout=77", "--without=digests", ...more);
    expect(stdout).not.toContain(RECORD);
    const [, words] = /^ +assay (exam .* --cross.*)$/m.exec(stdout);
    expect(words).toMatch(/ --without digests --timeout 77$/);
    const found = await run("sh", ["-c", `${BIN_COMMAND} ${words} --format json`]);
    const [{ cross }] = JSON.parse(found.stdout).cases;
    expect(cross.differences).toMatchObject([
      { from: cross.baseline.agreeing[0], report: { first_divergence: { offset: 1 } } },
    ]);
    expect(["good,bad", "a,b"]).toContain(cross.groups.join());
  });

  test("is the same in a saved report, and an older report still renders", async () => {
    const { stdout } = await exam(createLab(), [right, wrong], "--format=json");
    const saved = programsExamSchema.parse(JSON.parse(stdout));
    expect(saved.programs[1].exam.answer).toContain("--cross");
    expect(renderProgramsText(saved)).toContain("--cross");
    const older = JSON.parse(stdout, (key, value) => (key === "wrote_dump" ? undefined : value));
    expect(renderProgramsText(programsExamSchema.parse(older))).toContain(RECORD);
  });

  test.each([
    ["there is one program", [wrong]],
    ["no program passes", [wrong, other]],
    ["the passing program writes no dump", [hashing("good.sh", "dump"), wrong]],
    ["the failing program writes no dump", [right, hashing("bad.sh", "damp")]],
    ["the other program crashes", [script(folder, "crash.sh", "exit 1"), wrong]],
  ])("is to record a program if %s", async (_, programs) => {
    const { stdout } = await exam(createLab(), programs);
    expect(stdout).toContain(RECORD);
    expect(stdout).not.toContain("--cross");
  });

  test("ends once a program is recorded, because verify and exam then find the byte", async () => {
    const lab = createLab();
    const verify = () =>
      runCli(["verify", `--lab=${lab}`, "--scenario=one", write(folder, "dump", "damp-1")]);
    expect((await verify()).stdout).toContain(RECORD);
    await runCli(["record", `--lab=${lab}`, `--program=${right}`]);
    for (const { stdout } of [await verify(), await exam(lab, [right, wrong])]) {
      expect(stdout).toContain("byte 1");
      expect(stdout).not.toMatch(/assay record|--cross/);
    }
  });

  test("names the setting or the reference that keeps dumps out", async () => {
    const [good, bad] = [hashing("good.sh", "dump"), hashing("bad.sh", "damp")];
    const { stdout } = await exam(createLab("output: hash"), [bad], `--reference=${good}`);
    expect(stdout).toContain('remove "output: hash" from lab.yaml');
    expect(stdout).toContain("pass a --reference that writes its dump");
    const crossed = await exam(createLab(), [good, wrong], "--cross");
    expect(crossed.stdout).toMatch(/--cross needs a dump from good$/m);
  });
});

describe("--cross", () => {
  const DOUBT = "Either may be wrong";

  test("trusts the program that has the listed hash, and doesn't call it a dump", async () => {
    const lab = createLab();
    const { stdout } = await exam(lab, [wrong, right], "--cross");
    expect(stdout).toContain("right agrees with the listed hash");
    expect(stdout).not.toMatch(new RegExp(`${DOUBT}|recorded`));
    const json = await exam(lab, [wrong, right], "--cross", "--format=json");
    expect(JSON.parse(json.stdout).cases[0].cross.baseline.provenance).toBe("recorded");
  });

  test("doubts both programs if neither has the listed hash", async () => {
    expect((await exam(createLab(), [wrong, other], "--cross")).stdout).toContain(DOUBT);
  });

  const copy = writing("copy.sh", "damp");

  test.each([
    ["the whole table", []],
    ["flags that the table lists", ["--", "-n", "1"]],
  ])("fails programs that agree on a wrong hash, in %s", async (_, more) => {
    const { code, stdout } = await exam(createLab(), [wrong, copy], "--cross", ...more);
    expect(code).toBe(1);
    expect(stdout).toContain(
      `they give ${sha256("damp-1")}, but cases.tsv lists ${sha256("dump-1")}`,
    );
  });

  test.each([
    ["a listed hash", TABLE, [], 1],
    ["a listed hash, but only in ignored bytes", TABLE, ["--ignore=1..2"], 0],
    ["only a recording", { "cases.tsv": "-n 1\tone\n" }, [], 0],
  ])("decides programs that together contradict %s", async (_, files, more, expected) => {
    const lab = writeLab("", files);
    await runCli(["record", `--lab=${lab}`, `--program=${right}`]);
    expect((await exam(lab, [wrong, copy], "--cross", ...more)).code).toBe(expected);
  });

  test("uses a listed hash even if its recording is lost", async () => {
    const lab = createLab();
    await runCli(["record", `--lab=${lab}`, `--program=${right}`]);
    for (const name of ["one", "two"]) rmSync(join(lab, goldenFile(name)));
    expect((await exam(lab, [wrong, copy], "--cross")).code).toBe(1);
  });

  test.each([
    [TABLE, false],
    [{ "cases.tsv": "-n 1\tone\n" }, true],
  ])("calls a recorded dump recorded: %#", async (files, isDoubted) => {
    const lab = writeLab("", files);
    await runCli(["record", `--lab=${lab}`, `--program=${right}`]);
    const { stdout } = await exam(lab, [wrong, right], "--cross");
    expect(stdout).toContain("right agrees with the recorded dump");
    expect(stdout.includes(DOUBT)).toBe(isDoubted);
  });
});

test("a folder with the course's name for a built-in lab opens as a custom lab", async () => {
  const cwd = dirname(createLab("", "db-17"));
  const { code, stdout } = await runCli(["exam", "--lab=db-17", `--program=${right}`], { cwd });
  expect([code, stdout]).toEqual([0, expect.stringContaining("db-17/one")]);
});
