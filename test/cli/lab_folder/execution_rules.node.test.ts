import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { ROOT, run, runCli, script, temporaryFolder } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** Tests labs recorded by 0.8.0 and 0.9.0, whose manifests have no `rules` field. */

const sha256 = (text: string) => hash("sha256", text);
const programOf = (text: string) =>
  script(temporaryFolder(), "program.sh", `cd "\${0%/*}"; ${text}`);
const dumping = (otherwise: string) => `case $2 in --dump) printf new;; *) ${otherwise};; esac`;
const PANIC = dumping("echo 'panic: no mode' >&2; exit 2");
const OTHER_HASH = dumping(`echo ${sha256("other")}`);
const TABLE = `1\t3\t${sha256("new")}\ta`;
const SAVING = "{dump}\ta";

function storedLab(line: string, text: string, dump = "new", name = "a") {
  const program = programOf(text);
  const flags = line === SAVING ? "'{dump}'" : "1";
  const entry = { flags, size_bytes: dump.length, sha256: sha256(dump), digests_sha256: null };
  const manifest = {
    assay: 1,
    program,
    revision: null,
    layout_sha256: null,
    cases: { [name]: entry },
  };
  const lab = writeLab("", {
    "cases.tsv": `${line}\n`,
    "golden/manifest.json": `${JSON.stringify(manifest, null, 2)}\n`,
    [`golden/${name}.bin`]: dump,
  });
  return { lab, program, wrong: programOf(text.replace("new", "bad")) };
}

const assay = (command: string, lab: string, program: string, ...words: string[]) =>
  runCli([command, "--lab", lab, "--program", program, ...words]);
const codeOf = async (...words: Parameters<typeof assay>) => (await assay(...words)).code;
const manifestOf = (lab: string) => readFileSync(join(lab, "golden/manifest.json"), "utf8");

test.each([
  ["a panic without --dump", storedLab(TABLE, PANIC)],
  ["a name that only 0.8.0 gives", storedLab(`1\ta\t${sha256("new")}`, OTHER_HASH, "new", "1")],
  ["the placeholder in its dump", storedLab(SAVING, 'printf "new $1"', "new {dump}")],
  ["a file of 0.9.0", storedLab(SAVING, 'printf new >"$1"')],
])("a lab with %s passes unchanged, and after an update", async (_, { lab, program, wrong }) => {
  expect([await codeOf("exam", lab, program), await codeOf("exam", lab, wrong)]).toEqual([0, 1]);
  expect(await codeOf("record", lab, program, "--update=*")).toBe(0);
  expect(await codeOf("exam", lab, program)).toBe(0);
});

test.each([
  ["another hash without --dump", storedLab(TABLE, OTHER_HASH)],
  ["an outdated hash", storedLab(`1\t3\t${sha256("old").toUpperCase()}\ta`, PANIC)],
  ["another file", storedLab(SAVING, 'echo log >"$1"; printf new')],
  ["no file", storedLab(SAVING, PANIC)],
])(
  "an ambiguous old lab with %s passes after running the printed command",
  async (_, { lab, program, wrong }) => {
    const { code, stdout } = await assay("exam", lab, program, "--format=json");
    expect(code).toBe(2);
    expect(await codeOf("record", lab, `env ${program}`)).not.toBe(0);
    const command = JSON.parse(stdout).notes.at(-1).split("(it keeps the dumps): ")[1];
    const words = await run("sh", ["-c", `assay() { printf '%s\\n' "$@"; }; ${command}`]);
    expect((await runCli(words.stdout.trim().split("\n"))).code).toBe(0);
    expect([await codeOf("exam", lab, program), await codeOf("exam", lab, wrong)]).toEqual([0, 1]);
  },
);

test("a lab of 0.9.0 keeps its manifest, and takes a program with only a hash", async () => {
  const { lab, program } = storedLab(TABLE, dumping("exit 2"));
  const before = manifestOf(lab);
  expect([await codeOf("record", lab, program), manifestOf(lab)]).toEqual([0, before]);
  expect(await codeOf("exam", lab, programOf(`echo ${sha256("new")}`))).toBe(0);
});

test("a newly recorded lab is never suspected of coming from 0.8.0", async () => {
  const lab = writeLab("", { "cases.tsv": SAVING });
  await assay("record", lab, programOf('printf new >"$1"'));
  const { code, stdout } = await assay("exam", lab, programOf('echo log >"$1"; printf new'));
  expect([code, stdout]).toEqual([1, expect.not.stringContaining("0.8.0")]);
});

test("the curl job passes {dump} literally in a lab recorded by 0.8.0", async () => {
  const { lab, program, wrong } = storedLab(SAVING, 'printf "new $1"', "new {dump}");
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  try {
    const job = join(ROOT, "conformance/examples/post_dumps.sh");
    for (const [code, PROGRAM] of [program, wrong].entries()) {
      const env = { ORACLE: oracle.url, LAB: "suite", PROGRAM, SUITE: "published" };
      expect(await run("bash", [job], { env })).toMatchObject({ code });
    }
  } finally {
    await oracle.stop();
  }
});
