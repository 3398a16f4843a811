import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, readdirSync, rmdirSync, symlinkSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import {
  BIN,
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  expectEnded,
  ROOT,
  readFolder,
  run,
  runCli,
  script,
  temporaryFolder,
  waitForPid,
  write,
} from "../support.ts";

/** Tests that a command writes only while it holds the lock, and removes no other lock. */

function createLab(): string {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "--n 9\tnine\n");
  write(lab, "lab.yaml", "assay: 1\noutput: stdout\n");
  return lab;
}

const programWith = (body: string) => script(temporaryFolder(), "program.sh", body);
const recordArgs = (lab: string, body: string) => [
  "record",
  `--lab=${lab}`,
  `--program=${programWith(body)}`,
];

/** Starts Node. `signal` resolves to the signal that killed it, or null if it exited. */
function startNode(args: readonly string[]) {
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...COMPILE_CACHE_ENV },
    stdio: ["ignore", "ignore", "pipe"],
  });
  return { child, signal: once(child, "exit").then(([, signal]) => signal) };
}

/** Sends a signal once a program has written its pid to `pidFile`. The lab must not change. */
async function expectCleanDeath(
  lab: string,
  args: string[],
  pidFile: string,
  sent: NodeJS.Signals,
) {
  const before = readFolder(lab);
  const { child, signal } = startNode([BIN, ...args]);
  const pid = await waitForPid(pidFile);
  expect(readFolder(lab)).toHaveProperty([".assay-record"]);
  child.kill(sent);
  expect(await signal).toBe(sent);
  expect(readFolder(lab)).toEqual(before);
  await expectEnded(pid);
}

test.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
  "assay record dies of %s, and leaves no lock, recording or program",
  async (signal) => {
    const [lab, pidFile] = [createLab(), join(temporaryFolder(), "pid")];
    // `timeout` moves the program to another process group.
    const args = recordArgs(lab, `timeout 600 sh -c 'echo $$ >${pidFile}; exec sleep 600'; :`);
    await expectCleanDeath(lab, args, pidFile, signal);
  },
);

test.each(["SIGTERM", "SIGHUP"] as const)(
  "assay random --keep dies of %s, and leaves no lock, case or program",
  async (signal) => {
    const [lab, pidFile] = [createLab(), join(temporaryFolder(), "pid")];
    await runCli(recordArgs(lab, 'echo "$2"'));
    const hang = `echo $$ >${pidFile}; exec sleep 600`;
    const reference = programWith(`[ ! -e ${lab}/.assay-record ] || { ${hang}; }; echo "$2"`);
    const programs = ["--reference", reference, "--program", programWith("echo x")];
    const args = ["random", "--lab", lab, ...programs, "--keep", "--", "--n", "1..2"];
    await expectCleanDeath(lab, args, pidFile, signal);
  },
);

test("a signal that arrives after the last run, while Assay is busy, records nothing", async () => {
  const lab = createLab();
  const before = readFolder(lab);
  // Assay looks for .gitattributes just before it writes.
  const hook = `const fs = require("node:fs");
    const { lstatSync } = fs;
    fs.lstatSync = (path, ...rest) => {
      if (path.endsWith(".gitattributes")) process.kill(process.pid, "SIGINT");
      return lstatSync(path, ...rest);
    };`;
  const preload = write(temporaryFolder(), "hook.cjs", hook);
  const { signal } = startNode(["--require", preload, BIN, ...recordArgs(lab, "echo x")]);
  expect(await signal).toBe("SIGINT");
  expect(readFolder(lab)).toEqual(before);
});

test.each([
  ["just before the work ends", "await withFolderLock(lab, async () => terminate());"],
  [
    "before the lock is taken, by a command that then runs out of time",
    `const interruption = new Interruption(Date.now);
    terminate();
    while (!interruption.isOver) await new Promise(setImmediate);
    await withFolderLock(lab, async () => process.exit());`,
  ],
])("SIGTERM kills, and leaves no lock, if it is received %s", async (_, body) => {
  const lab = temporaryFolder();
  const source = `import { withFolderLock } from "${ROOT}/src/cli/lab_folder/folder_lock.ts";
    import { Interruption } from "${ROOT}/src/cli/system/interruption.ts";
    const lab = process.argv[1];
    const terminate = () => process.kill(process.pid, "SIGTERM");
    ${body}`;
  expect(await startNode(["--input-type=module", "-e", source, lab]).signal).toBe("SIGTERM");
  expect(readFolder(lab)).toEqual({});
});

test.each([
  ["a lock", JSON.stringify({ pid: 1, host: "elsewhere" })],
  ["an empty lock", ""],
  ["an unreadable lock", null],
])("a signal ends the wait for %s of another process, and leaves it", async (_, text) => {
  const lab = createLab();
  if (text === null) mkdirSync(join(lab, ".assay-record"));
  else write(lab, ".assay-record", text);
  const before = readFolder(lab);
  const { child, signal } = startNode([BIN, ...recordArgs(lab, "echo x")]);
  expect(`${await once(child.stderr, "data")}`).toContain("waiting for");
  child.kill("SIGINT");
  expect(await signal).toBe("SIGINT");
  expect(readFolder(lab)).toEqual(before);
});

test("a lock that can't be written is removed, and stops the recording", async () => {
  const lab = createLab();
  // A file size limit of 0 acts like a full disk.
  const line = `ulimit -f 0; exec ${BIN_COMMAND} "$@"`;
  const result = await run("sh", ["-c", line, "sh", ...recordArgs(lab, "echo x")]);
  expect(result).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`can't write ${lab}/.assay-record`),
  });
  expect(readFolder(lab)).not.toHaveProperty([".assay-record"]);
});

const DEAD = JSON.stringify({ pid: 2 ** 30, host: hostname() });
const LOCKS = {
  "no lock": () => {},
  "a dead lock": (file) => writeFileSync(file, DEAD),
  "a private file": (file) => writeFileSync(file, DEAD, { mode: 0 }),
  "a folder": (file) => mkdirSync(file),
  "a broken link": (file) => symlinkSync("missing", file),
};
const STALE = "can't remove the stale lock .assay-record; delete it, and run the command again";

test.each([
  ["read-only", "no lock", "worked"],
  ["read-only", "a dead lock", "worked"],
  ["read-only", "a private file", "worked"],
  ["writable", "a private file", STALE],
  ["writable", "a folder", STALE],
  ["writable", "a broken link", STALE],
])("only a read-only folder does without its lock: %s, with %s", async (access, lock, output) => {
  const lab = temporaryFolder();
  LOCKS[lock](join(lab, ".assay-record"));
  const before = readdirSync(lab);
  chmodSync(lab, access === "writable" ? 0o777 : 0o555);
  onTestFinished(() => chmodSync(lab, 0o755));
  // Root ignores permissions, so it becomes the user `nobody`.
  const source = `import { withFolderLock } from "${ROOT}/src/cli/lab_folder/folder_lock.ts";
    process.chdir(process.argv[1]);
    if (process.getuid() === 0) process.setuid(65534);
    const work = async (lock) => lock.confirm() ?? "worked";
    const done = withFolderLock(".", work, { staleMilliseconds: 50 });
    console.log(await done.catch(({ message }) => message));`;
  const result = await run(process.execPath, ["--input-type=module", "-e", source, lab]);
  expect(result).toMatchObject({ code: 0, stdout: `${output}\n` });
  expect(readdirSync(lab)).toEqual(before);
});

test("an unreadable lock that its owner removes is waited for, and then taken", async () => {
  const lab = createLab();
  mkdirSync(join(lab, ".assay-record"));
  const { child } = startNode([BIN, ...recordArgs(lab, "echo x")]);
  const exited = once(child, "exit");
  await once(child.stderr, "data");
  rmdirSync(join(lab, ".assay-record"));
  expect(await exited).toEqual([0, null]);
  expect(readFolder(lab)).toHaveProperty(["golden/nine.bin"]);
});

test.each([
  ["removed", "rm -f", {}],
  ["replaced", "printf other >", { ".assay-record": "other" }],
])("a recording whose lock was %s stores nothing", async (_, command, left) => {
  const lab = createLab();
  const before = readFolder(lab);
  expect(await runCli(recordArgs(lab, `${command} ${lab}/.assay-record; echo x`))).toMatchObject({
    code: 2,
    stderr: `assay record: another process removed the lock ${lab}/.assay-record; run the command again\n`,
  });
  expect(readFolder(lab)).toEqual({ ...before, ...left });
});
