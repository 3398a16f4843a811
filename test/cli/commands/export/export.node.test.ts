import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { portTestFiles } from "../../../../scripts/golden/port_tests.ts";
import { go } from "../../../../src/cli/commands/export/go_test.ts";
import { runbookHints } from "../../../../src/cli/commands/export/runbook_hints.ts";
import { ONLY_DUMPS } from "../../../../src/cli/lab_folder/offsets/test_messages.ts";
import { expected } from "../../../../src/engine/expected.ts";
import { verify } from "../../../../src/engine/verify.ts";
import { compare } from "../../../../src/files/compare/compare.ts";
import { LABS } from "../../../../src/labs/index.ts";
import type { Lab } from "../../../../src/labs/lab.ts";
import { REGISTRY as registry } from "../../../../src/labs/registry.ts";
import { orchardFolder } from "../../lab_folder/orchard_program.ts";
import { published, ROOT, runCli, script, temporaryFolder, write } from "../../support.ts";

const read = (...path: string[]) => readFileSync(join(...path), "utf8");
const exported = (...words: string[]) => runCli(["export", ...words]);
const record = (lab: string, program: string, ...words: string[]) =>
  runCli(["record", "--lab", lab, "--program", program, ...words]);

/** The rows of one kind in a lab's offsets.tsv. */
function rowsOf(lab: string, kind: string): string[][] {
  const rows = read(lab, "golden/offsets.tsv")
    .split("\n")
    .map((line) => line.split("\t"));
  return rows.filter(([first]) => first === kind).map((row) => row.slice(1));
}

test("the ports' tests are the exported ones (npm run generate)", async () => {
  const stale = [...(await portTestFiles())].filter(
    ([path, content]) => !readFileSync(path).equals(Buffer.from(content)),
  );
  expect(stale.map(([path]) => path)).toEqual([]);
});

test.for(LABS)(
  "the exported $id layout locates a changed byte in the same field as the built-in lab, with a hint",
  async (lab) => {
    const exportedLab = join(ROOT, "conformance/ports/testdata", lab.id);
    const layout = [{ name: "layout.ksy", text: read(exportedLab, "layout.ksy") }];
    const correct = await expected(published("A", lab.id));
    const { dump } = correct;
    const offsets = new Map<string, number>();
    for (const [start, , , path = ""] of rowsOf(exportedLab, "field")) {
      if (path === "the data") break;
      offsets.set(path.replaceAll(/\d+\]/g, "]"), Number(start));
    }
    expect(offsets.size).toBe(lab.field_map.leaves.length);
    const hints = runbookHints(lab);
    expect(hints.size).toBe(offsets.size);
    for (const [path, offset] of offsets) {
      for (const bits of [1, 3, 0x40]) {
        const bytes = dump.with(offset, (dump[offset] as number) ^ bits);
        const files = [
          { name: "expected", bytes: dump },
          { name: "actual", bytes },
        ] as const;
        const own = (await compare(...files, { layout }, { registry })).first_divergence;
        const builtIn = (await verify(correct, bytes, { registry, until: "place" }))
          .first_divergence;
        const where = `${builtIn?.field} ^ ${bits}`;
        expect.soft(own, where).toMatchObject({ offset, field: builtIn?.field });
        expect.soft(own?.culprit?.text, where).toBe(hints.get(path));
      }
    }
  },
);

test.for([
  ["zab", "nodes[].role", ["role"]],
  ["zab", "nodes[].history[].payload", ["history-entry"]],
  ["kv", "commit_index", ["if commit-count", "if commit_index"]],
  ["kv", "live_keys", ["key-set"]],
  ["paxos", "nodes[].role", ["role"]],
  ["paxos", "nodes[].promised.round", ["promised"]],
  ["paxos", "nodes[].accepts_len", ["if accepts-more", "if len-fewer"]],
  ["paxos", "nodes[].learned_len", ["learned_len"]],
  ["paxos", "nodes[].learned[].value_len", ["learned-value"]],
] as const)("the hint of %s for %s holds for every value", ([id, kind, rows]) => {
  const lab = LABS.find((candidate) => candidate.id === id) as Lab;
  const hint = runbookHints(lab).get(kind) ?? "";
  const quoted = lab.runbook
    .filter(({ culprit }) => hint.includes(culprit))
    .map((row) => (hint.includes(`${row.condition}: ${row.culprit}`) ? `if ${row.id}` : row.id));
  expect(quoted).toEqual(rows);
});

test.for([
  ["/* A store. This\npackage does no I/O. */ package /* old */ store", "store"],
  ["// Reads data/*.\r\npackage größe_test // */\r\n", "größe"],
  ["package store; const source = `\npackage other\n//go:build ignore\n`", "store"],
  ["//go:build ignore\n\npackage main\nconst source = `\npackage other`", "conformance"],
])("a Go test next to %j is in the package %s", ([source = "", name]) => {
  const folder = temporaryFolder();
  write(folder, "doc.go", source);
  expect(go.head(folder, '"lab"').split("\n")[0]).toBe(`package ${name}`);
});

test("no file is overwritten, but a test can be added", async () => {
  const lab = join(temporaryFolder(), "store");
  const again = (...words: string[]) => exported("--lab=kv", "--suite=catalogue", lab, ...words);
  expect(await again()).toEqual({
    code: 0,
    stdout: expect.stringContaining(`${lab} has 3 cases.\n`),
    stderr: "",
  });
  expect((await again()).code).toBe(2);
  expect((await again("--test=go")).code).toBe(0);
  write(lab, "assay_test.go", `${read(lab, "assay_test.go")}// mine\n`);
  expect((await again("--test=go")).code).toBe(0);
  expect(read(lab, "assay_test.go")).toMatch(/mine\n$/);
  write(lab, "layout.ksy", "mine");
  expect((await again("--test=rust")).stderr).toContain("layout.ksy already exists, so nothing");
  expect(read(lab, "layout.ksy")).toBe("mine");
  expect(readdirSync(lab).sort()).toEqual([
    "assay_test.go",
    "cases.tsv",
    "golden",
    "lab.yaml",
    "layout.ksy",
  ]);
});

test("adding a test doesn't create a lab.yaml", async () => {
  const lab = join(temporaryFolder(), "store");
  await exported("--lab=kv", lab);
  rmSync(join(lab, "lab.yaml"));
  expect((await exported("--lab=kv", "--test=go", lab)).code).toBe(0);
  expect(existsSync(join(lab, "lab.yaml"))).toBe(false);
});

test("a second lab's test is named after it", async () => {
  const cwd = temporaryFolder();
  const assay = (words: string) => runCli(["export", ...words.split(" ")], { cwd });
  for (const lab of ["one", "My-kv", "old/my.kv"]) {
    await assay(`--lab kv --suite catalogue ${lab}`);
    expect((await assay(`--lab ${lab} --test rust tests`)).code).toBe(0);
  }
  expect((await assay("--lab My-kv --test rust tests")).code).toBe(0);
  expect(readdirSync(join(cwd, "tests")).sort()).toEqual([
    "assay_test.rs",
    "my_kv2_assay_test.rs",
    "my_kv_assay_test.rs",
  ]);
});

test.for(["go", "rust", "cpp"])(
  "a second export keeps the %s test, and regenerates offsets.tsv",
  async (name) => {
    const cwd = temporaryFolder();
    const assay = (words: string) => runCli(["export", ...words.split(" ")], { cwd });
    await assay("--lab kv mykv");
    await assay(`--lab mykv --test ${name} tests`);
    const [file = ""] = readdirSync(join(cwd, "tests"));
    const filled = read(cwd, "tests", file).replace("fill in", "mine");
    write(cwd, `tests/${file}`, filled);
    rmSync(join(cwd, "mykv"), { recursive: true });
    await assay("--lab kv --suite catalogue mykv");
    const { code, stdout } = await assay(`--lab mykv --test ${name} tests`);
    expect([code, /remove|fill in/i.test(stdout)]).toEqual([0, false]);
    expect(readdirSync(join(cwd, "tests"))).toEqual([file]);
    expect(read(cwd, "tests", file)).toBe(filled);
    expect(rowsOf(join(cwd, "mykv"), "total")).toEqual([["3"]]);
  },
);

test("export and offsets.tsv say that digests aren't compared, if the lab has some", async () => {
  const lab = join(temporaryFolder(), "store");
  const again = async () => (await exported("--lab", lab, "--test=go")).stdout;
  await exported("--lab=kv", lab);
  expect(await again()).toContain(ONLY_DUMPS);
  expect(rowsOf(lab, "note")).toEqual([[ONLY_DUMPS]]);
  for (const name of ["A", "B"]) rmSync(join(lab, `golden/${name}.digests`));
  expect(await again()).not.toContain(ONLY_DUMPS);
  expect(rowsOf(lab, "note")).toEqual([]);
});

test("Assay warns if a built-in lab's name shadows a folder", async () => {
  const cwd = temporaryFolder();
  await runCli(["export", "--lab=kv", "--suite=catalogue", "kv"], { cwd });
  expect(await runCli(["expected", "--lab=kv", "--scenario=K01"], { cwd })).toMatchObject({
    code: 0,
    stderr: "# assay: kv means the built-in lab. For the custom lab in ./kv, pass --lab ./kv\n",
  });
});

test("assay record regenerates offsets.tsv, and empties it while a case isn't recorded", async () => {
  const folder = temporaryFolder();
  const lab = join(folder, "store");
  await exported("--lab=kv", "--suite=catalogue", "--test=cpp", lab);
  expect(rowsOf(lab, "case")[0]?.[3]).toContain("/v1/labs/kv/verify?seed=0&ops=3&");

  const fields = "[{id: a, type: b3}, {id: b, type: b13}, {id: c, type: s2be}]";
  write(lab, "layout.ksy", `meta: {id: store}\nseq: ${fields}\n`);
  write(lab, "cases.tsv", "--name 'Old Tom' ''\tK01\n");
  const program = script(folder, "new.sh", "printf abcd");
  expect((await record(lab, program, "--update=*")).code).toBe(0);
  const url = expect.stringContaining("/v1/labs/store/verify?scenario=K01&");
  expect(rowsOf(lab, "case")).toEqual([
    ["K01", "golden/K01.bin", "", url, "--name", "Old Tom", ""],
  ]);
  expect(rowsOf(lab, "field").map((row) => row.slice(0, 4).join(" "))).toEqual([
    "0 1 hex a or b",
    "0 2 hex b",
    "2 4 sbe c",
    "0 4 hex the data",
    "4 20 hex end_of_dump",
  ]);

  appendFileSync(join(lab, "cases.tsv"), "--more\tmore\n");
  expect((await record(lab, program, "--scenario=K01")).stderr).toContain(
    "will fail: golden/more.bin",
  );
  expect(rowsOf(lab, "case")).toEqual([]);
  await record(lab, program);
  expect(rowsOf(lab, "case")).toHaveLength(2);

  const programs = ["--reference", program, "--program", script(folder, "old.sh", "printf abce")];
  await runCli(["random", "--lab", lab, ...programs, "--count=1", "--keep", "--", "--n", "0..1"]);
  expect(rowsOf(lab, "case").map(([name]) => name)).toEqual(["K01", "more", "random-1"]);
});

test("a lab of input files gets an offsets.tsv, unless its options let bytes differ", async () => {
  const lab = temporaryFolder();
  for (const file of ["a.in", "a.out", "b.bad"]) write(lab, file, "00");
  const config = 'assay: 1\ninput: "*.in"\nexpected: "*.out"\nrejected: "*.bad"\n';
  for (const option of ["ignore: [member order]", "as: hex"]) {
    write(lab, "lab.yaml", config + option);
    expect((await exported("--lab", lab, "--test=go")).stderr).toMatch(/lab.yaml: .* may differ/);
  }
  write(lab, "lab.yaml", config);
  expect((await exported("--lab", lab)).code).toBe(0);
  expect(rowsOf(lab, "case").map((row) => row.slice(1, 3))).toEqual([
    ["a.out", "a.in"],
    ["", "b.bad"],
  ]);
});

test.for([
  ["--lab kv", "missing folder"],
  ["--lab kv --test java out", "expected one of go, rust, cpp"],
  ["--lab kv --suite thorugh out", "thorough"],
  [
    "--lab kv orchard/cases.tsv",
    "export: orchard/cases.tsv already exists, so nothing was written; it must be a folder",
  ],
  ["--lab orchard out", "to add a test, pass --test"],
  ["--lab orchard --test go --suite all out", "--suite is for built-in labs"],
  ["--lab orchard --test go out", "differ, but an exported test compares exact bytes"],
] as const)("export %s is refused", async ([words, reason]) => {
  const cwd = temporaryFolder();
  orchardFolder(cwd);
  const ended = await runCli(["export", ...words.split(" ")], { cwd });
  expect(ended).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(reason) });
  expect(existsSync(join(cwd, "out"))).toBe(false);
});
