import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { examine } from "./all_formats.ts";
import { type Files, writeFolder, writeLab } from "./input_lab.ts";

/** Tests labs whose programs write a folder to `{dump}`. */

/** A script's body that copies these files to the folder in its first argument. */
function writerOf(files: Files): string {
  return `cp -R '${writeFolder(files)}' "$1"`;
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
  [`ignore: ['[name="run.log"].content.0..1']`, { "run.log": "STarted\n" }],
  [`ignore: ['[name="run.log"].content.line ends']`, { "run.log": "started\r\n" }],
  [`ignore: ['[name="run.log"].content']`, { "run.log": "\0" }],
  ['ignore: ["*.pyc"]', { "a.pyc": "", ".venv/lib/b.pyc": "" }],
  ['ignore: ["sub/*.csv", "tmp*/"]', { "sub/units.csv": "", "tmp1/a/b": "" }],
  ['only: ["*.csv"]', { "run.log": "", extra: "x" }],
  ["ignore: [pid]", { ...result(1203, 7), "pid/lock": "" }],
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
  ["ignore: [pid]", { empty: "" }, "byte 0: empty is there, but not expected", '[name="empty"]'],
  ["", { ".DS_Store": "x" }, ".DS_Store is there, but not expected", '[name=".DS_Store"]'],
  [
    "ignore: [units.csv]",
    { "sub/units.csv": "" },
    "units.csv",
    '[name="sub/units.csv"].content.line[1]',
  ],
  ['ignore: ["sub/*.log"]', { "sub/a/b.log": "" }, "not expected", '[name="sub/a/b.log"]'],
  [
    `ignore: ['[name="*.log"]']`,
    { "run.log": "x\n" },
    "run.log",
    '[name="run.log"].content.line[1]',
  ],
  [`ignore: ['[name="new"].content']`, { new: "x" }, "not expected", '[name="new"]'],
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
  ["ignore: ['line[2]']", `write '[name="FILE"].content.line[2]'`],
  ["only: ['line[2].hp']", `write '[name="FILE"].content.line[2].hp'`],
  ["ignore: [0xe..0xf]", `write '[name="FILE"].content.0xe..0xf'`],
  ["ignore: [sub]", `write sub/ for the folder, or '[name="FILE"].content.sub' for a field`],
  ["only: [sub]", "write sub/ for the folder"],
  [`ignore: ['[name="run.log"].content.3..1']`, "ends before it begins"],
  ['only: [run.log, "*.jsno"]', '"only" lists "*.jsno"'],
])("a folder lab refuses %s", async (options, advice) => {
  const { lab, program } = await record("", writerOf(FILES));
  write(lab, "lab.yaml", `assay: 1\n${options}\n`);
  for (const args of [
    ["exam", "--program", program],
    ["verify", writeFolder(FILES)],
  ]) {
    const { code, stderr } = await runCli([...args, "--lab", lab]);
    expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
    expect(stderr).toContain("lab.yaml: ");
  }
});

test("without recordings, a bare word may be a folder, but a line still needs its file", async () => {
  const examineWith = (options: string) => {
    const lab = writeLab(options, { "cases.tsv": "{dump}\tone\n" });
    const [reference, program] = [FILES, { ...FILES, "sub/units.csv": "" }].map((files) =>
      script(temporaryFolder(), "p.sh", writerOf(files)),
    );
    return runCli(["exam", "--lab", lab, "--reference", reference, "--program", program]);
  };
  expect((await examineWith("ignore: [sub]")).code).toBe(0);
  expect((await examineWith("ignore: ['line[1]']")).stderr).toContain("needs a file");
});

test.each<[string, Files, Files, number]>([
  ["only: [sum.json, rejects]", { rejects: "7" }, { log: "b" }, 0],
  ["only: [sum.json, rejects]", { rejects: "7" }, { rejects: "7" }, 1],
  ["only: [sum.json, bad/]", { "bad/1": "7" }, { log: "b" }, 0],
  ["ignore: [n]", { n: "7" }, { "sum.json": '{"n":2,"meta":{"at":1}}' }, 1],
  ["ignore: [n]", {}, { "sum.json": '{"n":2,"meta":{"at":1}}' }, 0],
  ["only: [meta.at]", {}, { "sum.json": '{"n":2,"meta":{"at":1}}' }, 0],
  ["only: [meta.at]", {}, { "sum.json": '{"n":1,"meta":{"at":2}}' }, 1],
])("with %s and %j in another case, %j exits with %i", async (options, other, changed, code) => {
  const files = { "sum.json": '{"n":1,"meta":{"at":1}}', log: "a" };
  const folders = [writeFolder(files), writeFolder({ ...files, ...other })];
  const lab = writeLab(options, {
    "cases.tsv": `${folders[0]} {dump}\tone\n${folders[1]} {dump}\ttwo\n`,
  });
  expect((await runCli(["record", "--lab", lab, "--program", "cp -R"])).code).toBe(0);
  const actual = writeFolder({ ...files, ...changed });
  expect((await runCli(["verify", "--lab", lab, "--scenario", "one", actual])).code).toBe(code);
});

test("a report names the next ten wrong files, but no ignored one", async () => {
  const files = (text: string) =>
    Object.fromEntries([..."abcdefghijklmn"].map((name) => [name, text]));
  const { text } = await examineFiles("ignore: [b]", files("1"), { ...files("2"), c: "1" });
  expect(text).toContain("also wrong: d, e, f, g, h, i, j, k, l, m and more");
});

test("neither a lab nor assay diff doubts a name that another file has", async () => {
  const files = { "a.json": '{"at":1}', "b.json": '{"n":1}', "c.log": "at 10:00:00\nx\n" };
  for (const changed of [{ "b.json": '{"n":2}' }, { "c.log": "at 10:00:00\ny\n" }]) {
    const actual = { ...files, ...changed };
    const { text } = await examineFiles("ignore: [at, timestamps]", files, actual);
    const diff = await runCli([
      "diff",
      writeFolder(files),
      writeFolder(actual),
      "--ignore",
      "at,timestamps",
    ]);
    for (const report of [text, diff.stdout]) {
      expect(report).toContain(`[name="${Object.keys(changed)}"].content.`);
      expect(report).not.toMatch(/neither|not applied/);
    }
  }
});

test.each([
  [['[name="a.json"].content.at', "n"], 0, "2 files agree"],
  [['[name="a.json"].content.at', "n", "m"], 0, "2 files agree"],
  [["n", "m", "typo"], 2, "isn't in any of the files"],
  [["a.json", "*.jsno"], 1, "pid is 2"],
  [["n", "*.jsno"], 2, "matches no file"],
  [["*.jsno"], 2, "matches no file"],
])("assay diff --only %j exits with %i", async (names, code, text) => {
  const [a, b] = [1, 2].map((pid) =>
    writeFolder({
      "a.json": `{"at":1,"n":1,"pid":${pid}}`,
      "b.json": `{"n":1,"m":1,"pid":${pid}}`,
    }),
  );
  const ended = await runCli(["diff", a, b, ...names.flatMap((name) => ["--only", name])]);
  expect([ended.code, ended.stdout + ended.stderr]).toEqual([code, expect.stringContaining(text)]);
});

test.each(["new.log", "new[1"])(
  "assay diff may ignore a stray %j beside raw bytes",
  async (name) => {
    const [a, b] = [{ bin: "\0a" }, { bin: "\0b", [name]: "" }].map((files) =>
      writeFolder({ "1": "x", ...files }),
    );
    expect((await runCli(["diff", a, b, "--ignore", name])).code).toBe(1);
    expect((await runCli(["diff", a, b, "--ignore", name, "--ignore", "1..1"])).code).toBe(0);
  },
);

const LAYOUT = `meta: {id: save}
seq: [{id: time, type: u1, -assay-ignore: the clock}, {id: hp, type: u1}]
`;
const SAVED = { "a.txt": "ab", "r.json": '{"pid":1}', save: Uint8Array.of(1, 5), z: "end" };

test.each<[string, Files, string | null]>([
  ["", { save: Uint8Array.of(2, 5) }, null],
  ["", { save: Uint8Array.of(2, 6) }, '[name="save"].content.hp'],
  ["", { "a.txt": "xb" }, '[name="a.txt"].content.line[1]'],
  ["", { "a.txt": "\0b" }, "a.txt"],
  [
    "ignore: [hp, ..pid, a.txt]",
    { "a.txt": "", "r.json": '{"pid":2}', save: Uint8Array.of(2, 6) },
    null,
  ],
  ["only: [hp, pid]", { save: Uint8Array.of(2, 6) }, '[name="save"].content.hp'],
])("a layout with %j applies only to the binary file, given %j", async (options, changed, path) => {
  const lab = writeLab(options, { "cases.tsv": "{dump}\tone\n", "layout.ksy": LAYOUT });
  const program = script(temporaryFolder(), "p.sh", writerOf(SAVED));
  expect((await runCli(["record", "--lab", lab, "--program", program])).code).toBe(0);
  const actual = writeFolder({ ...SAVED, ...changed });
  for (const args of [["verify"], ["diff", writeFolder(SAVED)]]) {
    const { code, stdout } = await runCli([...args, actual, "--lab", lab]);
    expect([code, stdout]).toEqual([path ? 1 : 0, expect.stringContaining(path ?? "MATCH")]);
  }
});

test("an annotated folder has the fields of its binary files, and its text", async () => {
  const lab = writeLab("", { "cases.tsv": "{dump}\tone\n", "layout.ksy": LAYOUT });
  const program = script(temporaryFolder(), "p.sh", writerOf(SAVED));
  await runCli(["record", "--lab", lab, "--program", program]);
  const { stdout } = await runCli(["expected", "--lab", lab, "--format=annotated"]);
  expect(stdout).toMatch(/^== a\.txt\nab\n.*== save\n.*hp = 5.*== z\nend\n$/s);
});

test("verify refuses a lab that compares no file", async () => {
  const { lab } = await record("", writerOf(FILES));
  write(lab, "lab.yaml", "assay: 1\nonly: ['*.xml']\n");
  const { code, stderr } = await runCli(["verify", "--lab", lab, writeFolder({ other: "x" })]);
  expect([code, stderr]).toEqual([2, expect.stringContaining("any program would pass")]);
});

test("a recording names the file that its layout doesn't fit", async () => {
  const lab = writeLab("", { "cases.tsv": "{dump}\tone\n", "layout.ksy": LAYOUT });
  const program = script(temporaryFolder(), "p.sh", writerOf({ ...SAVED, short: "\0" }));
  const { stdout, stderr } = await runCli(["record", "--lab", lab, "--program", program]);
  expect(stdout + stderr).toContain("layout.ksy doesn't fit short: ");
});

const LINK = 'mkdir "$1"; echo a > "$1/a"; ln -s lib.1.5 "$1/lib"';

test.each([
  [LINK, LINK, "1 passed"],
  [
    LINK,
    LINK.replace("1.5", "1.6"),
    "lib is a dangling link to lib.1.6, expected a dangling link to lib.1.5",
  ],
  [
    LINK,
    LINK.replace("ln -s lib.1.5", "printf lib.1.5 >"),
    "lib is a file, expected a dangling link to lib.1.5",
  ],
  [LINK, 'mkdir "$1"; echo a > "$1/a"', "lib is missing"],
  [LINK, 'mkdir "$1"', "a is missing"],
  [LINK, `printf '== a, 2 bytes\\r\\na\\r\\n' > "$1"`, "the dump is a file, expected a folder"],
  ['echo a > "$1"', LINK, "the dump is a folder, expected a file"],
  ['mkdir "$1"', 'mkdir -p "$1/empty"', "1 passed"],
  ['mkdir "$1"', LINK, "a is there, but not expected"],
  ['mkdir "$1"', ': > "$1"', "wrote an empty dump"],
  ['mkdir "$1"', "true", "didn't write its dump"],
])("recorded with `%s`, the exam of `%s` says %j", async (reference, body, text) => {
  const { lab, code } = await record("tolerance: abs=1\nignore: [line ends]", reference);
  expect(code).toBe(0);
  expect((await examine(lab, body)).text).toContain(text);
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

test("a recording names only the lines that vary and aren't ignored", async () => {
  const counter = write(temporaryFolder(), "count", "");
  const lines = `printf 'pid=%s\\nrun %s\\nrows 3\\n' $n $n`;
  const body = `mkdir "$1"; echo >> ${counter}; n=$(wc -l < ${counter}); ${lines} > "$1/run.log"`;
  const { stdout, stderr } = await record("ignore: [pid=]", body);
  expect(stdout + stderr).toMatch(/: line\[2\] in run\.log changed between two runs/);
});

test("a name under only that no file has is refused", async () => {
  const { lab, program } = await record("only: [run.log, sum, maen]", writerOf(FILES));
  const { code, stderr } = await runCli(["exam", "--lab", lab, "--program", program]);
  expect([code, stderr]).toEqual([2, expect.stringContaining('"only" lists "maen"')]);
});

test.each<[string, Files, string]>([
  ["ignore: [t]", { "configuration.txt": "b", "d.PRIVATE2": "" }, "also wrong: d.***"],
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

test.each<[string, Files, Files]>([
  ["an extra file", {}, { "abcd1234.js": "" }],
  ["a file after a binary one", { "a.bin": "\0a" }, { "a.bin": "\0b", "abcd1234.js": "" }],
  ["a line", { "a.bin": "\0", "b.log": "ok\n" }, { "a.bin": "\0", "b.log": "abcd1234\n" }],
])("a report explains a masked word in %s, and assay diff shows it", async (_, before, after) => {
  const actual = { key: "PRIVATE2\n", z: "1", ...after };
  const expected = { key: "PRIVATE1\n", z: "1", ...before };
  const { lab, text, json } = await examineFiles("ignore: [key]", expected, actual);
  expect(text + json).not.toContain("abcd1234");
  expect(text).toContain("assay diff shows the files as they are");
  const paths = [join(lab, "golden/one.bin"), writeFolder(actual)];
  for (const pair of [paths, paths.toReversed()]) {
    const { code, stdout } = await runCli(["diff", ...pair]);
    expect([code, stdout]).toEqual([1, expect.stringContaining("abcd1234")]);
  }
});

test("assay diff matches a folder with its recording, dangling links included", async () => {
  const folder = writeFolder(FILES);
  symlinkSync("nowhere", join(folder, "link"));
  const { lab } = await record("", `cp -RP '${folder}' "$1"`);
  expect((await runCli(["diff", join(lab, "golden/one.bin"), folder])).code).toBe(0);
});

test("a folder's compressed file shows its lines unless a name applies to it", async () => {
  const files = (n: number) => ({ "a.gz": gzipSync(`sum ${n} pid=${n}\n`), "run.log": "" });
  const shown = await examineFiles("ignore: [run.log]", files(1), files(2));
  expect(shown.text).toContain('line[1] is "sum 2 pid=2"');
  const hidden = await examineFiles("ignore: [pid=]", files(1), files(2));
  expect(hidden.text).toContain("line[1] is (hidden)");
});

test("a report masks a token in a link's target", async () => {
  const writer = (token: string) => `mkdir "$1"; echo ${token} >"$1/key"; ln -s ${token} "$1/link"`;
  const { lab } = await record("ignore: [key]", writer("PRIVATE1"));
  const reports = await examine(lab, writer("PRIVATE2"));
  expect(reports.text).toContain("link is a dangling link to ***");
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
});

test("an ignored file stays hidden if the output isn't a folder", async () => {
  const { lab } = await record("ignore: [key]", writerOf({ key: "PRIVATE\n", z: "1" }));
  const reports = await examine(lab, `echo other >"$1"`);
  expect(JSON.parse(reports.json).totals.failed).toBe(1);
  expect(JSON.stringify(reports)).not.toMatch(/PRIVATE|50524956415445/);
});

test.each([
  ["--days 1", " {dump}", "rm -rf dump.bin && PROGRAM dump.bin --days 1"],
  ["{dump}", "", "rm -rf dump.bin && PROGRAM dump.bin"],
])("with the flags %s, verify's rerun writes a folder", async (flags, suffix, command) => {
  const lab = writeLab("", { "cases.tsv": `${flags}\tone\n` });
  const program = script(temporaryFolder(), "reference.sh", writerOf(FILES)) + suffix;
  await runCli(["record", "--lab", lab, "--program", program]);
  const { stdout } = await runCli(["verify", "--lab", lab, writeFolder({ other: "x" })]);
  expect(stdout).toContain(`rerun     ${command}\n`);
});
