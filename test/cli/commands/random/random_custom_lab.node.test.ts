import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { examSchema } from "../../../../src/exam/exam.ts";
import { writeLab } from "../../lab_folder/input_lab.ts";
import { orchardFolder, orchardProgram } from "../../lab_folder/orchard_program.ts";
import { runCli, script, temporaryFolder, write } from "../../support.ts";

const folder = temporaryFolder();
const lab = orchardFolder(folder);
const reference = orchardProgram(folder, "reference");
const late = orchardProgram(folder, "late", "[ $day -gt 40 ] && height=9");

const random = (program, ...more) => {
  const options = ["--lab", lab, "--reference", reference, "--program", program, "--count", "20"];
  return runCli(["random", ...options, ...more]);
};

describe("random flags", () => {
  test("are shrunk to the smallest that go wrong in the same field", async () => {
    const { code, stdout } = await random(late, "--", "--days", "0..200");
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^FAILED {2}trees\[0\]\.height is 9, expected 20\n {2}flags {5}--days 41\n/,
    );
    expect(stdout).toMatch(/random runs agree; \d+ differ, in 1 way; seed 1\n$/);
  });

  test.each([
    ["--days", "41..42", 1, 1],
    ["--days", "1..2", 0, 2],
    ["--weeks", "1..2", 2, 0],
  ])("end with the result of all programs: %s %s", async (flag, range, expectedCode, passed) => {
    const { code, stdout } = await random(late, "--program", reference, "--", flag, range);
    expect(code).toBe(expectedCode);
    expect(stdout.split("\n").at(-2)).toBe(`${passed} of 2 programs passed`);
  });

  test("tell two bugs apart without a layout", async () => {
    const right = script(folder, "zeros.sh", String.raw`printf '\0a\0b'`);
    const wrong = script(
      folder,
      "two.sh",
      String.raw`[ "$1" = 3 ] && printf '\0a\0X' || printf '\0X\0b'`,
    );
    const programs = ["--reference", right, "--program", wrong];
    const { stdout } = await runCli([
      "random",
      "--lab",
      temporaryFolder(),
      ...programs,
      "--format=json",
      "--",
      "1..3",
    ]);
    expect(JSON.parse(stdout).random).toMatchObject({
      differed: 3,
      ways: 2,
      found: expect.arrayContaining([{ flags: "3", runs: 1 }]),
    });
  });

  test("have texts that UTF-8 and UTF-16 sort differently", async () => {
    const { stdout } = await runCli(["random", "--lab", lab, "--list", "--", "text:20..20"]);
    expect(stdout).toMatch(/[\ue000-\uffff]/);
    expect(stdout).toMatch(/[\u{10000}-\u{10ffff}]/u);
  });

  test("come from random.txt, and depend only on the seed", async () => {
    write(lab, "random.txt", "--days 0..200\n");
    const [once, again, other] = [
      await runCli(["random", "--lab", lab, "--list"]),
      await runCli(["random", "--lab", lab, "--list", "--seed", "1"]),
      await runCli(["random", "--lab", lab, "--list", "--seed", "2"]),
    ];
    expect(once.stdout).toBe(again.stdout);
    expect(once.stdout).not.toBe(other.stdout);
  });

  test("agree if both programs refuse the same ones", async () => {
    const { code, stdout } = await random(reference, "--", "--days|--weeks", "1..3");
    expect(code).toBe(0);
    expect(stdout).toContain(
      "3 of 6 random runs agree; both programs failed in 3; seed 1. Assay found no more flags to try.\n",
    );
  });

  test("are a failure if only one program refuses them", async () => {
    const strict = script(
      folder,
      "strict.sh",
      `[ "\${2:-0}" -lt 90 ] || exit 2\nsh ${reference.replace(/^sh /, "")} "$@"`,
    );
    const { code, stdout } = await random(strict, "--", "--days", "0..200");
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^TROUBLE {2}the program rejected its flags.*\n {2}flags {5}--days 90\n/,
    );
  });

  /** A program that runs `action` from 3 days on. */
  const limited = (name, action) =>
    script(folder, name, `[ "$2" -lt 3 ] || { ${action}; }; echo ok`);
  const ENDINGS = {
    rejects: "exit 2",
    errs: "echo too many >&2; exit 1",
    segfaults: "kill -SEGV $$",
    panics: "printf 'panic: boom\\n\\ngoroutine 1 [running]:\\n' >&2; exit 2",
    "times out": "exit 124",
    returns: "echo too many >&2; exit 0",
  };
  const compare = (expected, actual, ...more) => {
    const plain = writeLab("", { "cases.tsv": "--days 1\tone\n" });
    const programs = [
      `--reference=${limited("expected.sh", ENDINGS[expected])}`,
      `--program=${limited("actual.sh", ENDINGS[actual])}`,
    ];
    return runCli(["random", `--lab=${plain}`, ...programs, ...more, "--", "--days", "2..4"]);
  };

  test.each([
    ["rejects", "errs", 0],
    ["errs", "rejects", 0],
    ["segfaults", "segfaults", 0],
    ["segfaults", "rejects", 0],
    ["errs", "segfaults", 1],
    ["rejects", "panics", 1],
    ["rejects", "times out", 1],
    ["rejects", "returns", 1],
  ])(
    "on which the reference %s and the program %s exit with %i",
    async (expected, actual, code) => {
      expect((await compare(expected, actual)).code).toBe(code);
    },
  );

  test("that the reference rejects show the program's crash, and aren't kept", async () => {
    const { stdout, stderr } = await compare("rejects", "segfaults", "--keep");
    expect(stdout).toMatch(
      /^TROUBLE {2}the program was killed by SIGSEGV\n {2}flags {5}--days 3\n/,
    );
    expect(stdout).toMatch(/^ {2}note {6}the reference rejects these flags/m);
    expect(stdout).toMatch(/^ {2}rerun {5}sh \S+actual\.sh --days 3 /m);
    expect(stderr).toContain("--keep skipped --days 3: the reference has no dump for it");
  });

  test("prove nothing if both programs refuse all of them", async () => {
    const { code, stdout } = await random(late, "--", "--weeks", "1..9");
    expect({ code, stdout }).toEqual({
      code: 2,
      stdout: expect.stringMatching(/Nothing was compared.*unknown flag --weeks/),
    });
  });

  test("that fail are added to the lab's cases with --keep", async () => {
    const { stdout } = await random(late, "--keep", "--", "--days", "0..200");
    expect(stdout).toContain("kept      as case random-1\n");
    expect(readFileSync(join(lab, "cases.tsv"), "utf8")).toMatch(/\n--days 41\trandom-1\n$/);
    const exam = await runCli(["exam", "--lab", lab, "--program", late, "--scenario", "random-1"]);
    expect(exam.code).toBe(1);
  });

  test("of a nondeterministic program are neither shown nor saved", async () => {
    const hasty = orchardProgram(folder, "hasty", "height=$(($$ % 97))");
    const before = readFileSync(join(lab, "cases.tsv"), "utf8");
    const { code, stdout } = await random(hasty, "--keep", "--", "--days", "0..200");
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^FAILED {2}the program is nondeterministic: trees\[0\]\.height changed/,
    );
    expect(stdout).toMatch(/\n\d+ of 20 random runs agree; \d+ differ/);
    expect(readFileSync(join(lab, "cases.tsv"), "utf8")).toBe(before);
  });

  test("give a report that scripts can read", async () => {
    const { stdout } = await random(late, "--format", "json", "--", "--days", "0..200");
    const { random: runs, cases } = examSchema.parse(JSON.parse(stdout));
    expect(runs).toMatchObject({ runs: 20, ways: 1, found: [{ flags: "--days 41" }] });
    expect(cases).toMatchObject([{ outcome: "failed", name: "orchard/--days 41" }]);
  });
});

test("a program may write its dump to a file, or to a folder", async () => {
  const saving = script(folder, "saving.sh", `out=$1; shift\n${reference} "$@" --dump > "$out"`);
  const parts = script(folder, "parts.sh", `mkdir "$1"; echo "$3" > "$1/days"; echo 7 > "$1/b"`);
  const words = ["exam", "--lab", lab, "--reference", reference];
  const right = await runCli([...words, "--program", `${saving} {dump}`, "--", "--days", "30"]);
  expect(right.code).toBe(0);
  const other = `${parts} {dump}`;
  const both = ["exam", "--lab", lab, "--reference", other, "--program", `${other} `];
  const same = await runCli([...both, "--", "--days", "30"]);
  expect(same.stdout).toContain("1 passed");
  const nothing = await runCli([...words, "--program", "true {dump}", "--", "--days", "30"]);
  expect(nothing.stdout).toContain("the program didn't write its dump to {dump}");
});
