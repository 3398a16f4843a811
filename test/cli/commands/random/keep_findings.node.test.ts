import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { InterruptedError } from "../../../../src/base/run_context.ts";
import { withFolderLock } from "../../../../src/cli/lab_folder/folder_lock.ts";
import { Interruption } from "../../../../src/cli/system/interruption.ts";
import { eventually, readFolder, runCli, script, temporaryFolder, write } from "../../support.ts";

const CORRECT = 'echo "$2"';
const programWith = (body: string) => script(temporaryFolder(), "program.sh", body);
const TABLE = "--n 9\tnine\n";

async function recordLab(table: string | Uint8Array = TABLE): Promise<string> {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", table);
  write(lab, "lab.yaml", "assay: 1\noutput: stdout\n");
  await runCli(["record", "--lab", lab, "--program", programWith(CORRECT)]);
  return lab;
}

/** Runs `assay random --keep`. The reference runs `whileRecording` only while the lab is locked. */
function keep(lab: string, whileRecording = ":", flag = "--n") {
  const reference = programWith(
    `[ ! -e ${lab}/.assay-record ] || { ${whileRecording}; }; ${CORRECT}`,
  );
  const programs = ["--reference", reference, "--program", programWith("echo x")];
  return runCli(["random", "--lab", lab, ...programs, "--keep", "--", flag, "1..2"]);
}

const unkept = (reason: string) => ({
  code: 1,
  stdout: expect.stringMatching(/^FAILED(?!.*\n {2}kept )/s),
  stderr: expect.stringMatching(
    `--keep added no cases: .*${reason}.*\nAdd this to .*cases.tsv, and run assay record:\n.* 1\trandom-1\n$`,
  ),
});

const utf8 = (text: string) => Buffer.from(text);
const utf16 = (text: string) => Buffer.from(text, "utf16le");
const latin1 = (text: string) => Buffer.from(text, "latin1");

test.each([
  ["UTF-16LE", utf16, "\ufeff--n 9\tnine\r\n", "--n 1\trandom-1\r\n"],
  ["UTF-16BE", (text: string) => utf16(text).swap16(), TABLE, "--n 1\trandom-1\n"],
  ["Windows-1252", latin1, `# café\n${TABLE}`, "--n 1\trandom-1\n"],
  ["CR line endings", utf8, "--n 9\tnine\r", "--n 1\trandom-1\r"],
  ["unterminated CSV", utf8, "\ufeffname,flags\r\nnine,--n 9", '\r\nrandom-1,"--n 1"\r\n'],
  ["only a comment", utf8, "# cases\n", "--n 1\trandom-1\n"],
])("--keep extends a table with %s", async (_, encode, table, added) => {
  const lab = await recordLab(encode(table));
  const onlyProgress = expect.stringMatching(/^# assay random: first failure: .*\n$/);
  expect(await keep(lab)).toMatchObject({ code: 1, stderr: onlyProgress });
  expect(readFileSync(join(lab, "cases.tsv"))).toEqual(encode(table + added));
  expect(await runCli(["exam", "--lab", lab, "--program", programWith(CORRECT)])).toMatchObject({
    code: 0,
  });
});

/** Compares two programs on `--n 8` and `--n 9`. The lab already has the latter. */
function compare(lab: string, reference: string, program: string, ...more: string[]) {
  const programs = ["--reference", programWith(reference), "--program", programWith(program)];
  return runCli(["random", "--lab", lab, ...programs, ...more, "--", "--n", "8..9"]);
}

const failingOn = (n: number, failure: string) => `[ "$2" != ${n} ] || ${failure}; ${CORRECT}`;

test.each([
  ["crashes", "kill -SEGV $$"],
  ["prints nothing", "exit 0"],
])("--keep is advised and adds a case in which only the program %s", async (_, failure) => {
  const lab = await recordLab();
  const program = failingOn(8, failure);
  expect((await compare(lab, CORRECT, program)).stdout).toContain("Rerun with --keep");
  expect((await compare(lab, CORRECT, program, "--keep")).stdout).toContain("as case random-1");
  const exam = (body: string) => runCli(["exam", "--lab", lab, "--program", programWith(body)]);
  expect([(await exam(CORRECT)).code, (await exam(program)).code]).toEqual([0, 2]);
});

test.each([
  [failingOn(8, "exit 3"), CORRECT, /--keep skipped --n 8: the reference has no dump for it\n/],
  [CORRECT, "echo $$", /--keep added no cases: the output varies between runs\n/],
  [CORRECT, failingOn(9, "echo x"), /kept +as case nine\n/],
])("--keep isn't advised if it would add nothing, and says why: %#", async (...row) => {
  const [reference, program, reason] = row;
  const lab = await recordLab();
  const before = readFolder(lab);
  expect((await compare(lab, reference, program)).stdout).not.toContain("--keep");
  const { code, stdout, stderr } = await compare(lab, reference, program, "--keep");
  expect([code, stdout + stderr]).toEqual([1, expect.stringMatching(reason)]);
  expect(readFolder(lab)).toEqual(before);
});

test("--keep follows a symlink, keeps permissions, and adds a case only once", async () => {
  const lab = await recordLab();
  const shared = join(temporaryFolder(), "shared.tsv");
  renameSync(join(lab, "cases.tsv"), shared);
  symlinkSync(shared, join(lab, "cases.tsv"));
  chmodSync(shared, 0o660);
  await keep(lab);
  await keep(lab);
  expect(readFileSync(shared, "utf8")).toBe(`${TABLE}--n 1\trandom-1\n`);
  expect(statSync(shared).mode & 0o777).toBe(0o660);
});

test.each([
  { reason: "the reference can't be recorded", whileRecording: "exit 3" },
  { reason: "can't write", obstacle: "cases.tsv.unfinished" },
  { reason: "can't write", obstacle: "golden/random-1.bin.unfinished" },
  { reason: "cases.tsv:2", table: `${TABLE}--n 8\tnine\n` },
  { reason: "cases.tsv:3", table: latin1(`# café\n${TABLE}`), flag: "--λ" },
])("a failed --keep reports, and leaves the lab unchanged: $reason", async (row) => {
  const lab = await recordLab(row.table);
  if (row.obstacle) mkdirSync(join(lab, row.obstacle));
  const before = readFolder(lab);
  expect(await keep(lab, row.whileRecording, row.flag)).toEqual(unkept(row.reason));
  expect(readFolder(lab)).toEqual(before);
});

test("an interrupted --keep reports, and leaves the lab unchanged", async () => {
  const lab = await recordLab();
  const before = readFolder(lab);
  const marker = join(temporaryFolder(), "recording");
  const result = keep(lab, `touch ${marker}; exec sleep 60`);
  await eventually(() => expect(existsSync(marker)).toBe(true));
  process.emit("SIGINT", "SIGINT");
  expect(await result).toEqual(unkept("interrupted"));
  expect(readFolder(lab)).toEqual(before);
});

test("--keep doesn't undo an edit of the table", async () => {
  const lab = await recordLab();
  expect(await keep(lab, `echo '# edit' >>${lab}/cases.tsv`)).toEqual(unkept("was edited"));
  expect(readFileSync(join(lab, "cases.tsv"), "utf8")).toMatch(/# edit\n$/);
});

test("a signal ends the wait for another recording", async () => {
  const lab = temporaryFolder();
  const interruption = new Interruption(() => 0);
  const waiting = withFolderLock(lab, () => withFolderLock(lab, async () => {}, interruption));
  process.emit("SIGINT", "SIGINT");
  await expect(waiting.finally(() => interruption.end())).rejects.toThrow(InterruptedError);
});
