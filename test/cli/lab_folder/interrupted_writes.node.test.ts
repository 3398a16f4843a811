import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { expect, test, vi } from "vitest";
import { DumpSpool } from "../../../src/cli/lab_folder/dump_spool.ts";
import { openLabFolder } from "../../../src/cli/lab_folder/open_folder.ts";
import { readGoldenDigests, readGoldenDump } from "../../../src/custom_labs/custom_lab.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";

/**
 * Makes each of a command's writes fail in turn. To simulate a kill, all later writes fail too,
 * including cleanup.
 */

const FAULTS = ["fails", "is killed"] as const;

/**
 * Runs a command with write number `at` broken. Returns its exit code, or null if it made too few
 * writes.
 */
async function runBroken(words: string[], lab: string, at: number, fault: (typeof FAULTS)[number]) {
  let count = 0;
  const spies = (["writeFileSync", "renameSync", "rmSync"] as const).map((name) => {
    const real = fs[name] as (...args: unknown[]) => void;
    return vi.spyOn(fs, name).mockImplementation((path: unknown, ...rest: unknown[]) => {
      const isOfLab = `${path}`.startsWith(lab) && !`${path}`.includes(".assay-record");
      const number = isOfLab ? count++ : -1;
      if (number < at || (number > at && fault === "fails")) return real(path, ...rest);
      if (number === at && name === "writeFileSync") real(path, "cut");
      throw new Error("no space left");
    });
  });
  syncBuiltinESMExports();
  try {
    const { code } = await runCli(words);
    return count > at ? code : null;
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

/** Serialises the lab's dump hashes and digests, or returns the error from reading them. */
async function stateOf(folder: string): Promise<string> {
  try {
    const lab = await openLabFolder(folder);
    const cases = lab.cases.map(async (testCase) => [
      (await readGoldenDump(lab, testCase)).sha256,
      await readGoldenDigests(lab, testCase),
    ]);
    return JSON.stringify(await Promise.all(cases));
  } catch (error) {
    return (error as Error).message.replace(folder, "");
  }
}

async function breakEachWrite(
  original: string,
  fault: (typeof FAULTS)[number],
  command: (lab: string) => string[],
  repair = command,
): Promise<void> {
  const copy = () => {
    const lab = temporaryFolder();
    fs.cpSync(original, lab, { recursive: true });
    return lab;
  };
  const namesIn = (lab: string) => fs.readdirSync(lab, { recursive: true }).sort();
  const finished = copy();
  expect((await runCli(command(finished))).code).toBe(0);
  const [before, after] = [await stateOf(original), await stateOf(finished)];
  for (let at = 0; ; at++) {
    const lab = copy();
    const code = await runBroken(command(lab), lab, at, fault);
    if (code === null) return expect(at).toBeGreaterThan(2);
    expect(code).toBe(2);
    const state = await stateOf(lab);
    if (state !== before && state !== after)
      expect(state).toMatch(/run assay record|export was interrupted/);
    expect((await runCli((state === before ? command : repair)(lab))).code).toBe(0);
    expect([await stateOf(lab), namesIn(lab)]).toEqual([after, namesIn(finished)]);
  }
}

const programOf = (dump: string, digests: string) =>
  script(temporaryFolder(), "p.sh", `case $* in *--digests) ${digests} ;; *) echo ${dump} ;; esac`);

async function breakRecording(fault: (typeof FAULTS)[number], program: string): Promise<void> {
  const original = temporaryFolder();
  write(original, "cases.tsv", "-n\ta\n");
  await runCli(["record", "--lab", original, "--program", programOf("old", "echo 0 aa")]);
  const record = (lab: string) => ["record", "--lab", lab, "--program", program];
  await breakEachWrite(original, fault, (lab) => [...record(lab), "--update=*"], record);
}

test("a recording killed while removing digests never leaves a usable half-written lab", () =>
  breakRecording("is killed", programOf("old", "exit 2")));

test.for(FAULTS)(
  "a recording that %s never leaves a usable half-written lab",
  { tags: "deep" },
  (fault) => breakRecording(fault, programOf("new", "echo 0 bb")),
);

test.for(FAULTS)(
  "an export that %s never leaves a usable half-written lab",
  { tags: "deep" },
  (fault) =>
    breakEachWrite(temporaryFolder(), fault, (lab) => [
      "export",
      "--lab=kv",
      "--suite=catalogue",
      "--test=go",
      lab,
    ]),
);

test("dumps that don't fit into memory come back unchanged", () => {
  const spool = new DumpSpool(3);
  const dumps = [[1, 2], [3, 4, 5], [6], [7, 8]].map((bytes) => Uint8Array.from(bytes));
  expect(dumps.map((dump) => spool.keep(dump)).map((read) => read())).toEqual(dumps);
  spool.close();
});
