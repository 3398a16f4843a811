import { hash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { OUTPUT_ADVICE } from "../../../src/custom_labs/cases/case_output.ts";
import { examSchema } from "../../../src/exam/exam.ts";
import { ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/**
 * Tests hashes in cases.tsv and each kind of program output, in the CLI and the curl job. The
 * correct dump is `new`.
 */

const folder = temporaryFolder();
const sha256 = (state: string) => hash("sha256", state);
const tableOf = (state: string, flags = "1") => ({
  "cases.tsv": `label\targs\tsha256\na\t${flags}\t${sha256(state)}\n`,
});
const KINDS = {
  both: "case $2 in --dump) printf STATE;; '') printf HASH;; *) exit 2;; esac",
  hash: "[ $# = 1 ] || exit 2; printf HASH",
  lenient: "echo HASH",
  dump: "case $2 in --dump) printf STATE;; *) echo 42;; esac",
  bytes: "[ $# = 1 ] || exit 2; printf STATE",
  file: '[ $# = 2 ] && [ "$2" = \'$a b\' ] || exit 2; printf STATE >"$(echo "$1" | cut -c7-)"; echo done',
};
const programOf = (kind: keyof typeof KINDS, state: string, hashed = state) =>
  script(
    folder,
    `${kind}-${state}-${hashed}.sh`,
    KINDS[kind].replace("STATE", state).replace("HASH", sha256(hashed)),
  );
const LABS = {
  table: writeLab("", tableOf("new"), "table"),
  recorded: writeLab("", tableOf("new"), "recorded"),
  unasked: writeLab("output: stdout", tableOf("new"), "unasked"),
  saving: writeLab("", { "cases.tsv": "--out={dump} '$a b'\ta" }, "saving"),
};
const assay = (command: string, lab: string, program: string, ...words: string[]) =>
  runCli([command, "--lab", lab, "--program", program, ...words]);
const codeOf = async (...words: Parameters<typeof assay>) => (await assay(...words)).code;

let oracle: MiniflareOracle;
beforeAll(async () => {
  rmSync(join(LABS.table, "lab.yaml"));
  await assay("record", LABS.recorded, programOf("both", "new"));
  await assay("record", LABS.saving, programOf("file", "new"));
  const changed = writeLab("", { "cases.tsv": "1\ta" }, "myzab");
  await assay("record", changed, programOf("dump", "DSEZAB01"));
  oracle = await startOracle({ labs: await serveLabFolders([...Object.values(LABS), changed]) });
});
afterAll(() => oracle.stop());

function job(LAB: string, PROGRAM: string, ...reports: string[]) {
  return run("bash", [join(ROOT, "conformance/examples/post_dumps.sh"), ...reports], {
    env: { ORACLE: oracle.url, LAB, PROGRAM, SUITE: "published" },
  });
}

async function examOfJob(lab: string, program: string) {
  const file = join(temporaryFolder(), "exam.json");
  await job(lab, program, `json=${file}`);
  return examSchema.parse(JSON.parse(readFileSync(file, "utf8")));
}

test.each([
  ["table", "hash"],
  ["table", "lenient"],
  ["table", "dump"],
  ["recorded", "both"],
  ["recorded", "hash"],
  ["unasked", "bytes"],
  ["saving", "file"],
] as const)(
  "the %s lab passes a correct program and fails a wrong one, with output kind %s",
  async (id, kind) => {
    const [lab, correct] = [LABS[id], programOf(kind, "new")];
    const flags = kind === "file" ? ["--out={dump}", "$a b|$a b"] : ["1..2"];
    for (const [failed, program] of [correct, programOf(kind, "old")].entries()) {
      const codes = [
        await codeOf("exam", lab, program),
        await codeOf("exam", id, program, "--endpoint", oracle.url),
        await codeOf("exam", lab, program, "--cross", "--program", `env ${correct}`, "--names=a,b"),
        await codeOf("random", lab, program, "--reference", correct, "--count=1", "--", ...flags),
      ];
      expect(codes).toEqual(codes.map(() => failed));
      expect((await examOfJob(id, program)).totals).toMatchObject({ passed: 1 - failed, failed });
    }
  },
);

test.each([
  ["new", "old"],
  ["old", "new"],
])("the dump %s with the hash of %s doesn't pass", async (state, hashed) => {
  const program = programOf("both", state, hashed);
  expect(await codeOf("exam", LABS.table, program)).not.toBe(0);
  expect(await codeOf("record", LABS.table, program)).toBe(2);
  expect((await examOfJob("table", program)).totals.passed).toBe(0);
});

test("a hash in cases.tsv overrides --update, and record accepts only a matching dump", async () => {
  const lab = writeLab("", tableOf("old"));
  const [before, after] = [programOf("both", "old"), programOf("both", "new")];
  expect(await codeOf("record", lab, programOf("hash", "old"))).toBe(0);
  expect(await codeOf("record", lab, before)).toBe(0);
  expect(await codeOf("record", lab, after, "--update=*")).toBe(2);
  write(lab, "cases.tsv", tableOf("new")["cases.tsv"]);
  expect([await codeOf("exam", lab, before), await codeOf("exam", lab, after)]).toEqual([1, 0]);
  expect([await codeOf("record", lab, before), await codeOf("record", lab, after)]).toEqual([2, 0]);
  expect(readFileSync(join(lab, "golden/a.bin"), "utf8")).toBe("new");
});

test.each([
  ["lost", (lab: string) => rmSync(join(lab, "golden/a.bin"))],
  ["overwritten", (lab: string) => write(lab, "golden/a.bin", "old")],
])("record restores a %s dump only with the recorded bytes", async (_, damage) => {
  const lab = writeLab("", { "cases.tsv": "1\ta" });
  const record = (state: string) => codeOf("record", lab, programOf("dump", state));
  await record("new");
  damage(lab);
  expect([await record("old"), await record("new")]).toEqual([2, 0]);
});

test("a program that rejects --dump gets advice on lab.yaml's output setting", async () => {
  const program = programOf("bytes", "new");
  const { stdout } = await assay("exam", LABS.table, program, "--format=json");
  expect(JSON.parse(stdout).notes).toEqual([OUTPUT_ADVICE]);
  expect((await examOfJob("table", program)).notes).toEqual([OUTPUT_ADVICE]);
});

test("the curl job suggests the custom lab that replaces a built-in one", async () => {
  expect((await job("zab", "false")).stdout).toContain("LAB=myzab");
});

test.each([
  ["prints its usual hash", `printf ${sha256("new")}`, 1],
  ["ends with an error", "exit 1", 2],
])("record doesn't repeat for each case that --digests %s", async (name, answer, lines) => {
  const lab = writeLab("output: either", { "cases.tsv": "1\ta\n2\tb\n3\tc" });
  const body = `case $2 in --dump) printf new;; '') printf ${sha256("new")};; *) ${answer};; esac`;
  const { code, stdout } = await assay("record", lab, script(folder, `${name.length}.sh`, body));
  expect(code).toBe(0);
  expect(stdout.split("\n").filter((line) => line.includes("--digests"))).toHaveLength(lines);
});

test("hashes in a column not titled sha256 still decide after a recording", async () => {
  const lab = writeLab("", { "cases.tsv": `label\targs\texpected\na\t1\t${sha256("new")}\n` });
  expect(await codeOf("record", lab, programOf("both", "new"))).toBe(0);
  expect(await codeOf("record", lab, programOf("both", "old"), "--update=*")).toBe(2);
  expect(await codeOf("exam", lab, programOf("hash", "new"))).toBe(0);
});

test.each([
  ["--out={dump}", "1"],
  ['"--out={dump}"', "1"],
  ["", "--out={dump}"],
])("{dump} may have a space, in the command %j with the flags %j", async (word, flags) => {
  const parent = temporaryFolder();
  const TMPDIR = join(parent, "my tmp");
  mkdirSync(TMPDIR);
  const lab = writeLab("", tableOf("new", flags), "spaced");
  const program = `${script(folder, "save.sh", 'printf new >"$(echo "$1" | cut -c7-)"')} ${word}`;
  const { code } = await runCli(["exam", "--lab", lab, "--program", program], { env: { TMPDIR } });
  expect([code, readdirSync(parent)]).toEqual([0, ["my tmp"]]);
});
