import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { suggestFlags } from "../../../src/cli/arguments/stray_arguments.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { LABS } from "../../../src/labs/index.ts";
import { HASH_OF_A, published, ROOT, runCli, temporaryFolder, write } from "../support.ts";

const cwd = temporaryFolder();
const assay = (line: string) => runCli(line.split(" "), { cwd });
cpSync(join(ROOT, "conformance/examples/life"), join(cwd, "life"), { recursive: true });
write(cwd, "a.bin", simulate(published("A")));

test.each([
  ["expected zab A", 'unexpected argument "zab"; did you mean --lab zab --scenario A?'],
  ["expected zab published", "--lab zab --suite published?"],
  ["expected --lab zab seed=42 nodes=3", "--seed 42 --nodes 3?"],
  ["expected --lab life glider", "expected only options such as --scenario or --output"],
  ["trace raft/B", "--lab raft --scenario B?"],
  ["episodes --lab zab A B", "mean --scenario A?"],
  ["labs zab", "--lab zab?"],
  ["labs --lab zab kv", "expected only options"],
  ["bugs kv", "--lab kv?"],
  ["mutant zab none A --dump", "--scenario A?"],
  ["serve 9000 life", "--port 9000 --lab life?"],
  ["record ./life", "--lab ./life?"],
  ["export zab out", '"zab"; did you mean --lab zab?'],
  ["annotate a.bin it's.ksy", "--layout 'it'\\''s.ksy'?"],
  ["diff zab a.bin a.bin", "--lab zab?"],
  ["layout game State out.ksy", "at most 2 arguments, plus options such as --output"],
  ["verify zab A a.bin", "--lab zab --scenario A?"],
  [
    `verify --lab zab --scenario A ${HASH_OF_A}`,
    `no such file; did you mean --sha256 ${HASH_OF_A}?`,
  ],
  [`verify --lab zab A --sha256 ${HASH_OF_A}`, "--scenario A?"],
  [`verify ${HASH_OF_A}.bin`, "no such file"],
  ["annotate gone.ksy", "no such file"],
  ["contract --lab zab ./zabctl", "; pass your program with --program"],
  ["exam zab ./zabctl", "--lab zab? Also pass your program with --program"],
  ["exam zab --program ./zabctl", "--lab zab?"],
  ["explain --program assay mutant zab none", "quote a command that contains spaces"],
  ["exam --lab zab --program ./a ./b", "and repeat --program for each program"],
])("%s exits with 2, and says how to fix it", async (line, ending) => {
  expect(await assay(line)).toEqual({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(`${ending}\n`),
  });
});

test.each(["0".repeat(64), "paxos"])("an existing file named %s is read", async (name) => {
  write(cwd, name, simulate(published("A")));
  expect((await assay(`verify --lab zab --scenario A ${name}`)).code).toBe(0);
});

test("every built-in suite and its scenarios are recognised", () => {
  const unused = new Set(["suite", "scenario"]);
  for (const { id, scenarios } of LABS.flatMap(({ suites }) => suites)) {
    for (const scenario of scenarios) {
      expect(suggestFlags([id, scenario.id], unused)).toContain(
        `--suite ${id} --scenario ${scenario.id}`,
      );
    }
  }
});
