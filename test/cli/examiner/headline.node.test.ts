import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli, temporaryFolder, write } from "../support.ts";

test("a custom lab's first line begins with the case that the log explains", async () => {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, "lab"));
  write(cwd, "lab/lab.yaml", "assay: 1\ninput: '*.in'\nexpected: '*.out'\n");
  for (const [name, input] of Object.entries({ a: "valid", b: "wrong" })) {
    write(cwd, `lab/${name}.in`, `${input}\n`);
    write(cwd, `lab/${name}.out`, "right\n");
  }
  const { stdout } = await runCli(["exam", "--lab=./lab", "--program=grep -v valid"], { cwd });
  expect(stdout).toMatch(/^2 of 2 cases failed: b, a\nFAILED +lab\/b/);
});
