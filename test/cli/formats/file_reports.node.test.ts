import { expect, test } from "vitest";
import { runCli, temporaryFolder } from "../support.ts";
import { writeFiles } from "./situations.ts";

const cwd = temporaryFolder();
writeFiles(cwd, { north: '{"hp":2}', south: '{"hp":2}', west: '{"hp":3}' });

const diff = async (files: string, format: string) =>
  (await runCli(["diff", ...files.split(" "), "--format", format], { cwd })).stdout;

test("TAP for three files has the fields of the pair that the text shows", async () => {
  const fields = '  offset: 6\n  field: "hp"\n  expected: "2"\n  actual: "3"\n';
  expect(await diff("north south west", "tap")).toContain(fields);
});

test("Markdown shows two files' mismatch in one block, with their hashes", async () => {
  const markdown = await diff("north west", "markdown");
  expect(markdown.match(/^MISMATCH/gm)).toHaveLength(1);
  expect(markdown).toMatch(/^MISMATCH[^`]*expected +[0-9a-f]{64}/m);
});

test.each([
  ["north west", false],
  ["north south", true],
  ["north south west", true],
])("for %s, GitHub gets the answer as a notice: %s", async (files, hasNotice) => {
  const commands = await diff(files, "github");
  expect(commands.includes("::notice title=Assay%3A the answer::")).toBe(hasNotice);
  expect(commands.startsWith("::error")).toBe(files.includes("west"));
});

test("SARIF with one run leaves its category to the upload", async () => {
  const [run] = JSON.parse(await diff("north west", "sarif")).runs;
  expect(Object.keys(run)).toEqual(["tool", "invocations", "results", "properties"]);
});

test("SARIF locates each difference between two folders in its own file", async () => {
  const want = { "want/a": "1", "want/b": "1", "want/lost": "1", "want/same": "1" };
  writeFiles(cwd, { ...want, "got/a": "2", "got/b": "2", "got/new": "2", "got/same": "1" });
  const [{ results }] = JSON.parse(await diff("want got", "sarif")).runs;
  const files = results.map(({ locations }) => locations[0].physicalLocation.artifactLocation.uri);
  expect(files).toEqual(["got/a", "got/b", "want/lost", "got/new"]);
});
