import { appendFileSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { WatchedLab } from "../../../src/cli/lab_folder/watched_lab.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { ROOT, readFolder, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** Tests labs whose branches are merged with real git. */

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const GIT_ENV = {
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_AUTHOR_NAME: "a",
  GIT_AUTHOR_EMAIL: "a@example.com",
  GIT_COMMITTER_NAME: "a",
  GIT_COMMITTER_EMAIL: "a@example.com",
};

/** A port whose versions differ only in case `a`. */
const portOf = (version: string) =>
  script(
    temporaryFolder(),
    "port.sh",
    `case $* in *--digests) echo 0 aa ;; a*) echo ${version} ;; *) echo "$1" ;; esac`,
  );
const [OLD, NEW, OTHER] = ["old", "new", "other"].map(portOf);

/** The program that a branch records, and its cases: one per letter. */
type Branch = readonly [program: string, cases: string];

/** Records cases `a`, `m` and `x` with the old port, then each branch, and merges them. */
async function merge(ours: Branch, theirs: Branch, style = "merge") {
  const cwd = temporaryFolder();
  const lab = join(cwd, "team");
  const git = async (line: string) =>
    (await run("sh", ["-c", `git ${line}`], { cwd, env: GIT_ENV })).code;
  const list = (cases: string) =>
    write(lab, "cases.tsv", [...cases].map((name) => `${name}\t${name}\n`).join(""));
  const assay = (command: string, program: string, ...words: string[]) =>
    runCli([command, "--lab", lab, "--program", program, ...words], { cwd });
  const commit = async ([program, cases]: Branch, next: string) => {
    list(cases);
    expect((await assay("record", program, "--update=*")).code).toBe(0);
    expect(await git(`add -A && git commit -qm work && git ${next}`)).toBe(0);
  };
  mkdirSync(lab);
  await git("init -qb main");
  await commit([OLD, "amx"], "checkout -qb side");
  await commit(theirs, "checkout -q main");
  await commit(ours, "status");
  const isClean = (await git(`-c merge.conflictStyle=${style} merge --no-edit side`)) === 0;
  return { lab, git, list, assay, isClean };
}

test("branches that record distant cases merge cleanly", async () => {
  const { assay, isClean } = await merge([OLD, "abmx"], [OLD, "ampx"]);
  const { stdout } = await assay("exam", OLD);
  expect([isClean, stdout]).toEqual([true, expect.stringContaining("5 passed, 0 failed")]);
});

test.for(["merge", "diff3"])(
  "after a conflict in the %s style is repaired, only the updated port passes, wherever it is examined",
  { tags: "integration" },
  async (style) => {
    const { lab, list, assay, isClean } = await merge([OLD, "amxy"], [NEW, "amxz"], style);
    expect(isClean).toBe(false);
    expect((await assay("exam", NEW)).stderr).toContain("conflict; run assay record");
    expect((await assay("record", NEW)).stderr).toContain("cases.tsv:4: unresolved git merge");
    list("amxyz");
    write(lab, "golden/offsets.tsv", "<<<<<<< HEAD\n=======\n>>>>>>> side\n");
    expect((await assay("record", NEW)).code).toBe(0);
    expect(readFileSync(join(lab, "golden/offsets.tsv"), "utf8")).toMatch(/^#[^<]*total\t5\n$/);

    const examine = await serve(lab);
    for (const [code, port] of [NEW, OLD].entries()) {
      const results = [await assay("exam", port), ...(await examine(port))];
      const stdout = expect.stringContaining(`${5 - code} passed, ${code} failed`);
      expect(results).toMatchObject(Array(3).fill({ code, stdout }));
    }
  },
);

/** Serves a lab. Returns a function that examines a port with the curl job, and with --endpoint. */
async function serve(lab: string) {
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  // Shorten the pauses between the job's retries.
  const job = ["-c", 'sleep() { env sleep 0.05; }; . "$0"', JOB];
  return async (PROGRAM: string) => [
    await run("bash", job, { env: { ORACLE: oracle.url, LAB: "team", PROGRAM } }),
    await runCli(["exam", "--endpoint", oracle.url, "--lab=team", "--program", PROGRAM]),
  ];
}

test("if both branches changed a case, nothing is written until it is updated", async () => {
  const { lab, assay } = await merge([NEW, "amx"], [OTHER, "amx"]);
  const before = readFolder(lab);
  for (const words of [[], ["--scenario=m"], ["--update=m"]]) {
    const { code, stderr } = await assay("record", NEW, ...words);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/ --update a\n$/)]);
  }
  const crashing = script(temporaryFolder(), "port.sh", `[ $1 != a ] && ${NEW} "$@"`);
  expect((await assay("record", crashing, "--update=a")).code).toBe(2);
  expect(readFolder(lab)).toEqual(before);

  expect((await assay("record", OTHER, "--scenario=m", "--update=a")).code).toBe(0);
  expect([(await assay("exam", OTHER)).code, (await assay("exam", NEW)).code]).toEqual([0, 1]);
});

test("a running oracle refuses a lab while its manifest is outdated", {
  tags: "integration",
}, async () => {
  const { lab, git } = await merge([OLD, "amxy"], [NEW, "amxz"]);
  await git("checkout main -- team");
  const examine = await serve(lab);
  expect(await examine(OLD)).toMatchObject([{ code: 0 }, { code: 0 }]);

  await git("checkout side -- team/golden/a.bin");
  const message = "golden/a.bin: changed since it was recorded";
  const stderr = expect.stringContaining(message);
  expect(await examine(OLD)).toMatchObject([
    { code: 1, stderr },
    { code: 2, stderr },
  ]);
  await expect(serveLabFolders([lab])).rejects.toThrow(message);

  await git("checkout main -- team");
  expect(await examine(OLD)).toMatchObject([{ code: 0 }, { code: 0 }]);
});

test("a report can't overwrite an input while the manifest has a conflict", async () => {
  const lab = writeLab("input: t/*", { "t/a": "a" });
  await runCli(["record", "--lab", lab, "--program=cat"]);
  appendFileSync(join(lab, "golden/manifest.json"), "<<<<<<< HEAD\n=======\n>>>>>>> side\n");
  const before = readFolder(lab);
  const words = ["--program=cat", "--format=json", "--output", join(lab, "t/a")];
  expect((await runCli(["record", "--lab", lab, ...words])).code).toBe(2);
  expect(readFolder(lab)).toEqual(before);
});

const LFS_POINTER = "version https://git-lfs.github.com/spec/v1\n";

test.each([
  ["bin", "new\n", false],
  ["digests", "0 bb\n", false],
  ["bin", "old\r\n", true],
  ["digests", "0 aa\r\n", true],
  ["bin", LFS_POINTER, true],
  ["digests", LFS_POINTER, true],
  ["bin", null, true],
  ["digests", null, true],
])("a lab whose .%s file becomes %j is served: %s", async (type, content, isServed) => {
  const lab = writeLab("", { "cases.tsv": "a\ta\n" });
  await runCli(["record", "--lab", lab, "--program", OLD]);
  if (content === null) rmSync(join(lab, `golden/a.${type}`));
  else write(lab, `golden/a.${type}`, content);
  const result = await new WatchedLab(lab).current().then(() => "served", String);
  expect(result).toContain(isServed ? "served" : `a.${type}: changed since it was recorded`);
});

test("a lab served from the working directory survives its removal", async () => {
  const lab = writeLab("", { "cases.tsv": "a\ta\n" });
  const source = `import { cpSync, renameSync, rmSync } from "node:fs";
    import { WatchedLab } from "${ROOT}/src/cli/lab_folder/watched_lab.ts";
    const [watched, lab] = [new WatchedLab("."), process.cwd()];
    cpSync(lab, lab + ".copy", { recursive: true });
    rmSync(lab, { recursive: true });
    renameSync(lab + ".copy", lab);
    console.log((await watched.current()).id);`;
  const { stdout } = await run(process.execPath, ["--input-type=module", "-e", source], {
    cwd: lab,
  });
  expect(stdout).toBe("suite\n");
});
