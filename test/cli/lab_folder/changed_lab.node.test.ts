import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { runStore } from "../../support/simple_store.ts";
import { servePrograms } from "../served_programs.ts";
import { ROOT, run, runCli, write } from "../support.ts";

/** A team has exported a built-in lab, and changed its rules on purpose. */

const original = (line: string) => runStore({ has: ["dump"] }, line);

/** A port whose dump has another last byte in the cases that `isChanged` selects. */
function changedIn(isChanged: (line: string) => boolean, mask = 1) {
  const dump = (correct: Buffer) =>
    Buffer.from([...correct.subarray(0, -1), correct.at(-1) ^ mask]);
  return (line: string) =>
    isChanged(line) ? runStore({ has: ["dump"], porting: { dump } }, line) : original(line);
}

const isB = (line: string) => line.includes("partition");
const updated = changedIn(isB);
/** Has the published hash in B by chance, and is wrong in A. */
const buggy = changedIn((line) => !isB(line));
const withNewline = (line: string) => {
  const answer = updated(line);
  return line.includes("--d") ? answer : { ...answer, stdout: `${answer.stdout}\n` };
};

/** Exports ./mykv, and records `updated` in it. */
async function changeLab(programs = {}) {
  const cwd = await servePrograms({ original, updated, ...programs });
  const assay = (line: string) => runCli(line.split(" "), { cwd });
  const record = (program: string, more = " --update=*") =>
    assay(`record --lab ./mykv --program ./${program} --without digests${more}`);
  await assay("export --lab kv mykv");
  return { cwd, assay, record, first: await record("updated") };
}

describe("record", () => {
  const UNSEEN = /no hash changed, so these cases can't show a change/;

  test("calls a case updated only if its hash changed", async () => {
    const { first } = await changeLab();
    expect(first.stdout).toMatch(/^unchanged +mykv\/A .*digests removed\nupdated +mykv\/B /);
    expect(first.stdout).not.toMatch(UNSEEN);
  });

  test("suggests --cross if --update changes no hash of a lab with only published cases", async () => {
    const { cwd, record } = await changeLab();
    const { stdout } = await record("updated");
    expect(stdout).toMatch(UNSEEN);
    expect(stdout).toContain("exam --lab ./mykv --suite auto --program ./updated --program");
    expect((await record("updated", "")).stdout).not.toMatch(UNSEEN);
    expect((await record("updated", " --update=* --scenario=A")).stdout).not.toMatch(UNSEEN);

    const cases = readFileSync(join(cwd, "mykv/cases.tsv"), "utf8");
    write(cwd, "mykv/cases.tsv", `${cases}--seed 1 --ops 3 --keys 2 --scenario default\tmine\n`);
    await record("updated");
    expect((await record("updated")).stdout).not.toMatch(UNSEEN);
  });
});

test("record doesn't say that the cases can't show a change that their digests show", async () => {
  const otherCut = (line: string) => runStore({ has: ["dump", "digests"], cut: [1, 2] }, line);
  const cwd = await servePrograms({ otherCut });
  await runCli(["export", "--lab=kv", "mykv"], { cwd });
  const record = ["record", "--lab=./mykv", "--program=./otherCut", "--update=*"];
  const { stdout } = await runCli(record, { cwd });
  expect(stdout).toMatch(/^updated +mykv\/B /m);
  expect(stdout).not.toContain("can't show");
});

describe("--suite auto", () => {
  test("borrows the cases that an export of that suite has", async () => {
    const { cwd, assay } = await changeLab();
    await assay("export --lab kv --suite auto whole");
    const list = async (options: string) =>
      (await assay(`exam --suite auto --program ./updated --list ${options}`)).stdout;
    const own = await list("--lab ./whole");
    expect(own.split("\n").length).toBeGreaterThan(10 * kv.scenarios.length);
    expect(await list("--lab ./mykv --reference ./updated")).toBe(own.replaceAll("whole", "mykv"));

    const cases = readFileSync(join(cwd, "whole/cases.tsv"), "utf8").trimEnd().split("\n");
    write(cwd, "whole/cases.tsv", `${cases.slice(1).join("\n")}\n`);
    expect(await list("--lab ./whole --reference ./updated")).not.toContain("whole/A");
  });

  test("passes ports that agree, whatever the built-in hashes are", async () => {
    const [one, two] = [changedIn(() => true), changedIn(() => true)];
    const { assay } = await changeLab({ one, two });
    const exam = async (options: string) =>
      (await assay(`exam --lab ./mykv --suite auto --scenario B?? --program ./one ${options}`))
        .code;
    expect(await exam("--program ./two --cross")).toBe(0);
    expect(await exam("--reference ./two")).toBe(0);
    expect(await exam("--program ./original --cross")).toBe(1);
  });

  test("is refused if there is nothing to compare with", async () => {
    const { assay } = await changeLab();
    const { code, stderr } = await assay("exam --lab ./mykv --suite auto --program ./updated");
    expect([code, stderr]).toEqual([2, expect.stringContaining("add --cross or --reference")]);
  });
});

describe("a later bug", () => {
  const NEXT = "assay exam --lab kv --skip B --program";

  test("isn't called a missing change, and is sent to the built-in lab", async () => {
    const { assay } = await changeLab({ buggy });
    const { stdout } = await assay("exam --lab ./mykv --program ./buggy --details");
    expect(stdout).toMatch(/^2 of 2 cases failed: A, B\nFAILED {2}mykv\/A/);
    expect(stdout).not.toContain("previous recording");
    expect(stdout).toContain(`${NEXT} ./buggy --without digests,events\n`);
    for (const pair of ["./buggy --program ./updated", "./updated --program ./buggy"]) {
      const cross = await assay(`exam --lab ./mykv --cross --details --program ${pair}`);
      expect([cross.code, cross.stdout.includes("previous recording")]).toEqual([1, false]);
    }
  });

  test("isn't sent there if only changed cases fail, or a reference decides", async () => {
    const { assay } = await changeLab({ other: changedIn(isB, 2), buggy });
    for (const options of ["./other", "./original", "./updated --reference ./buggy"]) {
      const { code, stdout } = await assay(`exam --lab ./mykv --program ${options}`);
      expect([code, stdout.includes("--lab kv")]).toEqual([1, false]);
    }
  });

  test("fails if it is a newline after the hash, unless the lab is hand-written", async () => {
    const { cwd, assay } = await changeLab({ withNewline });
    const exam = () => assay("exam --lab ./mykv --program ./withNewline");
    expect((await exam()).stdout).toMatch(/^2 of 2 cases in trouble.*without a trailing newline/s);
    const layout = readFileSync(join(cwd, "mykv/layout.ksy"), "utf8");
    write(cwd, "mykv/layout.ksy", layout.replace("id: kv", "id: mine"));
    expect((await exam()).code).toBe(0);
  });

  test("gets the same answers from the curl job", { tags: "integration" }, async () => {
    const { cwd } = await changeLab({ buggy, withNewline });
    const oracle = await startOracle({ labs: await serveLabFolders([join(cwd, "mykv")]) });
    onTestFinished(() => oracle.stop());
    const job = (program: string) =>
      run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], {
        env: { ORACLE: oracle.url, LAB: "mykv", PROGRAM: join(cwd, program) },
      });
    expect((await job("updated")).stdout).toContain("2 passed, 0 failed, 0 in trouble");
    expect((await job("withNewline")).stdout).toContain("without a trailing newline");
    const { stdout } = await job("buggy");
    expect(stdout).toMatch(new RegExp(`${NEXT} \\S+ --without digests,events\n`));
    expect(stdout).not.toContain("previous recording");
  });
});

test("a hand-written lab whose layout has a built-in lab's id accepts a newline", async () => {
  const cwd = await servePrograms({ port: () => ({ stdout: `${hash("sha256", "x")}\n` }) });
  write(cwd, "lab.yaml", "assay: 1\noutput: either\n");
  write(cwd, "layout.ksy", "meta: {id: kv}\nseq: [{id: value, type: u1}]\n");
  write(cwd, "cases.tsv", "-n 1\tone\n");
  const options = ["--lab=./", "--program=./port"];
  expect((await runCli(["record", ...options], { cwd })).code).toBe(0);
  expect((await runCli(["exam", ...options], { cwd })).code).toBe(0);
});
