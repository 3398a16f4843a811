import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run, runCli, script, temporaryFolder, write } from "../support.ts";

/** A program that prints its arguments as its dump. */
const ECHO = script(
  temporaryFolder(),
  "echo.sh",
  `case "$*" in *--digests) exit 2;; esac; printf '<%s>' "$@"`,
);

function labOf(flags: string) {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", `${flags}\tone\n`);
  return {
    lab,
    assay: (command: string, program = ECHO, ...more: string[]) =>
      runCli([command, "--lab", lab, "--program", program, ...more], { cwd: lab }),
    dump: () => readFileSync(join(lab, "golden/one.bin"), "utf8"),
  };
}

test("a program gets a case's arguments unexpanded, also from the command in a report", async () => {
  const { lab, assay, dump } = labOf(`--color #fff $5 * >5 "it's $HOME" a;b`);
  expect(await assay("record")).toMatchObject({ code: 0, stderr: "" });
  expect(dump()).toBe("<--color><#fff><$5><*><>5><it's $HOME><a;b><--dump>");
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "golden"]);
  expect((await assay("exam", `${ECHO} wrong`)).code).toBe(1);

  const exam = await assay("exam", ECHO, "--suite", "cases.tsv", "--format", "json");
  expect(exam).toMatchObject({ code: 0, stderr: "" });
  const [{ command }] = JSON.parse(exam.stdout).cases;
  expect((await run("sh", ["-c", command])).stdout).toBe(dump());
});

test.each([
  ["--n 1", "--n  1", true],
  ["--n 1", `'--n' "1"`, true],
  [`--n "a b"`, String.raw`--n a\ b`, true],
  ["--n $5", `--n "$"5`, true],
  ["--n 1 2", `--n "1 2"`, false],
  ["--n 1", "--n 1 ''", false],
])("after %s becomes %s, the recording still counts: %s", async (before, after, isSame) => {
  const { lab, assay, dump } = labOf(before);
  await assay("record");
  const recorded = dump();
  write(lab, "cases.tsv", `${after}\tone\n`);
  expect((await assay("exam")).code).toBe(isSame ? 0 : 2);
  expect((await assay("record", `${ECHO} regressed`)).code).toBe(isSame ? 1 : 0);
  expect(dump() === recorded).toBe(isSame);
});

test("a case in a suite file gets the lab's hash for the same arguments", async () => {
  const { lab, assay } = labOf("");
  write(lab, "cases.tsv", `--n 1\tone\t${hash("sha256", "<--n><1><--dump>")}\n`);
  write(lab, "lab.yaml", "assay: 1\noutput: dump\n");
  const suite = write(lab, "suite.tsv", `--n "1"\tother\n`);
  expect((await assay("exam", ECHO, "--suite", suite)).code).toBe(0);
});

test("an open quote is refused with its line", async () => {
  const { code, stderr } = await labOf("--name O'Hara").assay("record");
  expect([code, stderr]).toEqual([
    2,
    expect.stringContaining("cases.tsv:1: missing closing quote"),
  ]);
});

test("a case that an earlier version recorded through the shell keeps using the shell until it is quoted", async () => {
  const { lab, assay, dump } = labOf("--days 3");
  await assay("record");
  for (const file of ["cases.tsv", "golden/manifest.json"]) {
    const text = readFileSync(join(lab, file), "utf8");
    write(lab, file, text.replace("--days 3", "--days $((1+2))"));
  }
  const warning = expect.stringContaining(
    'an earlier version recorded one, so its flags still go through a shell, where "$" is special. Single-quote or replace that word',
  );
  for (const [command, ...more] of [["exam"], ["exam", "--suite", "cases.tsv"], ["record"]]) {
    expect(await assay(command, ECHO, ...more)).toMatchObject({ code: 0, stderr: warning });
  }
  expect(dump()).toBe("<--days><3><--dump>");

  write(lab, "cases.tsv", "--days '$((1+2))'\tone\n");
  expect(await assay("record")).toMatchObject({ code: 0, stderr: "" });
  expect(dump()).toBe("<--days><$((1+2))><--dump>");
});
