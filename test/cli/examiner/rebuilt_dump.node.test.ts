import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { dumpWith } from "../../support/bugs.ts";
import { mutantProgram, published, runCli } from "../support.ts";

const BUG = "counter-from-zero";
const FIRST_LINE =
  "MISMATCH  zab scenario A: first divergence at 0x1d (byte 29), nodes[0].last_zxid.counter is 4, expected 5\n";

test("verify starts with the first wrong byte of a hash, unless the diagnosis is off", async () => {
  const sha256 = hash("sha256", dumpWith(published("A"), { bug: BUG, variant: 0 }));
  const args = ["verify", "--lab", "zab", "--scenario", "A", "--sha256", sha256];
  const { code, stdout } = await runCli(args);
  expect(code).toBe(1);
  expect(stdout.slice(0, FIRST_LINE.length)).toBe(FIRST_LINE);
  expect((await runCli([...args, "--no-cause"])).stdout).toContain("the hash is wrong");
});

test("an exam of hashes shows the one case that it rebuilt", async () => {
  const { code, stdout } = await runCli([
    ...["exam", "--lab", "zab", "--program", mutantProgram(`zab ${BUG}`)],
    ...["--without", "dump,digests,events", "--format", "json"],
  ]);
  const { answer, cases } = JSON.parse(stdout);
  expect(code).toBe(1);
  expect(answer).toContain(FIRST_LINE);
  expect(cases.filter(({ report }) => report.rebuilt)).toMatchObject([{ name: "zab/A" }]);
});
