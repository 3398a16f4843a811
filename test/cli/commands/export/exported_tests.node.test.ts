import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run, runCli, temporaryFolder, write } from "../../support.ts";

/**
 * `filled` replaces the stub with code that returns the input's .actual file, or fails if it is
 * missing. It crashes on p.bad.
 */
const LANGUAGES = [
  {
    name: "go",
    crash: { code: 2, message: "panicked" },
    file: "assay_test.go",
    stub: /panic\("fill.*/,
    filled:
      'if strings.HasSuffix(flags[0], "p.bad") { panic("index") }; return os.ReadFile(flags[0] + ".actual")',
    saving: 'return nil, os.WriteFile(flags[0][2:], []byte(os.Getenv("STATE")), 0o600)',
    build: "go test -c -o test assay_test.go",
  },
  {
    name: "rust",
    crash: { code: 101, message: "panicked" },
    file: "assay_test.rs",
    stub: /todo!.*/,
    filled:
      'assert!(!flags[0].ends_with("p.bad")); std::fs::read(flags[0].clone() + ".actual").map_err(|error| error.to_string())',
    saving: 'std::fs::write(&flags[0][2..], std::env::var("STATE").unwrap()).unwrap(); Ok(vec![])',
    build: "rustc --edition 2018 -D warnings --test -o test assay_test.rs",
  },
  {
    name: "cpp",
    crash: { code: 134, message: "threw index; to reject an input, throw AssayRejection" },
    file: "assay_test.cpp",
    stub: /std::cerr << "fill.*\n.*/,
    filled: `if (flags[0] == "lab/p.bad") throw std::out_of_range("index");
      std::ifstream file(flags[0] + ".actual");
      if (!file) throw AssayRejection("no such file");
      return {std::istreambuf_iterator<char>(file), {}};`,
    saving: 'std::ofstream(flags[0].substr(2)) << std::getenv("STATE"); return "";',
    build: "g++ -std=c++17 -DASSAY_MAIN -DNDEBUG -Wall -Wextra -Werror -o test assay_test.cpp",
  },
];

const LAYOUT = `meta: {id: lab}
seq:
  - {id: name, type: str, size: 2, encoding: ASCII}
  - {id: level, type: s2be, -assay-culprit: "100% of\\n{levels}"}
  - {id: count, type: u2le}
`;
const CONFIG =
  'assay: 1\ninput: "*.in"\nexpected: "*.out"\nrejected: ["*.bad", "deep/**/n*.x", "forks/._*"]\nskip: old.bad\n';
const EXPECTED = "ab\xff\xfe\x01\x80";
const WRONG = {
  "a\x01\xff\xfe\x01\x80": '0x1, name is "a\\x01", expected "ab"',
  "ab\xff\xfd\x01\x80":
    "0x3, level is -3, expected -2 size 6 bytes, expected 6 hint 100% of {levels}",
  "ab\xff\xfe\x02\x80": "0x4, count is 32770, expected 32769",
  "ab\xff\xfe\x01": "0x5, count is [01], expected 32769 size 5 bytes, expected 6",
  "": '0x0, name is "", expected "ab"',
  [`${EXPECTED}\n`]: "0x6, end_of_dump is [0a], expected []",
};

test.for(LANGUAGES)(
  "the exported test in $name compares the file at {dump}",
  { tags: "deep" },
  async ({ name, file, stub, saving, build }) => {
    const cwd = temporaryFolder();
    mkdirSync(join(cwd, "lab"));
    write(cwd, "lab/cases.tsv", "-o{dump}\ta");
    write(cwd, "save.sh", 'getopts o: _; printf new >"$OPTARG"');
    await runCli(["record", "--lab=lab", "--program=sh save.sh"], { cwd });
    await runCli(["export", "--lab=lab", "--test", name, "."], { cwd });
    write(cwd, file, readFileSync(join(cwd, file), "utf8").replace(stub, saving));
    expect(await run("sh", ["-c", build], { cwd })).toMatchObject({ code: 0, stderr: "" });
    const passes = async (STATE: string) =>
      (await run("./test", [], { cwd, env: { STATE, TMPDIR: cwd } })).code === 0;
    expect([await passes("new"), await passes("old")]).toEqual([true, false]);
  },
);

test.for(LANGUAGES)(
  "the exported test in $name passes only equal bytes, and says what is wrong",
  { tags: "deep" },
  async ({ name, file, stub, filled, build, crash }) => {
    const cwd = temporaryFolder();
    const lab = join(cwd, "lab");
    mkdirSync(lab);
    const put = (path: string, bytes: string) => write(lab, path, Buffer.from(bytes, "latin1"));
    put("lab.yaml", CONFIG);
    for (const folder of ["a/b", ".git"]) mkdirSync(join(lab, "deep", folder), { recursive: true });
    symlinkSync("../..", join(lab, "deep/a/up"));
    mkdirSync(join(lab, "forks"));
    for (const path of ["forks/._a", "forks/b", "deep/n1.x", "old.bad", "old.bad.actual"])
      put(path, "");
    put("layout.ksy", LAYOUT);
    for (const path of ["a.in", "a.out", "a.in.actual", "b.bad"]) put(path, EXPECTED);
    expect((await runCli(["export", "--lab=lab", "--test", name, "."], { cwd })).code).toBe(0);
    write(cwd, file, readFileSync(join(cwd, file), "utf8").replace(stub, filled));
    expect(await run("sh", ["-c", build], { cwd })).toMatchObject({ code: 0, stderr: "" });
    const failure = async () => {
      const { code, stdout } = await run("./test", [], { cwd, env: { TMPDIR: cwd } });
      return code === 0 ? "" : `failed: ${stdout.replaceAll(/\s+/g, " ")}`;
    };

    put("layout.ksy", LAYOUT.replaceAll("\n", "\r\n"));
    expect(await failure()).toBe("");
    for (const [bytes, words] of Object.entries(WRONG)) {
      put("a.in.actual", bytes);
      const log = await failure();
      expect(log).toContain(`: first divergence at ${words}`);
      const [, saved = ""] = /assay verify --lab '\/\S+\/lab' --scenario a '(.+?)'/.exec(log) ?? [];
      expect(readFileSync(saved, "latin1")).toBe(bytes);
    }
    rmSync(join(lab, "a.in.actual"));
    expect(await failure()).toMatch(/no such file/i);
    put("a.in.actual", EXPECTED);

    const renew = async () => expect((await runCli(["export", "--lab=lab"], { cwd })).code).toBe(0);
    for (const path of ["deep/.git/n.x", "deep/a/n.xy", "deep/m.x"]) put(path, "");
    for (const metadata of ["._a.in", "._a.out", "._b.bad"]) put(metadata, "");
    expect(await failure()).toBe("");
    const hidden = ["._alone.bad", ".b.bad", "forks/._b"];
    for (const path of ["c.bad", "deep/n2.x", "deep/a/b/n.x", ...hidden]) {
      put(path, "");
      expect(await failure()).toContain(`lab/${path} is new; run assay export`);
      await renew();
    }
    const table = readFileSync(join(lab, "golden/offsets.tsv"), "latin1");
    expect(table).toContain("note\tlab.yaml leaves out 1 case\n");
    for (const cut of [
      table.slice(0, table.lastIndexOf("case\t") + 6),
      table.replace(/^case\tc\t.*\n/m, ""),
      table.replace(/^total.*\n/m, ""),
    ]) {
      put("golden/offsets.tsv", cut);
      expect(await failure()).toContain("is incomplete; run assay export --lab lab");
    }
    put("golden/offsets.tsv", table.replace(/^total.*/m, "total\t2"));
    expect(await failure()).toBe("");

    put("lost.out", "");
    await renew();
    expect(await failure()).toContain('an expected output without an input: "lost.out"');
    rmSync(join(lab, "lost.out"));
    put("p.bad", "");
    await renew();
    expect(await failure()).toContain(`p: ${crash.message}`);
    put("lab.yaml", `${CONFIG}rejection-codes: [1, ${crash.code}]\n`);
    await renew();
    expect(await failure()).toBe("");

    put("b.bad.actual", "");
    expect(await failure()).toContain("accepted, but it must be rejected");
    put("a.out", "other");
    expect(await failure()).toContain("lab/a.out has changed");
    rmSync(join(lab, "a.out"));
    expect(await failure()).toContain("can't read lab/a.out");
    put("golden/offsets.tsv", "");
    expect(await failure()).toContain("has no cases");
    rmSync(join(lab, "golden/offsets.tsv"));
    expect(await failure()).toMatch(/can't read lab\/golden\/offsets.tsv.*assay export --lab lab/);
  },
);

test("go test doesn't reuse a cached pass after a lab outside the module has changed", {
  tags: "deep",
}, async () => {
  const cwd = temporaryFolder();
  const module = join(cwd, "go");
  const [{ stub, filled }] = LANGUAGES;
  for (const lab of ["first", "second"]) {
    mkdirSync(join(cwd, lab));
    write(
      cwd,
      `${lab}/lab.yaml`,
      'assay: 1\ninput: "*.in"\nexpected: "*.out"\nrejected: "*.bad"\n',
    );
    for (const file of ["a.in", "a.out", "a.in.actual", "b.bad"])
      write(cwd, `${lab}/${file}`, "old");
    await runCli(["export", "--lab", lab, "--test=go", "go"], { cwd });
  }
  for (const file of readdirSync(module)) {
    write(module, file, readFileSync(join(module, file), "utf8").replace(stub, filled));
  }
  write(module, "go.mod", "module port\n\ngo 1.21\n");
  const goTest = async (...words: string[]) => {
    // Backdate the files, because Go doesn't cache a test that reads recently changed ones.
    for (const path of readdirSync(cwd, { recursive: true }))
      utimesSync(join(cwd, `${path}`), 1, 1);
    return (await run("go", ["test", "./...", ...words], { cwd: module })).stdout;
  };
  await goTest();
  expect(await goTest()).toContain("(cached)");
  write(cwd, "first/c.bad", "");
  expect(await goTest()).toContain("first/c.bad is new");
  rmSync(join(cwd, "first/c.bad"));
  write(cwd, "second/a.out", "newer");
  await runCli(["export", "--lab=second"], { cwd });
  expect(await goTest()).toContain("FAIL: TestAssaySecond/a");
  rmSync(join(cwd, "first/a.in.actual"));
  expect(await goTest("-run=TestAssay$/b")).toContain("no valid input is accepted");
});

test("a Go test builds beside the C++ and Rust tests", async () => {
  const cwd = temporaryFolder();
  write(cwd, "go.mod", "module example\n\ngo 1.21\n");
  const tests = LANGUAGES.flatMap(({ name }) => ["--test", name]);
  expect((await runCli(["export", "--lab", "zab", ...tests, "cases"], { cwd })).code).toBe(0);
  const { stdout, stderr } = await run("go", ["test", "./cases"], { cwd });
  expect(stdout, stderr).toContain("fill in assayDump");
});
