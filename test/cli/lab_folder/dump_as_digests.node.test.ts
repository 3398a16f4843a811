import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli, script, temporaryFolder } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** Tests a program that ignores --digests, and whose dump may read as a step and a digest. */

const folder = temporaryFolder();
const [ignoring, port] = ["a.sh", "b.sh"].map((name) => script(folder, name, 'echo "$1 degrees"'));
const CASES = { "cases.tsv": "20\tspring\n-5\twinter\n" };

const codeOf = async (command: string, lab: string, ...words: string[]) =>
  (await runCli([command, "--lab", lab, "--program", ignoring, ...words])).code;
const digestsIn = (lab: string) =>
  readdirSync(join(lab, "golden")).filter((name) => name.endsWith(".digests"));

test("a dump isn't recorded as digests, nor compared as another program's", async () => {
  const lab = writeLab("", CASES);
  expect(await codeOf("record", lab)).toBe(0);
  expect(digestsIn(lab)).toEqual([]);
  for (const words of [[], ["--cross", "--program", port], ["--reference", port]]) {
    expect(await codeOf("exam", lab, ...words), words.join(" ")).toBe(0);
    expect(await codeOf("exam", lab, ...words, "--require=digests"), words.join(" ")).toBe(2);
  }
});

test("recorded digests that equal the dump are compared, until --update removes them", async () => {
  const lab = writeLab("", CASES);
  const body = 'case $1$2 in 20--digests) echo "20  degrees";; *) echo "$1 degrees";; esac';
  await runCli(["record", "--lab", lab, "--program", script(folder, "spaced.sh", body)]);
  expect(await codeOf("record", lab)).toBe(0);
  expect(digestsIn(lab)).toEqual(["spring.digests"]);
  for (const words of [[], ["--cross", "--program", port]])
    expect(await codeOf("exam", lab, ...words, "--require=digests"), words.join(" ")).toBe(0);
  expect(await codeOf("record", lab, "--update", "spring")).toBe(0);
  expect(digestsIn(lab)).toEqual([]);
});
