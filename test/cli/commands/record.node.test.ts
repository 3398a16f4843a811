import { readdirSync, readFileSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { splitWords } from "../../../src/base/text/split_words.ts";
import { withFolderLock } from "../../../src/cli/lab_folder/folder_lock.ts";
import { orchardFolder, orchardProgram } from "../lab_folder/orchard_program.ts";
import { BIN_COMMAND, run, runCli, script, temporaryFolder, write } from "../support.ts";

const folder = temporaryFolder();
const reference = orchardProgram(folder, "reference");

const record = (lab: string, program: string, ...options: string[]) =>
  runCli(["record", "--lab", lab, "--program", program, ...options]);

/** The contents of each file in the lab's golden folder, by name. */
function contents(lab: string): Record<string, string> {
  const files = readdirSync(join(lab, "golden"));
  return Object.fromEntries(
    files.map((file) => [file, readFileSync(join(lab, "golden", file), "latin1")]),
  );
}

test("a reference's dumps are stored, and recording again changes nothing", async () => {
  const lab = orchardFolder(folder, "kept");
  const first = await record(lab, reference);
  expect(first).toMatchObject({ code: 0, stderr: "" });
  expect(first.stdout).toContain("new        kept/spring  11 bytes, digests of 30 steps\n");
  const before = contents(lab);
  expect(Object.keys(before).sort()).toEqual([
    ".gitattributes",
    ".gitignore",
    "manifest.json",
    ...["spring", "summer"].flatMap((name) => [`${name}.bin`, `${name}.digests`, `${name}.txt`]),
  ]);
  expect(before["spring.txt"]).toContain("trees[0].height = 15\n");
  expect(JSON.parse(before["manifest.json"] ?? "")).toMatchObject({
    assay: 1,
    program: reference,
    cases: { spring: { flags: "--days 30", size_bytes: 11 } },
  });

  const again = await record(lab, reference);
  expect(again.stdout).toContain("unchanged  kept/spring  11 bytes, only ignored fields differ");
  expect(contents(lab)).toEqual(before);
});

test.each([
  ["sh 'my port.sh'", true],
  ["env sh 'my port.sh' cases.tsv", true],
  ["TOKEN=swordfish sh 'my port.sh'", false],
  ["sh 'my port.sh' swordfish", false],
  ["sh 'my port.sh' --key=swordfish", false],
])("the manifest stores the command %s: %s", async (program, isStored) => {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "-n\ta\n");
  write(lab, "my port.sh", "echo a");
  await runCli(["record", "--lab=.", "--program", program], { cwd: lab });
  expect(JSON.parse(contents(lab)["manifest.json"]).program).toBe(isStored ? program : null);
});

test("a stored revision stays until a recording changes", async () => {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "-n\ta\n");
  await record(lab, "echo a");
  const old = contents(lab)["manifest.json"].replace('"revision": null', '"revision": "c0ffee"');
  write(lab, "golden/manifest.json", old);
  await record(lab, "echo a");
  expect(contents(lab)["manifest.json"]).toBe(old);
  await record(lab, "echo b", "--update=a");
  expect(JSON.parse(contents(lab)["manifest.json"]).revision).toBeNull();
});

test("a dump that the layout doesn't fit is recorded only with --force", async () => {
  const lab = orchardFolder(folder, "logged");
  const logging = script(folder, "logged.sh", `echo loading; ${reference} "$@"`);
  const { code, stdout } = await record(lab, logging);
  expect(code).toBe(2);
  expect(stdout).toContain("layout.ksy doesn't fit the dump: magic at byte 0 ");
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "layout.ksy"]);
  const mute = script(folder, "mute.sh", "case $* in *--digests) exit 2; esac; echo mute");
  expect((await record(lab, mute, "--update=*")).code).toBe(2);
  const updated = await record(lab, mute, "--force", "--scenario", "spring");
  expect(updated.stdout).not.toContain("Commit");
  expect(updated.code).toBe(0);
  expect(updated.stdout).toMatch(/^new +logged\/spring .*layout.ksy doesn't fit the dump/);
});

test("a recorded dump changes only if --update names it", async () => {
  const lab = orchardFolder(folder, "changing");
  await record(lab, reference);
  const before = contents(lab);
  const other = orchardProgram(folder, "other", '[ "$day" -gt 25 ] && height=$((height + 1))');
  const shown = await record(lab, other);
  expect(shown.code).toBe(1);
  expect(shown.stdout).toContain(
    "MISMATCH  changing spring, byte 6: trees[0].height is 16, expected 15\n",
  );
  const bare = await record(lab, other, "--update");
  expect(bare.code).toBe(2);
  expect(contents(lab)).toEqual(before);
  const [forSpring = "", forAll = ""] = shown.stdout.match(/record --lab .*/g) ?? [];
  expect(splitWords(forAll)).toEqual(["record", "--lab", lab, "--program", other, "--update", "*"]);
  expect(bare.stderr).toContain(forAll);

  const updated = await runCli(splitWords(forSpring));
  expect(updated.code).toBe(1);
  const after = contents(lab);
  expect(after["spring.txt"]).toContain("trees[0].height = 16\n");
  expect(after["summer.bin"]).toBe(before["summer.bin"]);
});

test("a changed intermediate state is shown even if the final dump is the same", async () => {
  const lab = orchardFolder(folder, "way");
  await record(lab, reference);
  const other = orchardProgram(folder, "way", '[ "$day" = 12 ] && height=0');
  const { code, stdout } = await record(lab, other, "--scenario", "spring");
  expect(code).toBe(1);
  expect(stdout).toContain(
    "The dump is the same, but the digest of step 11 changed. Step 12 agrees again.\n",
  );
});

test("changed flags update the dump, and a changed layout updates the annotated dump", async () => {
  const lab = orchardFolder(folder, "flags");
  await record(lab, reference);
  const before = contents(lab);
  write(lab, "cases.tsv", "--days 40\tspring\n--days 90\tsummer\n");
  write(lab, "layout.ksy", `${readFileSync(join(lab, "layout.ksy"))}`.replace("height", "size"));
  const { code, stdout } = await record(lab, reference);
  expect(code).toBe(0);
  expect(stdout).toMatch(/updated {4}flags\/spring .*its flags were --days 30/);
  const after = contents(lab);
  expect(after["spring.txt"]).toContain("trees[0].size = 20\n");
  expect(after["summer.txt"]).toContain("trees[0].size = 45\n");
  expect(after["summer.bin"]).toBe(before["summer.bin"]);
});

test("a text dump is stored unchanged, and a dump without a case is reported", async () => {
  const lab = orchardFolder(folder, "texts");
  rmSync(join(lab, "layout.ksy"));
  const text = script(folder, "text.sh", "case $* in *--digests) exit 2; esac; echo height: $2");
  await record(lab, text);
  expect(contents(lab)["spring.txt"]).toBe("height: 30\n");
  write(lab, "cases.tsv", "--days 90\tsummer\n");
  for (const command of ["record", "exam"]) {
    const { code, stderr } = await runCli([command, "--lab", lab, "--program", text]);
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: `# assay ${command}: ${lab}/golden/spring.bin belongs to no case\n`,
    });
  }
  const chosen = await runCli(["exam", "--lab", lab, "--program", text, "--scenario", "summer"]);
  expect(chosen.stderr).toContain("spring.bin belongs to no case");
});

test("digests that can't be read are named, and never ignored", async () => {
  const lab = orchardFolder(folder, "unread");
  const headed = `case $* in *--digests) echo step,hash ;; esac; ${reference} "$@"`;
  const { code, stdout } = await record(lab, script(folder, "headed.sh", headed));
  expect(code).toBe(2);
  expect(stdout).toContain('invalid --digests output: line 1 is "step,hash"; expected a number');
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "layout.ksy"]);

  await record(lab, reference);
  const file = join(lab, "golden/spring.digests");
  write(lab, "golden/spring.digests", `<<<<<<< HEAD\n${readFileSync(file, "utf8")}`);
  const exam = await runCli(["exam", "--lab", lab, "--program", reference]);
  expect(exam.code).toBe(2);
  expect(exam.stdout).toContain(`${file}: line 1 is "<<<<<<< HEAD"; expected a number and a word`);
});

test("two recordings of one folder wait for each other, and keep all cases", {
  tags: "deep",
}, async () => {
  const lab = orchardFolder(folder, "both");
  const log = write(folder, "both.log", "");
  // Block the first recording until the second logs that it is waiting.
  const slow = script(
    folder,
    "slow.sh",
    `until [ -s ${log} ]; do sleep 0.05; done; ${reference} "$@"`,
  );
  const both = await Promise.all(
    ["spring", "summer"].map((name) =>
      run("sh", [
        "-c",
        `${BIN_COMMAND} "$@" 2>>${log}`,
        "sh",
        "record",
        "--lab",
        lab,
        "--program",
        slow,
        "--scenario",
        name,
      ]),
    ),
  );
  expect(both.map(({ code }) => code)).toEqual([0, 0]);
  expect(readFileSync(log, "utf8")).toMatch(
    /^assay record: waiting for process \d+ to finish recording .*\/both\n$/,
  );
  const { cases } = JSON.parse(contents(lab)["manifest.json"] ?? "");
  expect(Object.keys(cases)).toEqual(["spring", "summer"]);
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "golden", "layout.ksy"]);
});

test.each([
  ["was killed", { pid: 2 ** 30, host: hostname() }],
  ["ran in a container that is gone", { pid: 1, host: "elsewhere" }],
])("the lock of a recording that %s doesn't block later ones", async (_, owner) => {
  const place = temporaryFolder();
  write(place, ".assay-record", JSON.stringify(owner));
  expect(
    await withFolderLock(place, async () => readdirSync(place), { staleMilliseconds: 300 }),
  ).toEqual([".assay-record"]);
  expect(readdirSync(place)).toEqual([]);
});

test("a damaged dump is restored", async () => {
  const lab = orchardFolder(folder, "damaged");
  await record(lab, reference);
  write(join(lab, "golden"), "spring.bin", "ORC1");
  const { code, stdout } = await record(lab, reference);
  expect(code).toBe(2);
  expect(stdout).toContain(
    "golden/spring.bin has changed since it was recorded; restore it, or run ",
  );
  const updated = await record(lab, reference, "--update", "s*");
  expect(updated.code).toBe(0);
  expect(contents(lab)["spring.bin"]).toHaveLength(11);
});

test.each([
  ["a crash", "echo 'panic: no seed' >&2; exit 3", "panic: no seed"],
  ["nothing", "exit 0", "printed nothing with --dump"],
  [
    "other heights",
    `echo >>"$0.runs"; printf "ORC1\\1\\1\\\\$(printf %o "$(wc -l <"$0.runs")")\\0"`,
    "trees[0].height changed between two runs. If it may differ",
  ],
  [
    "trees in any order",
    `runs=$0.$2; echo >>"$runs"; set -- 5 7 5; shift $(($(wc -l <"$runs") % 2)); printf "ORC1\\1\\1\\\\$1\\0\\1\\\\$2\\0"`,
    "the order of trees changed between two runs. If they come from a hash map, sort them",
  ],
])("a program that gives %s leaves nothing behind", async (name, body, message) => {
  const lab = orchardFolder(folder, `bad-${name}`);
  const { code, stdout } = await record(lab, script(folder, `bad-${name.length}.sh`, body));
  expect(code).toBe(2);
  expect(stdout).toContain(message);
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "layout.ksy"]);
});

test.each([
  [["--lab", "zab"], "--lab zab isn't a folder; expected one with cases.tsv"],
  [["--lab", `${folder}/none`], "/none: no such folder"],
  [["--lab", folder], "/cases.tsv: no such file; list the cases in it as FLAGS<TAB>NAME"],
])("%j is refused", async (options, message) => {
  const { code, stderr } = await runCli(["record", ...options, "--program", "true"]);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
});

test("--update must name a case", async () => {
  const lab = orchardFolder(folder, "named");
  const { stderr } = await record(lab, reference, "--update", "sprng");
  expect(stderr).toContain("--update sprng matches no case; did you mean spring?");
});

test("a layout that ends before the dump does is named", async () => {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "\tone\n");
  write(lab, "layout.ksy", "meta: {id: t}\nseq: [{id: hp, type: u1}]\n");
  const short = "layout.ksy covers only 1 of 3 bytes; check it with assay annotate\n";
  const recorded = await runCli(["record", "--lab", lab, "--program", "printf abc;:"]);
  expect(recorded).toMatchObject({ code: 0, stdout: expect.stringContaining(`3 bytes, ${short}`) });
  const exam = await runCli(["exam", "--lab", lab, "--program", "printf bbc;:"]);
  expect(exam.stdout).toContain(`  note      ${short}`);
});

/** A program whose dump is `version`. `before` runs before it prints digests. */
const versioned = (version: number, before = ":") =>
  script(
    temporaryFolder(),
    "p.sh",
    `case $* in *--digests) ${before}; echo 0 a${version} ;; *) echo ${version} $2 ;; esac`,
  );

async function customLab(): Promise<string> {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "-n 1\ta\n-n 2\tb\n");
  await record(lab, versioned(1));
  return lab;
}

test.each([
  ["crash", "[ $2 = 2 ] || kill -9 $$"],
  ["crash in their second run", "[ $2 = 2 ] || mkdir $0.ran || kill -9 $$"],
  ["are refused in only one case", "[ $2 = 2 ] || exit 2"],
])("a case keeps all its files if its digests %s", async (_, fault) => {
  const lab = await customLab();
  const { code, stdout } = await record(lab, versioned(2, fault), "--update=*");
  expect([code, stdout.includes("Commit")]).toEqual([2, false]);
  expect(contents(lab)).toMatchObject({
    "a.bin": "1 1\n",
    "a.digests": "0 a1\n",
    "b.bin": "2 2\n",
  });
});

test("only --update removes digests that the program can't regenerate, and says so", async () => {
  const lab = await customLab();
  await record(lab, versioned(1, "exit 2"));
  expect(contents(lab)["a.digests"]).toBeDefined();
  const { stdout } = await record(lab, versioned(1, "exit 2"), "--update=*");
  expect(stdout).toContain("removed the old digests of 2 cases");
  expect(contents(lab)["a.digests"]).toBeUndefined();
});

test("lost digests are an error until they are recorded again", async () => {
  const lab = await customLab();
  const exam = async () => (await runCli(["exam", "--lab", lab, "--program", versioned(1)])).code;
  rmSync(join(lab, "golden/a.digests"));
  expect(await exam()).toBe(2);
  expect((await record(lab, versioned(1, "exit 2"))).code).toBe(2);
  await record(lab, versioned(1));
  expect(await exam()).toBe(0);
});
