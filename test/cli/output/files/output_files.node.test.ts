import { cpSync, existsSync, linkSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { splitWords } from "../../../../src/base/text/split_words.ts";
import { writeLab } from "../../lab_folder/input_lab.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  HASH_OF_A,
  readFolder,
  run,
  runCli,
  temporaryFolder,
  write,
} from "../../support.ts";

const FILES = {
  "port.sh": 'touch ran; echo "$2"',
  "ref.sh": 'echo "$2"',
  "my port": "touch ran",
  "bin/installed": "touch ran",
  "known.txt": "# nothing fails",
  "suite.tsv": "--n 1\tfirst\n",
  "map.txt": "a map",
  "notes.txt": "my notes",
  "a.bin": "1\n",
  "b.bin": "2\n",
  "left/x.bin": "1",
  "right/x.bin": "2",
  "main.ksy": "meta: {id: main, imports: [part]}\nseq: [{id: a, type: part}]\n",
  "part.ksy": "meta: {id: part}\nseq: [{id: b, size-eos: true}]\n",
  "main.proto": 'syntax = "proto3"; import "part.proto"; message M { P p = 1; }',
  "part.proto": 'syntax = "proto3"; message P { int32 n = 1; }',
  "lab/cases.tsv": "--n 1 --map map.txt\tfirst\n",
  "lab/lab.yaml": "assay: 1\noutput: stdout\n",
  "lab/layout.ksy": "meta: {id: lab, imports: [../part]}\nseq: [{id: a, type: part}]\n",
  "lab/random.txt": "--n 1..2",
  "inputs/lab.yaml": 'assay: 1\ninput: "*.in"\nexpected: "*.out"\nlist: list.txt\n',
  "inputs/list.txt": "a.in\n",
  "inputs/a.in": "a",
  "inputs/a.out": "a",
  "inputs/unlisted.in": "b",
  "inputs/unlisted.out": "b",
};

const assay = (cwd: string, command: string) =>
  runCli(splitWords(command), { cwd, env: { PATH: `${process.env.PATH}:${cwd}/bin` } });

const template = temporaryFolder();
for (const [path, content] of Object.entries(FILES)) {
  mkdirSync(dirname(join(template, path)), { recursive: true });
  write(template, path, content);
}
const EXAM = "exam --lab lab --program 'sh ref.sh'";
await assay(template, "record --lab lab --program 'sh ref.sh'");
await assay(template, `${EXAM} --format junit --output old.xml`);

function newProject(): string {
  const folder = temporaryFolder();
  cpSync(template, folder, { recursive: true });
  linkSync(join(folder, "a.bin"), join(folder, "hard.bin"));
  symlinkSync("a.bin", join(folder, "soft.bin"));
  return folder;
}

const PORT = "--program 'sh port.sh'";
const REFERENCE = "--reference 'sh ref.sh'";
const ZAB = "--lab zab --scenario A";
const LAB_FILES = [
  ...Object.keys(readFolder(template)).filter((path) => /^lab\/.*\./.test(path)),
  "part.ksy",
  "map.txt",
];

test.each<[command: string, inputs: string[]]>([
  [
    `exam --lab zab ${PORT} --suite suite.tsv --known-failing=known.txt`,
    ["port.sh", "suite.tsv", "known.txt"],
  ],
  [
    `exam --lab lab ${PORT} ${REFERENCE}`,
    ["port.sh", "ref.sh", "lab/golden/first.bin", ...LAB_FILES],
  ],
  [`exam --lab lab ${PORT} ${REFERENCE} -- --load=a.bin`, ["a.bin"]],
  [`exam --lab inputs ${PORT}`, Object.keys(FILES).filter((path) => path.startsWith("inputs/"))],
  [`exam --lab inputs ${PORT} --proto main.proto --message M`, ["main.proto", "part.proto"]],
  [`exam ${ZAB} --cross ${PORT} --program './my port --fast'`, ["port.sh", "my port"]],
  [
    `exam ${ZAB} --program 'installed --load=old.xml <a.bin'`,
    ["bin/installed", "old.xml", "a.bin"],
  ],
  [`exam ${ZAB} --program 'sh my\\ port'`, ["my port"]],
  [`random --lab zab ${PORT}`, ["port.sh"]],
  [
    `random --lab lab ${PORT} ${REFERENCE} -- '[--load a.bin|b.bin]'`,
    ["port.sh", "ref.sh", "b.bin", ...LAB_FILES],
  ],
  [`record --lab lab ${PORT}`, ["port.sh", ...LAB_FILES]],
  [`verify ${ZAB} a.bin`, ["a.bin", "new/../a.bin", "hard.bin", "soft.bin"]],
  [`verify --lab lab ${REFERENCE} a.bin`, ["a.bin", "ref.sh", ...LAB_FILES]],
  [`expected --lab lab --suite suite.tsv ${REFERENCE}`, ["suite.tsv", "ref.sh", ...LAB_FILES]],
  [`bisect ${ZAB} ${PORT}`, ["port.sh"]],
  [`bisect --lab lab ${PORT} ${REFERENCE}`, ["port.sh", "ref.sh", ...LAB_FILES]],
  [`contract ${ZAB} ${PORT}`, ["port.sh"]],
  [`explain ${ZAB} ${PORT}`, ["port.sh"]],
  [`events ${ZAB} ${PORT}`, ["port.sh"]],
  ["diff a.bin b.bin --layout main.ksy", ["a.bin", "b.bin", "main.ksy", "part.ksy"]],
  ["diff a.bin b.bin --proto main.proto --message M", ["main.proto", "part.proto"]],
  ["diff a.bin b.bin old.xml --lab lab", ["old.xml", ...LAB_FILES]],
  ["diff left right", ["left/x.bin", "right/x.bin"]],
  ["annotate a.bin --layout main.ksy", ["a.bin", "main.ksy", "part.ksy"]],
  ["annotate a.bin --proto main.proto --message M", ["main.proto", "part.proto"]],
  ["annotate a.bin --lab lab", LAB_FILES],
  ["layout a.bin State", ["a.bin"]],
])("assay %s overwrites none of its inputs, and runs nothing", async (command, inputs) => {
  const cwd = newProject();
  const before = readFolder(cwd);
  for (const input of inputs) {
    expect(await assay(cwd, command.replace(" ", ` --output '${input}' `))).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(`--output ${input} would overwrite an input`),
    });
  }
  expect(readFolder(cwd)).toEqual(before);
});

test.each([
  "exam --lab zab",
  "exam --lab zab --program sh port.sh",
  `${EXAM} --jobs 0`,
  `${EXAM} --known-failing missing.txt`,
  `${EXAM} --cross`,
  `${EXAM} --output ref.sh`,
  `random --lab zab ${PORT} --cross`,
  `random --lab lab ${PORT} --cross`,
  `random --lab lab ${PORT}`,
])("the rejected command assay %s clears only an old report", async (command) => {
  const cwd = newProject();
  const before = readFolder(cwd);
  const outputs = ["notes.txt", "new/report", "old.xml"].map(
    (file) => `--format tap --output ${file}`,
  );
  expect(await assay(cwd, `${command} ${outputs.join(" ")}`)).toMatchObject({ code: 2 });
  expect(readFolder(cwd)).toEqual({ ...before, "old.xml": "" });
});

test.each([
  "exam --program cat old.xml",
  "exam --programme 'cat old.xml'",
  `verify ${ZAB} old.xml a.bin`,
])("the rejected command assay %s keeps an old report, which may be an input", async (command) => {
  const cwd = newProject();
  const before = readFolder(cwd);
  expect(await assay(cwd, `${command} --output old.xml`)).toMatchObject({ code: 2 });
  expect(readFolder(cwd)).toEqual(before);
});

const FORMATS = ["text", "json", "markdown", "junit", "sarif", "github", "tap", "html"];

test.each([
  `verify ${ZAB} --sha256 ${HASH_OF_A}`,
  `verify ${ZAB} a.bin`,
  `verify ${ZAB} empty`,
  "verify --lab lab a.bin",
  "diff a.bin a.bin",
  "diff a.bin longer",
  "diff a.bin b.bin --layout main.ksy",
  "diff a.bin a.bin a.bin",
  "diff a.bin a.bin b.bin",
  "diff a.bin b.bin longer",
  "diff left left",
  "diff left right",
])("after assay %s, a run that fails early clears the report in every format", async (command) => {
  const cwd = newProject();
  write(cwd, "empty", "");
  write(cwd, "longer", "1\n2\n");
  // Each folder has the name of an option's value, which mustn't make it a compared folder.
  const outputs = FORMATS.map((format) => `--format ${format} --output ${format}/report`).join(" ");
  const keptFormats = () =>
    FORMATS.filter((format) => readFileSync(join(cwd, format, "report")).length > 0);
  for (const mistake of ["missing.bin", "--unknown", "--lab ./missing"]) {
    await assay(cwd, `${command} ${outputs}`);
    expect(keptFormats()).toEqual(FORMATS);
    expect(await assay(cwd, `${command} ${mistake} ${outputs}`)).toMatchObject({ code: 2 });
    expect(keptFormats()).toEqual([]);
  }
});

test.each([
  ["diff old missing", "old"],
  ["diff --details old a.bin --unknown", "old"],
  ["diff -- old missing", "old"],
  ["diff left missing", "left/deep/old"],
  ["diff missing right", "left/deep/old"],
  ["diff a.bin missing --layout old", "old"],
  ["diff a.bin missing --layout main.ksy", "part.ksy"],
  ["diff a.bin", "b.bin"],
  ["diff a.bin missing", "notes.txt"],
  [`verify ${ZAB}`, "a.bin"],
  [`verify ${ZAB} old --unknown`, "old"],
  ["verify --lab lab left --unknown", "left/deep/old"],
  [`verify --sha256 ${HASH_OF_A}`, "notes.txt"],
])("assay %s fails without clearing %s", async (command, output) => {
  const cwd = newProject();
  for (const copy of ["old", "left/deep/old"]) cpSync(join(cwd, "old.xml"), join(cwd, copy));
  symlinkSync("../left/deep/old", join(cwd, "right/link"));
  const before = readFolder(cwd);
  const ended = await assay(cwd, command.replace(" ", ` --output ${output} `));
  expect([ended.code, readFolder(cwd)]).toEqual([2, before]);
});

test.each([
  "exam --lab lab",
  "exam --lab lab --cross --program false",
  "random --lab zab --count 1",
  "random --lab zab --count 1 --cross --program false",
  `random --lab lab ${REFERENCE}`,
  "random --lab lab --cross --program false",
])("assay %s clears any output file before the first run", async (command) => {
  const cwd = newProject();
  write(cwd, "port.sh", "cat notes.txt >>seen; exit 2");
  await assay(cwd, `${command} ${PORT} --output notes.txt`);
  expect(readFileSync(join(cwd, "seen"), "utf8")).toBe("");
});

test.each([
  `${EXAM} --format junit --output junit`,
  `${EXAM} --suite published --output published`,
  `${EXAM} --output sh`,
  `${EXAM} --output lab/report.txt`,
  `${EXAM} --output lab/golden/report.txt`,
  "exam --lab lab --program 'sh ref.sh 2>/dev/null' --output /dev/null",
  `exam ${ZAB} --program 'printf ${HASH_OF_A}; :' --without dump,digests --suite auto --output auto`,
  "exam --lab zab --suite basic --list --output basic",
  `expected ${ZAB} --output zab`,
  "annotate a.bin --lab lab --output lab/layout.txt",
  "bugs counter-from-zero --output counter-from-zero",
])("assay %s can be repeated", async (command) => {
  const cwd = newProject();
  expect(await assay(cwd, command)).toMatchObject({ code: 0 });
  expect(await assay(cwd, command)).toMatchObject({ code: 0 });
});

test.each([
  ["", "json/report.json", 2],
  ["", "json/new/report.conf", 2],
  ["", "link/report.json", 2],
  ["", "report.json", 0],
  ["", "json/report.xml", 0],
  ["", "json/.reports/report.json", 0],
  ["skip: report.json", "json/report.json", 0],
  ["list: v1", "json/report.json", 0],
])(
  "with %j in lab.yaml, --output %s exits with %i, and later exams pass",
  async (more, output, code) => {
    const config = `input: "**/*.conf"\nexpected: "**/*.json"\n${more}`;
    const cwd = dirname(writeLab(config, { "a.conf": "a", "a.json": "a", v1: "a.conf" }, "json"));
    symlinkSync("json", join(cwd, "link"));
    const exam = "exam --lab json --program 'touch ran; cat'";
    const warning = more.startsWith("skip") ? expect.stringContaining("matches no case") : "";
    const stderr = code === 0 ? warning : expect.stringContaining("matches a pattern");
    expect(await assay(cwd, `${exam} --output ${output}`)).toMatchObject({ code, stderr });
    expect(existsSync(join(cwd, "ran"))).toBe(code === 0);
    expect(await assay(cwd, `${exam} --output ${output}`)).toMatchObject({ code });
    expect(await assay(cwd, exam)).toMatchObject({ code: 0 });
  },
);

test("a dump on standard input is an input too", async () => {
  const cwd = newProject();
  const command = `${BIN_COMMAND} verify ${ZAB} - --output a.bin <a.bin`;
  const { code } = await run("sh", ["-c", command], { cwd, env: COMPILE_CACHE_ENV });
  expect([code, readFileSync(join(cwd, "a.bin"), "utf8")]).toEqual([2, FILES["a.bin"]]);
});

test.each([">", ">>"])(
  "reports to streams continue a log that was opened with %s",
  async (operator) => {
    const cwd = newProject();
    symlinkSync("/dev/stdout", join(cwd, "link"));
    const streams = ["/dev/stdout", "/dev/stderr", "/dev/fd/3", "link"];
    const outputs = streams.map((stream) => `--format tap --output ${stream}`).join(" ");
    const job = `{ echo before; ${BIN_COMMAND} ${EXAM} ${outputs}; echo after; } ${operator}log 2>&1 3>&1`;
    await run("sh", ["-c", job], { cwd, env: COMPILE_CACHE_ENV });
    const { stdout: report } = await assay(cwd, `${EXAM} --format tap`);
    expect(readFileSync(join(cwd, "log"), "utf8")).toBe(`before\n${report.repeat(4)}after\n`);
  },
);
