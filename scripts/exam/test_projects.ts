/** The smallest project in which each exported test runs. */
export interface TestProject {
  /** The value of `--test`, and the project's folder. */
  readonly language: string;
  readonly buildFile: readonly [name: string, text: string];
  readonly test: string;
  /** Fills in the test's stub so that it runs `program`, an absolute path. */
  readonly fillIn: (source: string, program: string) => string;
  /** The command that must run before the test, if any. */
  readonly build?: string;
}

export const TEST_PROJECTS: readonly TestProject[] = [
  {
    language: "go",
    buildFile: ["go.mod", "module port\n\ngo 1.21\n"],
    test: "zab/assay_test.go",
    fillIn: (source, program) =>
      source
        .replace('"os"', '"os"\n"os/exec"')
        .replace(
          /panic\("fill.*/,
          `return exec.Command("${program}", append(flags, "--dump")...).Output()`,
        ),
  },
  {
    language: "rust",
    buildFile: ["Cargo.toml", '[package]\nname = "port"\nversion = "1.0.0"\nedition = "2021"\n'],
    test: "tests/assay_test.rs",
    fillIn: (source, program) =>
      source.replace(
        /todo!.*/,
        `Ok(std::process::Command::new("${program}").args(flags).arg("--dump").output().unwrap().stdout)`,
      ),
  },
  {
    language: "cpp",
    buildFile: ["CMakeLists.txt", "cmake_minimum_required(VERSION 3.20)\nproject(port CXX)\n"],
    test: "tests/assay_test.cpp",
    fillIn: (source, program) =>
      source.replace(
        /std::cerr << "fill.*\n.*/,
        `std::string command = "'${program}'";
    for (const std::string& flag : flags) command += " '" + flag + "'";
    if (std::system((command + " --dump > dump.bin").c_str()) != 0) std::exit(2);
    std::ifstream file("dump.bin", std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};`,
      ),
    build: "cmake . && cmake --build .",
  },
];
