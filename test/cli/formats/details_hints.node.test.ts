import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli, temporaryFolder } from "../support.ts";

test("bisect's Markdown doesn't advise --details, which only its text obeys", async () => {
  const program = mutantProgram("zab peers-descending");
  const bisect = ["bisect", "--lab", "zab", "--scenario", "A", "--program", program];
  const outputs = ["--format", "text", "--format", "markdown", "--output", "report.md"];
  const cwd = temporaryFolder();
  const { stdout } = await runCli([...bisect, ...outputs], { cwd, effort: BRIEF });
  expect(stdout).toContain("--details");
  const markdown = readFileSync(join(cwd, "report.md"), "utf8");
  expect(markdown).toContain("runbook");
  expect(markdown).not.toContain("--details");
});
