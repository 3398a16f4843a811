import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { examine } from "./all_formats.ts";
import { type Files, writeLab } from "./input_lab.ts";

/** Tests labs whose programs write a folder to `{dump}`. */

/** A script's body that copies these files to the folder in its first argument. */
function writerOf(files: Files): string {
  const folder = writeLab("", files);
  rmSync(join(folder, "lab.yaml"));
  return `cp -R '${folder}' "$1"`;
}

async function record(options: string, body: string) {
  const lab = writeLab(options, { "cases.tsv": "{dump}\tone\n" });
  const program = script(temporaryFolder(), "reference.sh", body);
  return { lab, program, ...(await runCli(["record", "--lab", lab, "--program", program])) };
}

async function examineFiles(options: string, expected: Files, actual: Files, more: string[] = []) {
  const { lab, code, stderr } = await record(options, writerOf(expected));
  expect(code, stderr).toBe(0);
  const reports = await examine(lab, writerOf(actual), more);
  return { ...reports, lab, result: JSON.parse(reports.json).cases[0] };
}

const FILES = {
  "result.json": '{"pid":98,"sum":7,"mean":1.5}\n',
  "sub/units.csv": "id,hp\n1,10\n2,20\n",
  "run.log": "started\n",
};
const result = (pid: number, sum: number, mean = 1.5) => ({
  "result.json": `${JSON.stringify({ pid, sum, mean })}\n`,
});

test.each<[string, Files]>([
  ["ignore: [pid]", result(1203, 7)],
  ["tolerance: abs=0.01", result(98, 7, 1.5001)],
  ["ignore: [run.log, new.log]", { "run.log": "other\nlines\n", "new.log": "" }],
  ["ignore: [sub/]", { "sub/units.csv": "", "sub/more": "x" }],
  [`ignore: ['[name="run.log"].content.line[1]']`, { "run.log": "begun\n" }],
  ["only: [result.json]", { "run.log": "", extra: "x" }],
  ["only: [run.log, sum]", result(1203, 7)],
  ["ignore: [line ends]", { "run.log": "started\r\n" }],
])("with %s, a folder may have %j", async (options, changed) => {
  const { result } = await examineFiles(options, FILES, { ...FILES, ...changed });
  expect(result.outcome).toBe("passed");
});

test.each<[string, Files, string, string]>([
  [
    "",
    { "sub/units.csv": "id,hp\n1,10\n2,21\n" },
    "byte 14: in sub/units.csv, line[3].hp is 21, expected 20",
    '[name="sub/units.csv"].content.line[3].hp',
  ],
  [
    "ignore: [pid]",
    { ...result(1203, 8), "run.log": "" },
    "in result.json, sum is 8, expected 7",
    '[name="result.json"].content.sum',
  ],
  [
    `ignore: ['[name="run.log"].content.pid']`,
    result(1203, 7),
    "in result.json, pid is 1203, expected 98",
    '[name="result.json"].content.pid',
  ],
  ["", { "run.log": "\0\x01" }, "in run.log, ", '[name="run.log"].content'],
  ["ignore: [pid]", { empty: "" }, "empty is there, but not expected", '[name="empty"]'],
  ["", { ".DS_Store": "x" }, ".DS_Store is there, but not expected", '[name=".DS_Store"]'],
  ["", { "a\nb": "x" }, "is there, but not expected", '[name="a\\nb"]'],
])("with %j, a folder that has %j fails", async (options, changed, finding, field) => {
  const { result, text, lab } = await examineFiles(options, FILES, { ...FILES, ...changed });
  expect(text).toContain(finding);
  expect(result.report.first_divergence.field).toBe(field);
  const manifest = readFileSync(join(lab, "golden/manifest.json"), "utf8");
  expect(manifest).toContain(result.report.expected.sha256);
});

test("files with similar names aren't paired, whatever the options allow in a text", async () => {
  const [expected, actual] = [1.001, 1.002].map((n) => ({ [`a ${n}`]: "x", [`b ${n}`]: "y" }));
  const { text } = await examineFiles("tolerance: abs=0.01", expected, actual);
  expect(text).toContain("a 1.001 is missing");
});

test.each([
  ["ignore: ['line[2]']", "passed"],
  ["ignore: [14..14]", "passed"],
  ["ignore: ['line[1]']", "failed"],
])("%s refers to the joined text", async (options, outcome) => {
  const { result } = await examineFiles(options, { a: "1\n" }, { a: "2\n" });
  expect([result.outcome, result.report?.files.file]).toEqual([outcome, undefined]);
});

test("a dump that is a file, not a folder, is compared with the joined text", async () => {
  const { lab } = await record("", writerOf({ a: "1\n" }));
  expect((await examine(lab, 'echo 1 > "$1"')).text).toContain('"== a, 2 bytes"');
});

test("an entry of a known-failing list pins the file", async () => {
  const { lab } = await record("", writerOf({ a: "1\n", b: "1\n" }));
  const list = write(temporaryFolder(), "known.txt", "");
  const examineWith = async (files: Files, ...more: string[]) =>
    JSON.parse((await examine(lab, writerOf(files), ["--known-failing", list, ...more])).json);
  await examineWith({ a: "2\n", b: "1\n" }, "--update-known-failing");
  expect(readFileSync(list, "utf8")).toBe('one [name="a"].content.line[1]\n');
  expect((await examineWith({ a: "3\n", b: "1\n" })).cases[0].outcome).toBe("known-failing");
  expect((await examineWith({ a: "1\n", b: "2\n" })).cases[0].outcome).toBe("failed");
});

test("--cross applies the options to each file", async () => {
  const { lab, program } = await record("ignore: [pid]", writerOf(FILES));
  const cross = (changed: Files) =>
    examine(lab, writerOf({ ...FILES, ...changed }), ["--cross", "--program", program]);
  expect(JSON.parse((await cross(result(1203, 7))).json).cases[0].outcome).toBe("passed");
  expect((await cross(result(1203, 8))).text).toContain("in result.json, sum is ");
});

test("a recording names the file that varies, and may ignore its field", async () => {
  const counter = write(temporaryFolder(), "count", "");
  const body = `mkdir "$1"; echo >> ${counter}; echo "{\\"pid\\":$(wc -l < ${counter}),\\"n\\":1}" > "$1/r.json"`;
  const { stdout, stderr } = await record("", body);
  expect(stdout + stderr).toMatch(/pid in r\.json changed between two runs.*ignore/s);
  expect((await record("ignore: [pid]", body)).code).toBe(0);
});

test("a name under only that no file has is refused", async () => {
  const { lab, program } = await record("only: [run.log, sum, maen]", writerOf(FILES));
  const { code, stderr } = await runCli(["exam", "--lab", lab, "--program", program]);
  expect([code, stderr]).toEqual([2, expect.stringContaining('"only" lists "maen"')]);
});

test.each<[string, Files, string]>([
  ["ignore: [t]", { "b.log": "got PRIVATE2\n" }, 'in b.log, line[1] is "got ***"'],
  ["ignore: [a.json]", { "b.log": "got PRIVATE2\n" }, 'in b.log, line[1] is "got ***"'],
  ["ignore: [t]", { "a.json": "{'t': 'PRIVATE'}" }, "{'t': ***}"],
  ["ignore: [t]", { "PRIVATE2.log": "" }, "***.log is there, but not expected"],
  ["ignore: [t]", { "configuration.txt": "b" }, "in configuration.txt, "],
])("with %s, the report on %j masks a token from any file", async (options, changed, shown) => {
  const files = (t: string) => ({
    "a.json": JSON.stringify({ t }),
    "b.log": "ok\n",
    "configuration.txt": "a",
  });
  const { lab, ...reports } = await examineFiles(options, files("PRIVATE1"), {
    ...files("PRIVATE2"),
    ...changed,
  });
  expect(reports.text).toContain(shown);
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
});

test("an ignored file stays hidden if the output isn't a folder", async () => {
  const { lab } = await record("ignore: [key]", writerOf({ key: "PRIVATE\n", z: "1" }));
  const reports = await examine(lab, `echo other >"$1"`);
  expect(JSON.parse(reports.json).totals.failed).toBe(1);
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
});
