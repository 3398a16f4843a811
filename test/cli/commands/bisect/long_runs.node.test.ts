import { chmodSync } from "node:fs";
import { expect, test } from "vitest";
import { mutantProgram, runCli, temporaryFolder, write } from "../../support.ts";

const RUN = "--seed 9 --nodes 3 --rounds 21000 --proposals 2100";
const [GOOD, BAD] = ["none", "counter-from-zero"].map((bug) => mutantProgram(`zab ${bug}`));

/** Bisects a long run of a shell script. */
function bisect(script: string) {
  const program = write(temporaryFolder(), "port", `#!/usr/bin/env bash\n${script}\n`);
  chmodSync(program, 0o755);
  return runCli(["bisect", "--lab=zab", ...RUN.split(" "), "--program", program]);
}

test("bisect stops reading the digests soon after the first wrong one", async () => {
  const { code, stdout } = await bisect(
    `[[ $* == *--digests ]] || exec ${BAD} "$@"; ${BAD} "$@" | head -n 1000; echo never read`,
  );
  expect([code, stdout]).toEqual([1, expect.stringMatching(/^the first .* after tick \d{1,3} \(/)]);
});

test("a run that goes wrong late is searched by its dumps", { tags: "deep" }, async () => {
  const { code, stdout } = await bisect(
    `[[ $* == *--dump-after* && \${!#} -ge 20500 ]] && exec ${BAD} "$@"; exec ${GOOD} "$@"`,
  );
  expect(code).toBe(1);
  expect(stdout).toMatch(/^the first .* after tick 20500 \(.*\); earlier ones may be wrong too\n/);
});

test("a correct long run passes only after all its digests", { tags: "deep" }, async () => {
  const { code, stdout } = await bisect(`exec ${GOOD} "$@"`);
  expect([code, stdout]).toEqual([0, expect.stringContaining("all 21000 ticks are correct")]);
});
