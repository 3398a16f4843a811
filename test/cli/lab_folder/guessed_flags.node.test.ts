import { hash } from "node:crypto";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/**
 * Tables whose cells hold a name and the flags, such as `A -n 1`. The correct dump is the number.
 */

const folder = temporaryFolder();
const ROWS = `A -n 1\t${hash("sha256", "1")}\nB -n 2\t${hash("sha256", "2")}\n`;
const labWith = (title: string) =>
  writeLab("output: stdout", { "cases.tsv": `${title}\tsha256\n${ROWS}` }, "table");
const GUESSED = labWith("scenario");
const MISREADING = script(folder, "misreading.sh", "printf 0");
const NOTE = `no case passed, and Assay took the flags from column "scenario" of cases.tsv. If this command is wrong, put only the flags in a column titled flags: ${MISREADING} A -n 1`;

async function examine(lab: string, program: string, ...words: string[]) {
  const args = ["exam", "--lab", lab, "--program", program, "--format=json", ...words];
  const { code, stdout } = await runCli(args);
  const { notes = [] } = JSON.parse(stdout);
  return { code, notes: notes.filter((note) => note.includes("cases.tsv")) };
}

test("if every case fails, one note quotes the command", async () => {
  expect(await examine(GUESSED, MISREADING)).toEqual({ code: 1, notes: [NOTE] });
});

test("a program that rejects the name gets the note too", async () => {
  const { notes } = await examine(GUESSED, script(folder, "strict.sh", "exit 2"));
  expect(notes).toEqual([expect.stringMatching(/cases\.tsv.*strict\.sh A -n 1$/)]);
});

test("the curl job has the same note", { tags: "integration" }, async () => {
  const oracle = await startOracle({ labs: await serveLabFolders([GUESSED]) });
  onTestFinished(() => oracle.stop());
  const { code, stdout } = await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], {
    env: { ORACLE: oracle.url, LAB: "table", PROGRAM: MISREADING },
  });
  expect([code, stdout]).toEqual([1, expect.stringContaining(`  ${NOTE}\n`)]);
  expect(stdout).not.toContain("assay explain");
});

test("a first word that is a subcommand still runs", async () => {
  expect(await examine(GUESSED, script(folder, "sub.sh", "printf $3"))).toEqual({
    code: 0,
    notes: [],
  });
});

test.each([
  ["a case passes", GUESSED, script(folder, "one.sh", "printf 1")],
  ["the column's title means flags", labWith("command"), MISREADING],
  ["the table has no titles", writeLab("output: stdout", { "cases.tsv": ROWS }), MISREADING],
  ["only some cases ran", GUESSED, MISREADING, "--scenario=A-n-1"],
  [
    "the flags come from a suite file",
    GUESSED,
    MISREADING,
    `--suite=${write(folder, "suite.tsv", "A -n 1\tfirst\n")}`,
  ],
  ["the program can't be started", GUESSED, join(folder, "missing")],
])("there is no note if %s", async (_, lab, program, ...words) => {
  const { code, notes } = await examine(lab, program, ...words);
  expect([code === 0, notes]).toEqual([false, []]);
});
