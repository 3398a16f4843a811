import { hash } from "node:crypto";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { BYTE_UNKNOWN } from "../../../src/custom_labs/check/check_custom.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** A lab whose programs print only a hash. */

const folder = temporaryFolder();
const CASES = { "cases.tsv": "-n 1\ta\n" };
const hashing = (dump: string) =>
  script(folder, `${dump}.sh`, `[ $# = 2 ] || exit 2; printf ${hash("sha256", dump)}`);
const [correct, wrong] = [hashing("new"), hashing("old")];
const lab = writeLab("output: hash", CASES);
const assay = (command: string, ...words: string[]) => runCli([command, "--lab", lab, ...words]);

beforeAll(() => assay("record", "--program", correct));

test.each([
  ["exam", "exam", []],
  ["record", "record", []],
  ["exam --reference", "exam", ["--reference", correct]],
  ["exam --cross", "exam", ["--cross", "--program", `env ${correct}`, "--names=a,b"]],
  ["random", "random", ["--reference", correct, "--count=1", "--", "-n", "1..2"]],
])("%s fails only the wrong program, and locates no byte", async (_, command, more) => {
  expect(await assay(command, "--program", correct, ...more)).toMatchObject({ code: 0 });
  const { code, stdout } = await assay(command, "--program", wrong, ...more);
  expect(code).toBe(1);
  expect(stdout).toContain(BYTE_UNKNOWN);
  expect(stdout).not.toMatch(/--dump\s|byte \d|Submit the dump/);
});

test.each([
  ["new", 0],
  ["old", 1],
])("verify takes the dump %s or its hash", async (dump, code) => {
  const sha256 = hash("sha256", dump);
  for (const word of [
    write(folder, "dump", dump),
    write(folder, "hash", sha256),
    `--sha256=${sha256}`,
  ]) {
    expect((await assay("verify", word)).code).toBe(code);
  }
});

test("a hash-only lab prints its hash, but can't print a dump, export a test or record a non-hash", async () => {
  expect((await assay("expected")).stdout).toBe(hash("sha256", "new"));
  expect((await assay("expected", "--format=dump")).code).toBe(2);
  expect((await assay("export", "--test=go")).code).toBe(2);
  expect((await assay("record", "--program=echo", "--update=*")).code).toBe(2);
});

test("a lab changes from dumps to hashes and back", async () => {
  const own = writeLab("", CASES);
  const record = (...words: string[]) => runCli(["record", "--lab", own, "--program", ...words]);
  await record("printf old;:");
  expect((await record(correct)).stdout).toContain('"output: hash"');
  write(own, "lab.yaml", "assay: 1\noutput: hash");
  expect((await record(correct, "--update=*")).stdout).toContain("removed the old dumps of 1 case");
  expect(readdirSync(join(own, "golden")).sort()).toEqual([
    ".gitattributes",
    ".gitignore",
    "manifest.json",
  ]);
  rmSync(join(own, "lab.yaml"));
  expect([(await record("printf old;:")).code, (await record("printf new;:")).code]).toEqual([
    2, 0,
  ]);
});
