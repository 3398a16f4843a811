import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readWrittenDump } from "../../../src/cli/program/written_dump.ts";
import { testRows } from "../../support/deep.ts";
import { BIN, script, temporaryFolder, waitForPid, write } from "../support.ts";

/** Reads what a shell command leaves at `d`. */
async function readAfter(command: string, milliseconds = 600_000) {
  const cwd = temporaryFolder();
  execFileSync("sh", ["-c", command], { cwd });
  const dump = await readWrittenDump(join(cwd, "d"), milliseconds);
  return Buffer.isBuffer(dump) ? dump.toString() : `${dump.kind}: ${dump.message}`;
}

const SPECIAL = "bad-output: {dump} is a pipe, socket or device; expected a file or folder";
const FOLDER = "mkdir -p d/s; printf x > d/s/a;";

test.each([
  ["printf x > a; ln -s a d", "x"],
  ["mkfifo d", SPECIAL],
  ["ln -s /dev/zero d", SPECIAL],
  ["ln -s d d", "bad-output: {dump}: a loop of links"],
  [`${FOLDER} mkfifo d/pipe`, "== s/a, 1 bytes\nx\n"],
  [`${FOLDER} ln -s s d/link`, "== link/a, 1 bytes\nx\n== s/a, 1 bytes\nx\n"],
  [`${FOLDER} ln -s gone d/latest`, "== latest, link of 4 bytes\ngone\n== s/a, 1 bytes\nx\n"],
  [`${FOLDER} ln -s loop d/loop`, "bad-output: {dump}/loop: a loop of links"],
  ["mkdir -p d/s", ""],
  [`${FOLDER} ln -s . d/me`, "bad-output: {dump}/me: a link to a parent folder"],
  [`${FOLDER} ln -s ../.. d/s/up`, "bad-output: {dump}/s/up: a link to a parent folder"],
])("the dump after `%s` is read or refused", async (command, result) => {
  expect(await readAfter(command)).toBe(result);
});

test("a folder whose links lead to 2^30 paths times out", async () => {
  const links = "for i in $(seq 30); do mkdir $i; ln -s ../$((i-1)) $i/a; cp -P $i/a $i/b; done";
  expect(await readAfter(`mkdir 0; ${links}; mv 30 d`, 1)).toMatch(/^timed-out: /);
});

testRows<[NodeJS.Signals, string[]]>(1, [
  ["SIGTERM", ["record"]],
  ["SIGINT", ["record"]],
  ["SIGHUP", ["exam", "--reference", "printf x; :"]],
])("%s leaves no dump folder", async (signal, command) => {
  const [lab, TMPDIR] = [temporaryFolder(), temporaryFolder()];
  write(lab, "cases.tsv", "--n 1\tone\n");
  const body = `echo partial > "$1"; echo $$ > ${lab}/pid; sleep 600`;
  const args = [...command, "--lab", lab, "--program", `${script(lab, "p.sh", body)} {dump}`];
  const env = { ...process.env, TMPDIR };
  const child = spawn(process.execPath, [BIN, ...args], { env, stdio: "ignore" });
  const dumpFolders = () => readdirSync(TMPDIR).filter((name) => name.startsWith("assay-dump-"));
  await waitForPid(join(lab, "pid"));
  expect(dumpFolders()).toHaveLength(1);
  child.kill(signal);
  expect(await once(child, "exit")).toEqual([null, signal]);
  expect(dumpFolders()).toEqual([]);
});
