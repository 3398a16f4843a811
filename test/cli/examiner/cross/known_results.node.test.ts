import { expect, test } from "vitest";
import { published, runCli, script, temporaryFolder, write } from "../../support.ts";
import { crossing, dumping, reported } from "./support.ts";

/** Programs that agree, but must not pass. */

const folder = temporaryFolder();
const FORMATS = ["text", "json", "junit", "tap", "github", "markdown", "sarif", "html"];
const HASH = "7".repeat(64);
const STUB = script(folder, "stub.sh", `printf ${HASH}`);
const STUBS = ["--lab=zab", "--without=dump,digests,events", ...crossing(STUB, STUB)];
const list = (text: string) => `--known-failing=${write(folder, "known", text)}`;

const CLUSTERS = [1, 3].map((nodes) => `--seed 2 --nodes ${nodes} --rounds 9 --proposals 0\n`);
const SUITE = `--suite=${write(folder, "clusters.tsv", CLUSTERS.join(""))}`;

test.each(FORMATS)("%s says why programs that agree don't pass", async (format) => {
  const wrong = await runCli(["exam", ...STUBS, "--scenario=D", `--format=${format}`]);
  expect([wrong.code, wrong.stdout]).toEqual([1, expect.stringContaining("their hash is wrong")]);
  const same = await runCli(["exam", ...STUBS, SUITE, `--format=${format}`]);
  expect([same.code, same.stdout]).toEqual([2, expect.stringContaining("reach the programs")]);
});

test("a wrong published hash comes with the right one, and a way to find the bug", async () => {
  const { stdout } = await runCli(["exam", ...STUBS, "--scenario=D"]);
  const { sha256 } = published("D").published;
  expect(stdout).toContain(`they give ${HASH}, but the published hash is ${sha256}`);
  expect(stdout).toContain("Test one of them alone");
});

test.each([
  ["zab/D\n", 0],
  ["rust:zab/D\ngo:zab/D\n", 0],
  ["rust:zab/D\n", 1],
])("a wrong published hash must be listed for every program: %j", async (text, code) => {
  expect((await runCli(["exam", ...STUBS, "--scenario=D", list(text)])).code).toBe(code);
});

test("programs that ignore their flags keep a failure, but get no pass from a list", async () => {
  expect((await runCli(["exam", ...STUBS])).code).toBe(1);
  expect((await runCli(["exam", ...STUBS, list("zab/*\n")])).code).toBe(2);
});

test("random runs give no verdict if the programs ignore their flags", async () => {
  const { code, stdout } = await runCli(["random", ...STUBS, "--count=6"]);
  expect([code, stdout]).toEqual([2, expect.stringContaining("although --nodes varies")]);
});

test("random runs fail, and shrink, a dump that violates an invariant", async () => {
  // An empty store that claims to be in term 0.
  const port = dumping(folder, "kv.sh", "printf DSEDKV20; head -c 20 /dev/zero");
  const { code, exam, stdout } = await reported(
    "random",
    "--lab=kv",
    "--count=1",
    ...crossing(port, port),
  );
  expect(code).toBe(1);
  expect(exam.cases).toMatchObject([
    {
      outcome: "failed",
      shrunk_from: expect.any(String),
      cross: { invariants: { result: "broken" } },
    },
  ]);
  expect(stdout).toContain("every program's dump violates");
});
