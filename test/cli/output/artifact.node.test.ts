import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";

const folder = temporaryFolder();
mkdirSync(join(folder, "tools"));
script(join(folder, "tools"), "sim.sh", "exit 3");
write(folder, "known failing.txt", "# nothing\n");
write(folder, "list", "# nothing\n");
write(folder, "zabctl", "\x7fELF\0");
mkdirSync(join(folder, ".github/workflows"), { recursive: true });
write(join(folder, ".github/workflows"), "ci.yml", "on: push\n");

/** The file and region of an exam's first alert in the SARIF log. */
async function uriOf(program: string, more: readonly string[], env = {}, cwd = folder) {
  const line = ["exam", "--lab", "zab", "--scenario", "A", "--format", "sarif"];
  const { stdout } = await runCli([...line, "--program", program, ...more], { cwd, env });
  const [result] = JSON.parse(stdout).runs[0].results;
  const location = result.locations[0]?.physicalLocation;
  return location && [location.artifactLocation.uri, location.region];
}

const LINE = { startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 };

test.each<[string, string, string[], unknown]>([
  ["the program's file", "sh tools/sim.sh", [], ["tools/sim.sh", LINE]],
  ["the program's file in quotes", "sh './tools/sim.sh'", [], ["tools/sim.sh", LINE]],
  [
    "the program's file, skipping a word too long to be a path",
    `sh tools/sim.sh ${"a".repeat(300)}`,
    [],
    ["tools/sim.sh", LINE],
  ],
  [
    "dump.bin instead of a file outside the repository",
    "sh -c 'exit 3' /bin/sh",
    [],
    ["dump.bin", LINE],
  ],
  ["a text file, not a binary", "./zabctl", ["--known-failing", "list"], ["list", LINE]],
  [
    "the known-failing list if the program isn't a file",
    "false",
    ["--known-failing", "known failing.txt"],
    ["known%20failing.txt", LINE],
  ],
])("an alert points at %s", async (_, program, more, expected) => {
  expect(await uriOf(program, more, { GITHUB_WORKSPACE: "" })).toEqual(expected);
});

test("in GitHub Actions, an alert's path is relative to the repository", async () => {
  const cwd = join(folder, "tools");
  expect(await uriOf("sh sim.sh", [], { GITHUB_WORKSPACE: folder }, cwd)).toEqual([
    "tools/sim.sh",
    LINE,
  ]);
});

test("in GitHub Actions, an alert points at the workflow if no other text file fits", async () => {
  const env = {
    GITHUB_WORKSPACE: folder,
    GITHUB_WORKFLOW_REF: "owner/repository/.github/workflows/ci.yml@refs/heads/main",
  };
  expect(await uriOf("./zabctl", [], env, join(folder, "tools"))).toEqual([
    ".github/workflows/ci.yml",
    LINE,
  ]);
});
