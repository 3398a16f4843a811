import { chmodSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { MISSING_PATH, runCli, temporaryFolder, write } from "./support.ts";

/** The errors that new users meet must say what to do. */

const folder = temporaryFolder();
write(folder, "plain", "#!/bin/sh\n");
write(folder, "hello", "#!/bin/sh\nprintf hello\n");
chmodSync(join(folder, "hello"), 0o755);

test.each([
  [MISSING_PATH, `${MISSING_PATH} doesn't exist`],
  [join(folder, "plain"), `chmod +x ${join(folder, "plain")}`],
  [folder, `${folder} is a folder`],
])("the reason why %s can't start is printed only once", async (program, remedy) => {
  const { code, stdout } = await runCli(["exam", "--lab", "zab", "--program", program]);
  expect(code).toBe(2);
  expect(stdout.split(remedy)).toHaveLength(2);
  expect(stdout).toContain("the same in 5 more cases");
});

test("exam and explain exit with 2 for a program that prints no hash", async () => {
  const program = ["--lab", "zab", "--program", join(folder, "hello")];
  expect((await runCli(["exam", ...program])).code).toBe(2);
  expect((await runCli(["explain", ...program])).code).toBe(2);
});

test.each([
  [["exma"], "did you mean exam?"],
  [["exam", "--progam", "x"], "did you mean --program?"],
  [["verify", "--lab", "zab", "--scenario", "k1", "x"], "did you mean K01?"],
  [["verify", "--lab", "zab", "x"], "x: no such file"],
])("assay %j says: %s", async (args, advice) => {
  expect(await runCli(args)).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) });
});

test("the error for an overlong list gives its length", async () => {
  const run = "expected --lab raft --seed 1 --nodes 3 --rounds 20 --proposals 1".split(" ");
  const { code, stderr } = await runCli([...run, "--request", Array(1001).fill(5).join()]);
  expect([code, stderr]).toEqual([
    2,
    "assay expected: request has 1001 entries; expected at most 1000\n",
  ]);
});
