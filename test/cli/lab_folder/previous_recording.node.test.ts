import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { examine } from "./all_formats.ts";
import { writeLab } from "./input_lab.ts";

/** A lab is recorded again after a change, and some program still gives the old output. */

const folder = temporaryFolder();
const sha256 = (text: string) => hash("sha256", text);
/** A program's dump is one letter for its version, then the case's number. */
const bodyOf = (version: string) => `[ "$3" = --dump ] || exit 2; printf ${version}$2`;
const port = (version: string) => script(folder, `${version}.sh`, bodyOf(version));
const LAYOUT = `meta: {id: rule}
seq:
  - {id: version, type: u1, doc: The old description., -assay-culprit: The old rule.}
  - {id: number, type: u1}`;
const FILES = { "cases.tsv": "-n 1\ta\n-n 2\tb\n", "layout.ksy": LAYOUT };

const record = (lab: string, program: string, ...words: string[]) =>
  runCli(["record", "--lab", lab, "--program", program, "--update=*", ...words]);

function previousHashes(lab: string) {
  const { cases } = JSON.parse(readFileSync(join(lab, "golden/manifest.json"), "utf8"));
  return Object.values(cases).map(({ previous_sha256 }) => previous_sha256);
}

test("the manifest keeps a replaced hash until the output or the flags change", async () => {
  const lab = writeLab("", FILES);
  await record(lab, port("o"));
  expect(previousHashes(lab)).toEqual([undefined, undefined]);
  await record(lab, port("n"));
  // This recording rewrites the entries, because it adds digests.
  await record(
    lab,
    script(folder, "d.sh", `[ "$3" = --digests ] && echo 0 x && exit; ${bodyOf("n")}`),
  );
  expect(previousHashes(lab)).toEqual([sha256("o1"), sha256("o2")]);
  write(lab, "cases.tsv", "-n 1\ta\n-n 3\tb\n");
  await record(lab, port("p"));
  expect(previousHashes(lab)).toEqual([sha256("n1"), undefined]);
});

test("of an export's hashes, only the published ones are kept", async () => {
  const lab = join(temporaryFolder(), "mykv");
  const [A] = kv.scenarios;
  const flags = ["--seed 42 --ops 500 --keys 32", "--seed 1 --ops 3 --keys 2"];
  const suite = flags.map((line, i) => `${line} --scenario default\tcase${i}\n`).join("");
  await runCli(["export", "--lab=kv", "--suite", write(folder, "suite.tsv", suite), lab]);
  const hashing = (salt: string) =>
    script(folder, `${salt}.sh`, `[ $# = 8 ] || exit 2; printf ${sha256(salt)}`);

  const first = await record(lab, hashing("first"));
  expect(previousHashes(lab)).toEqual([A.sha256, undefined]);
  expect(first.stdout.match(/hints in layout\.ksy may describe the old rules/g)).toHaveLength(1);
  expect((await record(lab, hashing("first"))).stdout).not.toContain("hints");
  await record(lab, hashing("second"));
  expect(previousHashes(lab)).toEqual([sha256("first"), sha256("first")]);
});

describe("after a change was recorded", () => {
  const lab = writeLab("", FILES, "rule");
  const CAUSE = /cause +found: The output equals this case's previous recording/;
  const LEAD = /^2 of 2 cases failed: a, b\ncause +found: .* previous recording in 2 failing cases/;
  const exam = async (program: string, ...words: string[]) =>
    (await runCli(["exam", "--lab", lab, "--program", program, ...words])).stdout;
  const verify = async (word: string) =>
    (await runCli(["verify", "--lab", lab, "--scenario=a", word])).stdout;
  const mixed = script(folder, "mixed.sh", `[ $2 = 1 ] && v=o || v=x; ${bodyOf("$v")}`);

  beforeAll(async () => {
    await record(lab, port("o"));
    await record(lab, port("n"));
  });

  test("the old dump or hash gets the cause, and its row's name without the old texts", async () => {
    const report = await verify(write(folder, "old.bin", "o1"));
    expect(report).toMatch(/byte 0: version is 111, expected 110/);
    expect(report).toContain('Row "version"\n');
    expect(report).toMatch(CAUSE);
    const onHash = await verify(`--sha256=${sha256("o1")}`);
    expect(onHash).toMatch(CAUSE);
    expect(onHash).not.toMatch(/^ +next /m);
  });

  test("any other wrong dump keeps the advice", async () => {
    // `o2` is the previous recording of the other case.
    for (const dump of ["x1", "o2"]) {
      const report = await verify(write(folder, "other.bin", dump));
      expect(report).toMatch(/The old rule\..*The old description\./s);
      expect(report).not.toContain("previous");
    }
  });

  test("every format of an exam leads with the cause, and omits the old texts", async () => {
    const { stderr: _, ...reports } = await examine(lab, bodyOf("o"));
    expect(reports.text).toMatch(LEAD);
    for (const report of Object.values(reports)) {
      expect(report).toContain("previous recording");
      expect(report).not.toContain("The old ");
    }
  });

  test("an exam shows a failure that the missing change doesn't explain, unless it is known", async () => {
    expect(await exam(mixed)).toMatch(/^2 of 2 cases failed: a, b\nFAILED {2}rule\/b/);
    expect(await exam(mixed, "--format=junit")).not.toContain("previous recording");
    const list = write(folder, "known.txt", "rule/b\n");
    expect(await exam(mixed, "--known-failing", list)).toMatch(/^.*\ncause .* in 1 failing case/);
  });

  test("--cross names the old program and omits the old texts, whichever program comes first", async () => {
    for (const [first, second] of ["on", "no"]) {
      const names = `--names=${first},${second}`;
      const log = await exam(port(first), "--program", port(second), names, "--cross");
      expect(log.match(/cause .*/g)).toEqual([
        "cause     found: The output of o equals the previous recording in 2 failing cases",
      ]);
      expect(log).toContain('Row "version"\n');
      expect(log).not.toContain("The old ");
    }
  });

  test("--cross blames no missing change if a third program has another output", async () => {
    for (const versions of ["nox", "xon", "oxn"]) {
      const [first, ...others] = [...versions].map(port);
      const log = await exam(first, ...others.map((other) => `--program=${other}`), "--cross");
      expect(log).toMatch(/^2 of 2 cases failed/m);
      expect(log).not.toContain("previous recording");
    }
  });

  test("curl and the curl job give the cause too", { tags: "integration" }, async () => {
    const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
    onTestFinished(() => oracle.stop());
    const url = `${oracle.url}/v1/labs/rule/verify?scenario=a&format=text`;
    expect(await (await fetch(url, { method: "POST", body: "o1" })).text()).toMatch(CAUSE);
    const { stdout } = await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], {
      env: { ORACLE: oracle.url, LAB: "rule", PROGRAM: port("o") },
    });
    expect(stdout).toMatch(LEAD);
  });
});

test("the cause is only likely if another failing case has no previous recording", async () => {
  const lab = writeLab("", { "cases.tsv": "-n 1\ta\n" });
  await record(lab, port("o"));
  write(lab, "cases.tsv", FILES["cases.tsv"]);
  await record(lab, port("n"));
  const { stderr: _, ...reports } = await examine(lab, bodyOf("o"));
  expect(reports.text).toMatch(/^cause +likely: .* previous recording in 1 of 2 failing cases/m);
  for (const report of Object.values(reports)) expect(report).not.toContain("found: The output");
});

test("--cross lists neither all hashes nor all crashes of a large recorded lab", async () => {
  const cases = Array.from({ length: 51 }, (_, i) => `-n ${i}\tcase${i}\n`).join("");
  const lab = writeLab("", { "cases.tsv": cases });
  const options = ["--lab", lab, "--cross", "--names=a,b", "--program", port("n"), "--program"];
  const cross = async (other = `env ${port("n")}`) =>
    (await runCli(["exam", ...options, other])).stdout;
  expect(await cross()).toContain(sha256("n50"));
  await record(lab, port("n"));
  expect(await cross()).not.toContain(sha256("n50"));
  expect(await cross(script(folder, "crash.sh", "exit 139"))).toContain("\nand 39 more\n");
});
