import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openLabFolder, serveLabFolders } from "../../../../src/cli/lab_folder/open_folder.ts";
import { recordingRows } from "../../../../src/cli/lab_folder/recording_rows.ts";
import { startOracle } from "../../../../src/cli/oracles/local_oracle.ts";
import { withSource } from "../../../../src/custom_labs/served/lab_source.ts";
import { REGISTRY } from "../../../../src/labs/registry.ts";
import { published, ROOT, run, runCli, script, temporaryFolder, write } from "../../support.ts";

/**
 * Tests re-recording an exported lab with a program that returns scenario D's dump for C's flags.
 */

const folder = temporaryFolder();
const dumpFile = (name: string) => join(ROOT, `conformance/ports/testdata/zab/golden/${name}.bin`);
const hashOf = (name: string) => hash("sha256", readFileSync(dumpFile(name)));
const KINDS = {
  refusing: 'case "$*" in *--d*) exit 2;; esac; printf HASH',
  ignoring: "printf HASH",
  dumping: 'case "$*" in *--dump) cat "FILE";; *) echo panic: index >&2; exit 101;; esac',
};
const ALL = ["refusing", "ignoring", "dumping"] as const;
const programOf = (kind: keyof typeof KINDS, name: string) =>
  script(
    folder,
    `${kind}-${name}.sh`,
    KINDS[kind].replace("HASH", hashOf(name)).replace("FILE", dumpFile(name)),
  );

test.each([
  ["refusing", []],
  ["ignoring", []],
  ["dumping", ["C.bin", "C.txt"]],
] as const)("the recording of a %s program checks programs of all kinds", async (kind, files) => {
  const lab = join(temporaryFolder(), "ours");
  const suite = write(folder, "suite.md", `| C | \`${published("C", "zab").flags}\` |`);
  await runCli(["export", "--lab=zab", "--suite", suite, lab]);
  const recorded = await runCli([
    "record",
    "--lab",
    lab,
    "--program",
    programOf(kind, "D"),
    "--update=*",
    "--format=json",
  ]);
  expect(recorded.code).toBe(0);
  expect(JSON.parse(recorded.stdout).notes.at(-2)).toMatch(
    new RegExp(`^C: .*${hashOf("D")}.*${hashOf("C")}`),
  );
  expect(
    readdirSync(join(lab, "golden"))
      .filter((name) => name.startsWith("C"))
      .sort(),
  ).toEqual(files);

  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  for (const other of ALL) {
    for (const [name, code] of [
      ["D", 0],
      ["C", 1],
    ] as const) {
      const PROGRAM = programOf(other, name);
      const env = { ORACLE: oracle.url, LAB: "ours", PROGRAM };
      const job = await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], { env });
      const exam = await runCli(["exam", "--lab", lab, "--program", PROGRAM]);
      expect([job.code, exam.code], PROGRAM).toEqual([code, code]);
    }
  }
});

test("a lab exported from the auto suite remembers that suite", { tags: "deep" }, async () => {
  const lab = join(temporaryFolder(), "ours");
  await runCli(["export", "--lab=kv", "--suite=auto", lab]);
  const { source } = await withSource(await openLabFolder(lab), REGISTRY);
  expect(source?.suite?.id).toBe("auto");
});

test("many cases with the same result share a row, and an odd one keeps its own", () => {
  const common = { kind: "new", sha256: "", fitsLayout: true, change: null } as const;
  const recorded = Array.from({ length: 30 }, (_, i) => ({
    name: `c${i}`,
    recording: { ...common, notes: [`${i} bytes`], summary: [i === 7 ? "odd" : "a dump"] },
  }));
  expect(recordingRows(recorded, false).map((row) => row.split(/ {2,}/))).toEqual([
    ["new", "29 cases", "a dump"],
    ["new", "c7", "7 bytes"],
  ]);
  expect(recordingRows(recorded, true)).toHaveLength(30);
});
