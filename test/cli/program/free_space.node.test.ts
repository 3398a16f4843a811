import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import {
  BIN,
  BIN_COMMAND,
  readFolder,
  run,
  runCli,
  script,
  temporaryFolder,
  write,
} from "../support.ts";

/** Its arguments are the dump's path, and then the flags. */
const programWith = (body: string) => `${script(temporaryFolder(), "program.sh", body)} {dump}`;

/** Writes more than fits, and ignores the error. */
const CARELESS = programWith(`trap '' XFSZ; printf %20000s x >"$1"; exit 0`);
const ON_STDOUT = "printf x; :";

function createLab(files = { "cases.tsv": "--n 1\tone\n--n 2\ttwo\n" }): string {
  const lab = temporaryFolder();
  for (const [name, text] of Object.entries(files)) write(lab, name, text);
  return lab;
}

/** A small file size limit acts like a disk that is nearly full. */
function runOnFullDisk(args: readonly string[], TMPDIR = temporaryFolder()) {
  const line = `ulimit -f 8; exec ${BIN_COMMAND} "$@"`;
  return run("sh", ["-c", line, "sh", ...args], { env: { TMPDIR } });
}

const WITH_REFERENCE = ["--program", CARELESS, "--reference", CARELESS];

test.each([
  ["record", "--program", CARELESS],
  ["exam", ...WITH_REFERENCE],
  ["exam", "--cross", "--program", CARELESS, "--program", `env ${CARELESS}`],
  ["random", ...WITH_REFERENCE, "--", "--n", "1..99"],
  ["bisect", ...WITH_REFERENCE, "--scenario", "one"],
])("assay %s neither stores nor judges a file on a full disk (%#)", async (command, ...args) => {
  const [lab, TMPDIR] = [createLab(), temporaryFolder()];
  const before = readFolder(lab);
  const { code, stdout, stderr } = await runOnFullDisk([command, "--lab", lab, ...args], TMPDIR);
  expect({ code, stdout, stderr }).toEqual({
    code: 2,
    stdout: "",
    stderr: `assay ${command}: ${TMPDIR} is full (EFBIG), so files written there may be truncated; free some disk space, or set TMPDIR\n`,
  });
  expect(readFolder(lab)).toEqual(before);
  expect(readdirSync(TMPDIR).filter((name) => name.startsWith("assay-dump-"))).toEqual([]);
});

test("an error exit on a full disk doesn't count as a rejection", async () => {
  const lab = createLab({ "lab.yaml": "assay: 1\ninput: a.in\nrejected: a.in\n", "a.in": "a" });
  const args = ["exam", "--lab", lab, "--program", programWith("exit 1")];
  expect((await runCli(args)).stdout).toContain("1 passed");
  expect(await runOnFullDisk(args)).toMatchObject({ code: 2, stdout: "" });
});

test("an input that can't be copied to a full disk gets the same advice", async () => {
  // A path that needs quoting is passed as a copy.
  const lab = createLab({ "lab.yaml": "assay: 1\ninput: '*.in'\n", "a b.in": "a".repeat(20_000) });
  expect(
    await runOnFullDisk(["record", "--lab", lab, "--program", "sh -c 'cat {input}'"]),
  ).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^[^\n]* set TMPDIR\n$/),
  });
});

test("a program that prints its dump needs no free space", async () => {
  const lab = createLab({ "cases.tsv": "--n 1\tone\n", "lab.yaml": "assay: 1\noutput: stdout\n" });
  expect((await runOnFullDisk(["record", "--lab", lab, "--program", ON_STDOUT])).code).toBe(0);
});

test.each([
  ["an empty file", ': >"$1"', ""],
  ["a short file", 'printf x >"$1"', "x"],
  ["a folder", 'mkdir "$1"; printf x >"$1/a"', "== a, 1 bytes\nx\n"],
])("%s is recorded if there is space", async (_, body, dump) => {
  const lab = createLab({ "lab.yaml": "assay: 1\ninput: a.in\n", "a.in": "a" });
  expect((await runCli(["record", "--lab", lab, "--program", programWith(body)])).code).toBe(0);
  const dumps = Object.entries(readFolder(lab)).filter(([path]) => path.endsWith(".bin"));
  expect(dumps.map(([, content]) => content)).toEqual([dump]);
});

test("a program that removes the temporary folder is blamed for its missing dump", async () => {
  const program = programWith('rmdir "$(dirname "$1")"');
  const result = await runCli(["record", "--lab", createLab(), "--program", program]);
  expect(result).toMatchObject({
    code: 2,
    stdout: expect.stringContaining("didn't write its dump"),
  });
});

test.each([
  ["writes {dump}", programWith('printf x >"$1"')],
  ["prints its dump", ON_STDOUT],
])("an unusable TMPDIR gets one line, for a program that %s", async (_, program) => {
  // Not even root can write below a file.
  const TMPDIR = "/dev/null/tmp";
  const args = [BIN, "record", "--lab", createLab(), "--program", program];
  expect(await run(process.execPath, args, { env: { TMPDIR } })).toMatchObject({
    code: 2,
    stdout: "",
    stderr: `assay record: can't write to ${TMPDIR} (ENOTDIR); set TMPDIR to a writable folder\n`,
  });
});
