import { readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readFolder, runCli, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";
import { orchardFolder, orchardProgram } from "./orchard_program.ts";

const assay = async (command: string, lab: string, program: string, ...options: string[]) =>
  (await runCli([command, "--lab", lab, "--program", program, ...options])).code;

const [GOOD, BAD] = ["printf %064d 1; :", "printf %064d 2; :"];
const ECHO = `sh -c 'echo "$2"' -`;

async function recordLab(table: string, program = GOOD, output = "stdout"): Promise<string> {
  const lab = writeLab(`output: ${output}`, { "cases.tsv": table });
  expect(await assay("record", lab, program)).toBe(0);
  return lab;
}

test.each(["stdout", "hash"])(
  "with output: %s, a new name changes no recording",
  async (output) => {
    const lab = await recordLab("-n 1\tone\n", GOOD, output);
    write(lab, "cases.tsv", "-n '1'\tuno\n");
    expect(await assay("record", lab, BAD)).toBe(1);
    expect(await assay("record", lab, BAD)).toBe(1);
    expect([await assay("exam", lab, GOOD), await assay("exam", lab, BAD)]).toEqual([0, 1]);
  },
);

test("--update replaces a renamed case's recording", async () => {
  const lab = await recordLab("-n 1\tone\n");
  write(lab, "cases.tsv", "-n 1\tuno\n");
  expect(await assay("record", lab, BAD, "--update=uno")).toBe(0);
  expect(await assay("exam", lab, BAD)).toBe(0);
});

test("a renamed case keeps its recording while another case is recorded", async () => {
  const lab = await recordLab("-n 1\tone\n");
  write(lab, "cases.tsv", "-n 1\tuno\n-n 2\ttwo\n");
  expect(await assay("record", lab, BAD, "--scenario=two")).toBe(0);
  expect(await assay("record", lab, BAD, "--scenario=uno")).toBe(1);
});

test("two cases that swap their names swap their recordings", async () => {
  const lab = await recordLab("-n 1\ta\n-n 2\tb\n", ECHO);
  write(lab, "cases.tsv", "-n 1\tb\n-n 2\ta\n");
  expect(await assay("record", lab, BAD)).toBe(1);
  expect(await assay("exam", lab, ECHO)).toBe(0);
});

test.each([
  ["other arguments", "-n 2\tuno\n"],
  ["the arguments of a case that still exists", "-n 1\tone\n-n 1\tuno\n"],
])("a case with %s is new", async (_, table) => {
  const lab = await recordLab("-n 1\tone\n");
  write(lab, "cases.tsv", table);
  expect(await assay("record", lab, BAD, "--scenario=uno")).toBe(0);
});

test.each([
  ["a", 1],
  ["edited", 0],
])("after an input moves and has the content %j, recording exits with %i", async (input, code) => {
  const lab = writeLab("input: t/*.in", { "t/a.in": "a" });
  await assay("record", lab, "cat");
  renameSync(join(lab, "t/a.in"), join(lab, "t/b.in"));
  write(lab, "t/b.in", input);
  expect(await assay("record", lab, "echo wrong")).toBe(code);
});

test.each([false, true])("digests follow a rename (files moved by hand: %s)", async (isMoved) => {
  const folder = temporaryFolder();
  const [lab, reference] = [orchardFolder(folder, "lab"), orchardProgram(folder, "reference")];
  await assay("record", lab, reference);
  write(lab, "cases.tsv", "--days 30\tmay\n");
  const files = (name: string) =>
    ["bin", "txt", "digests"].map((kind) => join(lab, `golden/${name}.${kind}`));
  const before = files("spring").map((file) => readFileSync(file));
  if (isMoved) for (const [i, file] of files("spring").entries()) renameSync(file, files("may")[i]);
  const detour = orchardProgram(folder, "detour", '[ "$day" = 12 ] && height=0');
  expect(await assay("record", lab, detour)).toBe(1);
  expect(files("may").map((file) => readFileSync(file))).toEqual(before);
});

test("a rename overwrites no file of the user's", async () => {
  const lab = await recordLab("-n 1\tone\n");
  write(lab, "cases.tsv", "-n 1\tuno\n");
  write(lab, "golden/uno.bin", "mine");
  const before = readFolder(lab);
  expect(await assay("record", lab, GOOD)).toBe(2);
  expect(readFolder(lab)).toEqual(before);
});
