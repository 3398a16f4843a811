import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { createApp } from "../../../../src/api/app.ts";
import { LABS } from "../../../../src/labs/index.ts";
import { HASH_OF_A, published, ROOT, runCli, temporaryFolder, write } from "../../support.ts";

const cwd = temporaryFolder();
const assay = (line: string) => runCli(line.split(" "), { cwd });
const UNLISTED = "--seed 1 --nodes 8 --rounds 70 --proposals 0";
write(cwd, "one.tsv", `${published("A").flags}\tA\n`);
write(cwd, "two.tsv", `${published("A").flags}\tA\n${UNLISTED}\t${HASH_OF_A}\tmine\n`);
beforeAll(() => assay("export --lab zab copy"));

test.each(LABS)("--suite prints the API's table for every $id suite", async ({ id, suites }) => {
  for (const suite of suites) {
    const response = await createApp().request(
      `/v1/labs/${id}/suites/${suite.id}?format=text`,
      {},
      {},
    );
    const stdout = await response.text();
    expect(await assay(`expected --lab ${id} --suite ${suite.id}`)).toEqual({
      code: 0,
      stdout,
      stderr: "",
    });
  }
});

test("a suite file's hashes are computed, not copied", async () => {
  const { stdout: hash } = await assay(`expected --lab zab ${UNLISTED}`);
  expect((await assay("expected --lab zab --suite two.tsv")).stdout).toContain(`\t${hash}\tmine\n`);
});

test("a custom lab has the same table, but a single case prints only its hash", async () => {
  expect(await assay("expected --lab copy --suite published")).toEqual(
    await assay("expected --lab zab --suite published"),
  );
  for (const suite of ["published --scenario A", "one.tsv"]) {
    expect((await assay(`expected --lab copy --suite ${suite}`)).stdout).toBe(HASH_OF_A);
  }
});

test("labs --lab lists one lab", async () => {
  expect((await assay("labs --lab raft")).stdout.match(/^\w+(?= {2})/gm)).toEqual(["raft"]);
});

test.each([
  ["expected --lab zab --suite published --scenario A", "pass either --suite or a single scenario"],
  ["expected --lab zab --suite published --seed 1", "not both"],
  ["expected --lab zab --suite basic --after 1", "lists only final hashes; use --after with"],
  ["expected --lab copy --suite published --format dump", "use --format dump with --scenario"],
  ["expected --lab zab --suite publishd", "did you mean published"],
  ["expected --lab zab --suite auto", "adapts to your program"],
  ["expected --lab copy", "missing --scenario"],
  ["labs --lab nope", "unknown lab"],
])("rejects %s", async (line, message) => {
  expect(await assay(line)).toEqual({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
});

test("input files can't be listed as flags", async () => {
  const lab = join(ROOT, "conformance/examples/settings");
  const { stderr } = await runCli(["expected", "--lab", lab, "--suite", "published"]);
  expect(stderr).toContain("--suite can't list the input files of settings");
});
