import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { runCli, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** Tests that `skip` and `expected: []` mean the same in a lab's folder and on an oracle. */

const FOLDERS = {
  files: writeLab(
    'input: "*.in"\nexpected: "*.out"\nrejected: bad.in\nskip: [bad.out, "slow-*.in"]',
    { "a.in": "a", "a.out": "a", "bad.in": "x", "bad.out": "error", "slow-private.in": "" },
    "files",
  ),
  suite: writeLab(
    'files: "*.json"\ncases: "[]"\ninput: in\nexpected: out\nskip: [t.json, s/slow-*]',
    {
      "s.json": '{"a": {"in": "a", "out": "a"}, "slow-private": {"in": "1", "out": "2"}}',
      "t.json": '[{"in": "1", "out": "2"}]',
    },
    "suite",
  ),
  valid: writeLab(
    'input: "*.json"\nexpected: []\nrejected: bad.json',
    { "a.json": "a", "b.json": "a", "bad.json": "x" },
    "valid",
  ),
};
const ECHO = 'text=$(cat); [ "$text" != x ] && printf %s "$text"';

let oracle: MiniflareOracle;
beforeAll(async () => {
  const labs = await serveLabFolders(Object.values(FOLDERS));
  oracle = await startOracle({ hasPage: false, labs });
});
afterAll(() => oracle.stop());

describe.each([
  ["in a folder", (id: string) => FOLDERS[id]],
  ["on an oracle", (id: string) => `${oracle.url}/v1/labs/${id}`],
])("%s", (_, labOf) => {
  const exam = (id: string, program: string, ...more: string[]) =>
    runCli(["exam", "--lab", labOf(id), "--program", program, ...more]);

  test.each([
    ["grep -q a && echo {}", "3 passed, 0 failed"],
    ["grep -q a && printf '{ }'", "3 passed, 0 failed"],
    ["echo {}", "2 passed, 1 failed"],
    ["grep a", "1 passed, 2 failed"],
  ])("expected: [] gives %s the totals %s", async (program, totals) => {
    expect((await exam("valid", program)).stdout).toContain(`\n${totals},`);
  });

  test("an input whose expected output is skipped must be rejected", async () => {
    expect((await exam("files", ECHO)).code).toBe(0);
    expect((await exam("files", "cat")).stdout).toContain("accepted an invalid input");
  });

  test.each([
    ["files", "slow-private line[1] # why\nfiles/slow-private\nslow-*\n", "slow-gone"],
    ["suite", "s/slow-private-6b86b273\nt/6b86b273 (rejected)\nt/*\n", "t/00000000"],
  ])("in %s, only a skipped case's entry is kept", async (id, kept, gone) => {
    const file = write(temporaryFolder(), "known.txt", `${kept}${gone}\n`);
    const withList = (...more: string[]) => exam(id, ECHO, "--known-failing", file, ...more);
    expect((await withList()).code).toBe(1);
    await withList("--update-known-failing");
    expect(readFileSync(file, "utf8")).toBe(kept);
    expect((await withList()).code).toBe(0);
  });
});

test("expanding a wildcard keeps its skipped cases listed", async () => {
  const file = write(temporaryFolder(), "known.txt", "*\n");
  const update = ["--known-failing", file, "--update-known-failing"];
  await runCli(["exam", "--lab", FOLDERS.files, "--program", ECHO, ...update]);
  expect(readFileSync(file, "utf8")).toBe("slow-private\n");
});

test.each(["files", "suite"])("the oracle doesn't name the skipped cases of %s", async (id) => {
  const response = await fetch(`${oracle.url}/v1/lab-files?lab=${id}&path=lab.yaml.files`);
  expect([response.status, await response.text()]).toEqual([
    200,
    expect.not.stringContaining("private"),
  ]);
});
