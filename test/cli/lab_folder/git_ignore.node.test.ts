import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

const record = (lab: string) => runCli(["record", "--lab", lab, "--program=cat"]);
const writeInputs = () => writeLab("input: '**/*.in'", { "build/a.in": "a" });

/** Lists the files in golden/ that Git leaves out, in a repository with broad patterns. */
function listIgnored(lab: string): string {
  write(lab, ".gitignore", "*.bin\n*.txt\n*.json\n*.tsv\n*.digests\n.*\n*.log\nbuild/\n");
  write(lab, "golden/debug.log", "");
  const git = (line: string) => execFileSync("git", line.split(" "), { cwd: lab }).toString();
  git("init -q");
  return git("ls-files --others --ignored --exclude-standard golden");
}

test("Git keeps the files that record writes, and no others", async () => {
  const lab = writeInputs();
  expect((await record(lab)).code).toBe(0);
  expect(listIgnored(lab)).toBe("golden/debug.log\n");
});

test("Git keeps the files that export writes, and no others", async () => {
  const lab = join(temporaryFolder(), "mykv");
  expect((await runCli(["export", "--lab=kv", "--test=go", lab])).code).toBe(0);
  expect(listIgnored(lab)).toBe("golden/debug.log\n");
});

test("a recording that changes nothing adds no .gitignore to a stored lab", async () => {
  const lab = writeInputs();
  await record(lab);
  rmSync(join(lab, "golden/.gitignore"));
  expect((await record(lab)).stdout).toMatch(/^unchanged/);
  expect(existsSync(join(lab, "golden/.gitignore"))).toBe(false);
});

test("record and export keep the user's own .gitignore", async () => {
  const exportTo = (lab: string) => runCli(["export", "--lab=kv", lab]);
  for (const [lab, command] of [
    [writeInputs(), record],
    [temporaryFolder(), exportTo],
  ] as const) {
    mkdirSync(join(lab, "golden"));
    const file = write(lab, "golden/.gitignore", "mine\n");
    expect((await command(lab)).code).toBe(0);
    expect(readFileSync(file, "utf8")).toBe("mine\n");
  }
});
