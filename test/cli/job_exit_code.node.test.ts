import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { flip, program, published, ROOT, run, temporaryFolder } from "./support.ts";

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const SCENARIOS = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));

const oracle = await startOracle();
afterAll(() => oracle.stop());

test.each([
  [0, "6 passed, 0 failed, 0 in trouble", undefined],
  [1, "0 passed, 6 failed, 0 in trouble", flip(0)],
])("the curl job exits with %i after %s", async (exitCode, totals, damage) => {
  const PROGRAM = program(temporaryFolder(), "zabctl", SCENARIOS, damage);
  const env = { ORACLE: oracle.url, LAB: "zab", PROGRAM };
  const { code, stdout } = await run("bash", [JOB], { env });
  expect([code, stdout.trimEnd().split("\n").at(-1)]).toEqual([exitCode, totals]);
});
