import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readJobForm } from "../../../src/api/bodies/job_form.ts";

const HASH = "ab".repeat(32);

/** Posts a successful run for each name, and returns the outputs that the oracle finds for them. */
async function outputsIn(names: readonly string[], sums: string) {
  const starts = names.map((name) => [name, "0", "", "", ""].join("\0")).join("");
  const parts = Object.entries({
    ":protocol": "2",
    ":program": "P",
    ":starts": starts,
    ":sums": sums,
  });
  const { executions } = await readJobForm(
    parts.map(([name, text]) => ({ name, filename: null, bytes: Buffer.from(text) })),
  );
  return [...executions.values()].map(({ output }) => output && [output.sha256, output.size]);
}

test.each([
  ["text mode", `${HASH}  a\n7 a\n`, [HASH, 7]],
  ["binary mode", `${HASH} *a\n7 a\n`, [HASH, 7]],
  ["a padded size and a total", `${HASH}  a\n   7 a\n   7 total\n`, [HASH, 7]],
  ["no size", `${HASH}  a\n`, null],
  ["no hash", "7 a\n", null],
  ["a short hash", `${HASH.slice(1)}  a\n7 a\n`, null],
  ["another run", `${HASH}  b\n7 b\n`, null],
])("an output needs its hash from sha256sum and its size from wc: %s", async (_, sums, output) => {
  expect(await outputsIn(["a"], sums)).toEqual([output]);
});

test("the curl job hashes every output, in however many batches", async () => {
  const work = mkdtempSync(join(tmpdir(), "assay-test-"));
  onTestFinished(() => rmSync(work, { recursive: true }));
  const names = Array.from({ length: 1001 }, (_, i) => `${i}.hash`);
  mkdirSync(join(work, "outputs"));
  for (const name of names) writeFileSync(join(work, "outputs", name), name);
  // Call only this function, because a whole job with that many runs takes many seconds.
  const job = readFileSync(new URL("../../../conformance/examples/post_dumps.sh", import.meta.url));
  const source = `${/^hash_outputs\(\) \($.*?^\)$/ms.exec(`${job}`)[0]}
    hasher=(sha256sum)
    type sha256sum || hasher=(shasum -a 256)
    work=. hash_outputs "$@"`;
  execFileSync("bash", ["-c", source, "bash", ...names], { cwd: work });
  expect(await outputsIn(names, readFileSync(join(work, "sums"), "utf8"))).toEqual(
    names.map((name) => [hash("sha256", name), name.length]),
  );
});
