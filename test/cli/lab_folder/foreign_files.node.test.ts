import { expect, test } from "vitest";
import { readFolder, runCli, write } from "../support.ts";
import { type Files, writeLab } from "./input_lab.ts";

/** Tests a first recording in a folder whose golden/ already has files with the case's name. */

const HASH = "7".repeat(64);
const programOf = (dump: string) =>
  `sh -c 'case $* in *--digests) echo 0 aa ;; *) printf "${dump}" ;; esac' sh`;
const KINDS = {
  text: ["", programOf("new")],
  binary: ["", programOf(String.raw`\0\1`)],
  hash: ["output: hash", programOf(HASH)],
};

function labOf(kind: keyof typeof KINDS, golden: Files, words: readonly string[]) {
  const [config, program] = KINDS[kind];
  const files = Object.entries(golden).map(([type, content]) => [`golden/a.${type}`, content]);
  const lab = writeLab(config, { "cases.tsv": "-n\ta\n-m\tb\n", ...Object.fromEntries(files) });
  return { lab, record: () => runCli(["record", "--lab", lab, "--program", program, ...words]) };
}

test.each<[keyof typeof KINDS, Files, string[], string]>([
  ["text", { txt: "mine" }, [], "txt"],
  ["binary", { txt: "mine" }, [], "txt"],
  ["text", { bin: "old", txt: "mine" }, ["--update=*"], "txt"],
  ["text", { digests: "mine" }, ["--update=*"], "digests"],
  ["text", { digests: "0 bb\n" }, [], "digests"],
  ["hash", { bin: "mine", txt: "mine" }, [], "bin"],
  ["hash", { bin: "mine" }, ["--update=*"], "bin"],
])(
  "a %s lab with %j and %j writes nothing, and names the .%s",
  async (kind, golden, words, type) => {
    const { lab, record } = labOf(kind, golden, words);
    const before = readFolder(lab);
    const { code, stderr } = await record();
    expect([code, stderr]).toEqual([2, expect.stringContaining(`golden/a.${type}: not listed`)]);
    expect(readFolder(lab)).toEqual(before);
  },
);

test.each<[keyof typeof KINDS, Files, string[]]>([
  ["text", { txt: "new" }, []],
  ["text", { bin: "new", txt: "new", digests: "0 aa\n" }, []],
  ["text", { bin: "old", txt: "old", digests: "0 bb\n" }, ["--update=a"]],
  ["hash", { digests: "0 aa\n" }, []],
])("a %s lab with Assay's own %j and %j is recorded", async (kind, golden, words) => {
  const [clean, used] = [labOf(kind, {}, []), labOf(kind, golden, words)];
  expect([(await clean.record()).code, (await used.record()).code]).toEqual([0, 0]);
  expect(readFolder(used.lab)).toEqual(readFolder(clean.lab));
});

test.each([
  ["topic\t7\n", true],
  ["# topics\ntopic\t7\n", true],
  ["# For the tests of assay export --test. Generated: don't edit.\n", false],
  ["# a: not recorded yet\n", false],
  ["", false],
])("record and export keep an offsets.tsv with %j: %s", async (table, isKept) => {
  const { lab, record } = labOf("text", {}, []);
  await record();
  for (const run of [record, () => runCli(["export", "--lab", lab])]) {
    write(lab, "golden/offsets.tsv", table);
    await run();
    expect(readFolder(lab)["golden/offsets.tsv"] === table).toBe(isKept);
  }
});
