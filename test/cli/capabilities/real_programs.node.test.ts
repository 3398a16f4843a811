import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { ErrorExcerpt } from "../../../src/cli/program/error_excerpt.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { testRows } from "../../support/deep.ts";
import { mutantProgram, ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";

/**
 * Tests Go, Python, Rust and C++ programs in an exam and the curl job. Each prints only the hash,
 * and also has a broken --dump if BROKEN is set.
 */

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const folder = temporaryFolder();
const [A, B] = kv.scenarios.map(({ sha256 }) => sha256);

const SOURCES = {
  "kv.go": `package main
import ("bufio"; "flag"; "fmt"; "os")
func main() {
  seed, dump := flag.Int("seed", 0, ""), new(bool)
  for _, name := range []string{"ops", "keys", "scenario"} { flag.String(name, "", "") }
  if os.Getenv("BROKEN") != "" { dump = flag.Bool("dump", false, "") }
  flag.Parse()
  if *dump { bufio.NewWriter(os.Stdout).WriteString("DSE") } else if *seed == 42 { fmt.Print("${A}") } else { fmt.Print("${B}") }
}`,
  "kv.py": `import argparse, os, sys
parser = argparse.ArgumentParser()
for name in ("seed", "ops", "keys", "scenario"): parser.add_argument("--" + name)
if "BROKEN" in os.environ: parser.add_argument("--dump", action="store_true")
args = parser.parse_args()
sys.stdout.write(b"DSE" if "--dump" in sys.argv else "${A}" if args.seed == "42" else "${B}")`,
  "kv.rs": `fn main() {
  let args: Vec<String> = std::env::args().collect();
  match args.get(9) {
    Some(flag) if flag == "--dump" && std::env::var("BROKEN").is_ok() => print!("{}", args[99]),
    Some(flag) => panic!("unknown flag {}", flag),
    None => print!("{}", if args[2] == "42" { "${A}" } else { "${B}" }),
  }
}`,
  "kv.cc": `#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <string>
int main(int count, char** args) {
  if (count > 9 && std::string(args[9]) == "--dump" && std::getenv("BROKEN")) throw std::out_of_range("no entry");
  if (count > 9) throw std::invalid_argument(args[9]);
  std::fputs(std::atoi(args[2]) == 42 ? "${A}" : "${B}", stdout);
}`,
};

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle();
});
afterAll(() => oracle.stop());

async function onBothRoutes(program: string, { suite = "published", require = "" } = {}) {
  const options = ["--suite", suite, ...(require ? ["--require", require] : [])];
  const exam = await runCli(["exam", "--lab", "kv", "--program", program, ...options]);
  const env = { ORACLE: oracle.url, LAB: "kv", PROGRAM: program, SUITE: suite, REQUIRE: require };
  const job = await run("bash", [JOB], { env });
  return [exam, job].map(({ code, stdout, stderr }) => [code, stdout + stderr]);
}

const passes = (text: string) => [0, 0].map((code) => [code, expect.stringContaining(text)]);
const errors = (text: string) => [2, 1].map((code) => [code, expect.stringContaining(text)]);

testRows(1, [
  ["kv.go", ["go", "build"], "with --dump, the program prints nothing"],
  ["kv.py", [], "TypeError"],
  ["kv.rs", ["rustc"], "index out of bounds"],
  ["kv.cc", ["c++"], "no entry"],
])(
  "%s passes without --dump, but not with a broken one",
  async (name, [compiler, ...args], why) => {
    const source = write(folder, name, SOURCES[name]);
    if (compiler) execFileSync(compiler, [...args, "-o", `${source}.out`, source], { cwd: folder });
    const program = compiler ? `${source}.out` : `python3 ${source}`;
    expect(await onBothRoutes(program)).toEqual(passes("not compared: dump and digests"));
    expect(await onBothRoutes(`env BROKEN=1 ${program}`)).toEqual(errors(why));
    expect(await onBothRoutes(program, { suite: "catalogue" })).toEqual(
      errors("These scenarios need --cut"),
    );
  },
);

const FULL = mutantProgram("kv none");
const withFault = (name: string, fault: string) => script(folder, name, `${fault}\n${FULL} "$@"`);

test("a hex dump fails, and is reported as text instead of raw bytes", async () => {
  const program = withFault(
    "hex.sh",
    `case "$*" in *--dump) ${FULL} "$@" | od -An -vtx1; exit ;; esac`,
  );
  const told = [1, expect.stringContaining("--dump writes text instead of raw bytes")];
  expect(await onBothRoutes(program)).toEqual([told, told]);
});

test("the curl job passes a program with only --dump, unless the hash is required", async () => {
  const program = withFault("dump.sh", `case "$*" in *--dump) ;; *) exit 2 ;; esac`);
  expect((await onBothRoutes(program))[1]).toEqual(passes("not compared: hash")[1]);
  expect((await onBothRoutes(program, { require: "hash" }))[1]).toEqual(
    errors("the hash is required")[1],
  );
});

test.each([
  ["an error of its own", 'echo "Error: $word is broken" >&2; exit 1', "exited with code 1"],
  ["a timeout", "exit 124", "--without dump (in the curl job: WITHOUT=dump)"],
])("--dump isn't unsupported after %s", async (_, action, why) => {
  const unknown = action.replace("is broken", "is unknown");
  const arms = `--dump) ${action} ;; --no-such-flag) ${unknown} ;;`;
  const program = withFault("errs.sh", `for word; do case $word in ${arms} esac; done`);
  expect(await onBothRoutes(program)).toEqual(errors(why));
});

describe("a required flag", () => {
  const require = "dump,digests,cut";

  test("passes if supported, with extra scenarios if the suite doesn't use it", async () => {
    expect(await onBothRoutes(FULL, { require })).toEqual(passes("4 passed"));
  });

  test.each([
    ["--dump", "--dump is required"],
    ["--digests", "--digests is required"],
    ["--cut", "These scenarios need --cut"],
  ])("is an error if it is missing: %s", async (flag, why) => {
    const program = withFault(
      "lacks.sh",
      `case "$*" in *${flag}* | *--no-such-flag*) exit 1 ;; esac`,
    );
    expect(await onBothRoutes(program, { require })).toEqual(errors(why));
    const both = ["--program", FULL, "--program", program];
    expect(
      (await runCli(["exam", "--cross", "--lab=kv", "--require", require, ...both])).code,
    ).toBe(2);
  });

  test("must be known to the lab", async () => {
    expect(await onBothRoutes(FULL, { require: "outage" })).toEqual(errors("can't require"));
  });
});

describe("a crash report buried in stderr", () => {
  test("is found and shown", async () => {
    const program = withFault(
      "logs.sh",
      "(seq 9999; echo 'kv.cc:8:1: runtime error: overflow'; seq 9999) >&2",
    );
    expect(await onBothRoutes(program)).toEqual(errors("| kv.cc:8:1: runtime error: overflow"));
  });

  test.each(["╭─── Traceback (most recent call last) ───╮", "==7== Invalid write of size 1"])(
    "is no refusal: %s",
    async (line) => {
      const crash = `(seq 9999; echo '${line}'; seq 9999) >&2; exit 2`;
      const fault = `case "$*" in *--dump) ${crash} ;; *--no-such-flag*) exit 2 ;; esac`;
      expect(await onBothRoutes(withFault("buried.sh", fault))).toEqual(errors("(crashed)"));
    },
  );

  test.each([1, 7, 4096, 65536])("is kept whole from chunks of %i bytes", (size) => {
    const report = "thread 'main' panicked at src/main.rs:2:5:\nno entry\n";
    const bytes = Buffer.from(`${"log\n".repeat(1020)}${report}${"x".repeat(9999)}`);
    const excerpt = new ErrorExcerpt();
    for (let at = 0; at < bytes.length; at += size) excerpt.push(bytes.subarray(at, at + size));
    expect(`${excerpt}`.split(report)).toHaveLength(2);
    expect(`${excerpt}`.length).toBeLessThan(4400);
  });
});

test.each([
  [
    "a panic in Go",
    "echo 'panic: no flag' >&2; exit 2",
    "broken",
    expect.stringContaining("panicked (panic: no flag)"),
  ],
  ["a refusal under go run", "printf 'no flag\\nexit status 2\\n' >&2; exit 1", "kept", null],
])("contract recognises %s", async (_, answer, outcome, message) => {
  const program = withFault("contract.sh", `case "$*" in *--no-such-flag*) ${answer} ;; esac`);
  const { stdout } = await runCli([
    "contract",
    "--lab=kv",
    "--scenario=A",
    "--format=json",
    "--program",
    program,
  ]);
  expect(JSON.parse(stdout).checks.find(({ id }) => id === "unknown-flag")).toMatchObject({
    outcome,
    message,
  });
});
