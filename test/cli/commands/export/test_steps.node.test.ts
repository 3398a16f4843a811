import { appendFileSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { build, PORTS, type Port, programOf } from "../../../../scripts/exam/ports.ts";
import { TEST_PROJECTS, type TestProject } from "../../../../scripts/exam/test_projects.ts";
import { run, runCli, temporaryFolder, write } from "../../support.ts";

type Files = Readonly<Record<string, string>>;

const crate = (name: string, more = "", edition = "2021") =>
  `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "${edition}"\n${more}`;
const CMAKE = "cmake_minimum_required(VERSION 3.20)\nproject(p CXX)\n";
const MODULE = "module p\n\ngo 1.21\n";
const WORKSPACE = {
  "Cargo.toml": '[workspace]\nmembers = [\n  # "old",\n  "crates/*",\n]\nresolver = "2"\n',
  "crates/kv/Cargo.toml": crate("kv"),
  "crates/kv/src/lib.rs": "",
};

interface Layout {
  readonly name: string;
  readonly language: string;
  /** Where the test is exported to. */
  readonly folder: string;
  readonly files: Files;
  /** The files that the printed steps tell the user to edit. */
  readonly edits: readonly string[];
  /**
   * The project's usual test command, which must run the exported test. If absent, `export` must
   * warn.
   */
  readonly usual?: string;
}

const LAYOUTS: readonly Layout[] = [
  {
    name: "a Cargo workspace",
    language: "rust",
    folder: "tests",
    files: WORKSPACE,
    edits: ["crates/kv/Cargo.toml"],
    usual: "cargo test",
  },
  {
    name: "a member of a workspace",
    language: "rust",
    folder: "crates/kv/tests",
    files: WORKSPACE,
    edits: [],
    usual: "cargo test",
  },
  {
    name: "a crate without autotests",
    language: "rust",
    folder: "tests",
    files: { "Cargo.toml": crate("p", "autotests = false\n", "2018"), "src/lib.rs": "" },
    edits: ["Cargo.toml"],
    usual: "cargo test",
  },
  {
    name: "a crate's subfolder",
    language: "rust",
    folder: "tests/it's {a}",
    files: { "Cargo.toml": crate("p", "", "2024"), "tests/assay_test.rs": "" },
    edits: ["Cargo.toml"],
    usual: "cargo test",
  },
  {
    name: "a package above its member",
    language: "rust",
    folder: "kv/tests",
    files: {
      "Cargo.toml": crate("p", '[workspace]\nmembers = ["kv"]\n'),
      "src/lib.rs": "",
      "kv/Cargo.toml": crate("kv"),
    },
    edits: [],
  },
  {
    name: "no crate",
    language: "rust",
    folder: "rust/tests",
    files: {},
    edits: ["rust/Cargo.toml"],
    usual: "cd rust && cargo test",
  },
  {
    name: "a CMake project with tests/",
    language: "cpp",
    folder: "tests",
    files: {
      "CMakeLists.txt": `${CMAKE}add_subdirectory(tests)\n`,
      "tests/CMakeLists.txt": "project(tests CXX)\n",
    },
    edits: ["CMakeLists.txt"],
    usual: "cd build && ctest",
  },
  {
    name: "a CMake project beside another",
    language: "cpp",
    folder: "cpp/my tests",
    files: {
      "CMakeLists.txt": `${CMAKE}# add_subdirectory(cpp)\n`,
      "cpp/CMakeLists.txt": CMAKE,
      "cpp/my tests/CMakeLists.txt": "",
    },
    edits: ["cpp/CMakeLists.txt"],
    usual: "cd cpp/build && ctest",
  },
  {
    name: "no CMake project",
    language: "cpp",
    folder: "cpp/tests",
    files: {},
    edits: ["cpp/CMakeLists.txt"],
    usual: "cd cpp/build && ctest",
  },
  {
    name: "a Go module",
    language: "go",
    folder: "kv",
    files: { "go.mod": MODULE },
    edits: [],
    usual: "go test ./...",
  },
  {
    name: "an old module outside go.work",
    language: "go",
    folder: "b/kv",
    files: {
      "go.work": "go 1.20\nuse (\n\t./a // first\n)\n",
      "a/go.mod": "module a\ngo 1.20\n",
      "b/go.mod": "module b\ngo 1.20\n",
    },
    edits: ["go.work"],
    usual: "go test ./b/...",
  },
  {
    name: "a nested module",
    language: "go",
    folder: "inner",
    files: { "go.mod": MODULE, "inner/go.mod": MODULE },
    edits: [],
  },
  {
    name: "testdata",
    language: "go",
    folder: "testdata/kv",
    files: { "go.mod": MODULE },
    edits: [],
  },
  {
    name: "no module",
    language: "go",
    folder: "go/kv",
    files: {},
    edits: ["go/kv/go.mod"],
    usual: "cd go/kv && go test ./...",
  },
];

const PORT = PORTS.find(({ name }) => name === "go") as Port;
const lab = join(temporaryFolder(), "mykv");
beforeAll(() => runCli(["export", "--lab=kv", lab]));

function append(cwd: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    appendFileSync(join(cwd, path), text);
  }
}

/** Exports a test, and reads the steps as a user would. */
async function exportTest(cwd: string, language: string, folder: string) {
  const { code, stdout } = await runCli(["export", "--lab", lab, "--test", language, folder], {
    cwd,
  });
  expect(code).toBe(0);
  const edits = [
    ...stdout.matchAll(/(?:to the end of (.+)|Create (.+) with .*):\n((?: {2}.*\n)+)/g),
  ];
  return {
    stdout,
    file: /^(?:Wrote|Kept) (.+?_test\.\w+)/m.exec(stdout)?.[1] ?? "",
    added: Object.fromEntries(
      edits.map(([, old, created, lines]) => [old ?? created, lines]),
    ) as Files,
    commands: [...stdout.matchAll(/Run: (.*)/g)].map(([, command = ""]) => command),
  };
}

async function followSteps({ language, folder, files, usual }: Layout): Promise<void> {
  const cwd = temporaryFolder();
  append(cwd, files);
  const { file, added, commands } = await exportTest(cwd, language, folder);
  const shell = async (command: string) => {
    const env = { CTEST_OUTPUT_ON_FAILURE: "1", RUSTFLAGS: "-D warnings" };
    const { code, stdout, stderr } = await run("sh", ["-c", command], { cwd, env });
    return { passes: code === 0, log: stdout + stderr };
  };
  append(cwd, added);
  for (const command of [commands.join(" && "), ...(usual ? [usual] : [])]) {
    expect(await shell(command)).toEqual({
      passes: false,
      log: expect.stringContaining("fill in"),
    });
  }
  expect(await build(PORT)).toBeNull();
  const { fillIn } = TEST_PROJECTS.find((project) => project.language === language) as TestProject;
  write(cwd, file, fillIn(readFileSync(join(cwd, file), "utf8"), programOf(PORT, "kvctl")));
  expect(await shell(commands.at(-1) ?? "")).toEqual({ passes: true, log: expect.any(String) });
}

test("the steps for a Cargo workspace end in a test that fails, and then passes", () =>
  followSteps(LAYOUTS[0] as Layout));

test.for(LAYOUTS.slice(1))(
  "the steps for $name end in a test that fails, and then passes",
  { tags: "deep" },
  followSteps,
);

test.for(LAYOUTS)("export names the files to edit for $name, once", async (layout) => {
  const { language, folder, files, edits, usual } = layout;
  const cwd = temporaryFolder();
  append(cwd, files);
  const { stdout, added, file } = await exportTest(cwd, language, folder);
  expect(Object.keys(added)).toEqual(edits);
  expect(stdout.includes("Found no ")).toBe(Object.keys(files).length === 0);
  expect(/ skips? /.test(stdout)).toBe(usual === undefined);
  append(cwd, added);
  const again = await exportTest(cwd, language, folder);
  expect([again.file, again.added]).toEqual([file, {}]);
  expect(again.stdout).not.toContain(", change ");
});

test("a test already listed in a subfolder's CMakeLists.txt needs only enable_testing()", async () => {
  const cwd = temporaryFolder();
  append(cwd, { "tests/CMakeLists.txt": "" });
  append(cwd, (await exportTest(cwd, "cpp", "tests")).added);
  append(cwd, { "CMakeLists.txt": `${CMAKE}add_subdirectory(tests)\n` });
  const { added, stdout } = await exportTest(cwd, "cpp", "tests");
  expect(added).toEqual({ "CMakeLists.txt": "  enable_testing()\n" });
  expect(stdout).not.toContain(", change ");
});

test("the c++ command runs the test, and is only printed without CMake", {
  tags: "deep",
}, async () => {
  const cwd = temporaryFolder();
  const commandFor = async (folder: string) =>
    /: (.*c\+\+ -.*)/.exec((await exportTest(cwd, "cpp", folder)).stdout)?.[1];
  const ended = await run("sh", ["-c", `${await commandFor("my cpp/tests")}`], { cwd });
  expect(ended).toMatchObject({ code: 1, stderr: "fill in dump\n" });
  append(cwd, { "CMakeLists.txt": CMAKE });
  expect(await commandFor("tests")).toBeUndefined();
});

test("a C++ test without its macro has no main, and the compiler says so", async () => {
  const cwd = temporaryFolder();
  const { file } = await exportTest(cwd, "cpp", "tests");
  write(cwd, "main.cpp", "int main() { return 3; }\n");
  const command = `c++ -std=c++11 -Wall -Wextra -Werror -o unit ${file} main.cpp && ./unit`;
  expect(await run("sh", ["-c", command], { cwd })).toMatchObject({
    code: 3,
    stderr: expect.stringContaining("-DASSAY_MAIN"),
  });
});

test.for(["assay_test", "unit"])(
  "ASSAY_MAIN is defined only for the test's own CMake target: %s",
  async (target) => {
    const cwd = temporaryFolder();
    const file = "tests/assay_test.cpp";
    const lines = `enable_testing()\nadd_executable(${target} ${file})\nadd_test(NAME all COMMAND ${target})\n`;
    append(cwd, { "CMakeLists.txt": CMAKE + lines });
    const { added, stdout } = await exportTest(cwd, "cpp", "tests");
    expect(stdout.match(/(?<=definitions\()\w+/g) ?? []).toEqual(["assay_test"]);
    expect(stdout.includes("add_executable")).toBe(target === "unit");
    append(cwd, added);
    expect((await exportTest(cwd, "cpp", "tests")).added).toEqual({});
  },
);

test("a test exported before its project existed is kept, and export prints the lab's new path", async () => {
  const cwd = temporaryFolder();
  await exportTest(cwd, "rust", "rust/tests");
  append(cwd, { "Cargo.toml": crate("p") });
  const { stdout } = await exportTest(cwd, "rust", "rust/tests");
  const [, actual, expected] = /change "(.*)" to "(.*)"/.exec(stdout) ?? [];
  expect([join(cwd, "rust", `${actual}`), join(cwd, `${expected}`)]).toEqual([lab, lab]);
  expect(readdirSync(join(cwd, "rust/tests"))).toEqual(["assay_test.rs"]);
});
