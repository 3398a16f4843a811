import { expect, test } from "vitest";
import { mutantProgram, spawnCli, withoutProgress } from "../support.ts";

test("an exam shows the cause on standard error before its proof, and reports it as proven", {
  tags: "deep",
}, async () => {
  const exam = "exam --lab kv --suite thorough --format json --program".split(" ");
  const { code, stdout, stderr } = await spawnCli([...exam, mutantProgram("kv commit-late")]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/ cause +found: [^\n]*\(commit-late\)\n.* fix .* 20\d new scenarios\n/s);
  expect(stderr).not.toMatch(/\r|proven/);
  expect(withoutProgress(stderr)).toBe("");
  expect(JSON.parse(stdout).conclusion.diagnosis.findings).toMatchObject([
    { bug: "commit-late", certainty: "proven" },
  ]);
});
