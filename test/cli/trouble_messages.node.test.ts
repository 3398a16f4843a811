import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { manualFiles } from "../../src/build/manual_pages.ts";
import { examSchema } from "../../src/exam/exam.ts";
import { createManualSearch, type ManualSearch } from "../../src/web/search/ranking.ts";
import { PATTERNS, writeLab } from "./lab_folder/input_lab.ts";
import { HASH_OF_A, ROOT, runCli, script, temporaryFolder } from "./support.ts";

/** Someone who searches the manual for an exam's trouble message finds out what to do. */

const SECTION = "/docs/reference/passing#trouble-messages";
const folder = temporaryFolder();
let search: ManualSearch;

beforeAll(async () => {
  const [, index] = [...(await manualFiles("", ""))].find(([path]) => path.endsWith(".json"));
  search = await createManualSearch(JSON.parse(String(index)));
});

test("the manual's table lists every kind of trouble, and no other", () => {
  const page = readFileSync(`${ROOT}/docs/reference/passing.md`, "utf8");
  const [table] = /## Trouble messages.*?\n## /s.exec(page);
  const listed = table.match(/^\| `[^|]*/gm).flatMap((cell) => cell.match(/[a-z-]+/g));
  expect(listed).toEqual(examSchema.shape.cases.element.shape.trouble.unwrap().shape.kind.options);
});

const builtIn = { options: ["--lab=zab", "--scenario=A", "--without=dump,digests"], cwd: folder };
const custom = (config: string, files) => ({
  options: ["--lab=./mine"],
  cwd: dirname(writeLab(config, files, "mine")),
});
const hashes = custom("", { "cases.tsv": `-n 1\ta\t${HASH_OF_A}\n-n 2\tb\n` });
const inputs = custom(PATTERNS, { "ok/a.in": "", "ok/a.out": "", "bad/b.in": "" });

test.each([
  ["not-started", "./no-such-program", builtIn],
  ["crashed", "exit 1", builtIn],
  ["crashed", "kill -SEGV $$", builtIn],
  ["timed-out", "exit 124", builtIn],
  ["refused", "exit 2", builtIn],
  ["bad-output", "true", builtIn],
  ["bad-output", "echo hello", builtIn],
  ["bad-output", `echo ${HASH_OF_A}`, builtIn],
  ["bad-output", `echo starting; printf ${HASH_OF_A}`, builtIn],
  ["bad-output", "[ $# = 2 ] || exit 2; printf '\\0\\377'", hashes],
  ["oracle", `printf ${HASH_OF_A}`, hashes],
  ["rejected", "exit 1", inputs],
  ["accepted", "true", inputs],
])("a search for the %s message of `%s` finds the table", async (kind, body, { options, cwd }) => {
  const program = script(folder, "program.sh", body);
  const { stdout } = await runCli(["exam", ...options, "--program", program], { cwd });
  const [message] = new RegExp(`^${kind}: .*`, "m").exec(stdout);
  const urls = search(message).map(({ entry }) => entry.url);
  expect(urls.slice(0, 3), message).toContain(SECTION);
});
