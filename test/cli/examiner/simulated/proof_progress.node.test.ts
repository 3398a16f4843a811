import { expect, test } from "vitest";
import { mutantProgram, spawnCli, withoutProgress } from "../../support.ts";

const PROGRAM = ["--program", mutantProgram("kv commit-late")];

test("an exam stops at a known bug, and asks for no more evidence", { tags: "deep" }, async () => {
  const { code, stdout, stderr } = await spawnCli([
    "exam",
    "--lab=kv",
    "--suite=thorough",
    ...PROGRAM,
  ]);
  expect(code).toBe(1);
  expect(stdout).toMatch(/^cause +found: .*\(commit-late\)$/m);
  expect(stdout + stderr).not.toMatch(/^next|testing/m);
});

test("explain shows the cause on stderr before its proof, and reports it as proven", {
  tags: "deep",
}, async () => {
  const { code, stdout, stderr } = await spawnCli(["explain", "--lab=kv", ...PROGRAM]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/ cause +found: [^\n]*\(commit-late\)\n.* fix .* 20\d new scenarios\n/s);
  expect(stderr).not.toMatch(/\r|proven/);
  expect(withoutProgress(stderr)).toBe("");
  expect(stdout).toMatch(/^cause +proven: .*\(commit-late\)$/m);
});
