import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT, run, temporaryFolder, write } from "../support.ts";

/**
 * Tests scripts/support/setup_compilers.sh on a PATH that has only fake compilers and a fake apt.
 */

const APT = { "apt-get": 'echo "apt-get $*" >>"$HOME/calls"' };
const SUDO = { sudo: 'case $* in *apt-get*) echo "sudo $*" >>"$HOME/calls" ;; esac' };
const APT_ONLY_SUDO = { sudo: `[ "$2" = apt-get ] || exit 1; ${SUDO.sudo}` };
const COMPILERS = { cargo: "", "g++": "", make: "", cmake: "" };
const TOOLCHAIN = "golang.org/toolchain@v0.0.1-go1.24.9.plan9-arm";

const fakeGo = (version: string) => `case $* in
  version) echo "go version go${version} plan9/arm" ;;
  "env GOHOSTOS") echo plan9 ;;
  "env GOHOSTARCH") echo arm ;;
  "env GOMODCACHE") echo "$HOME" ;;
  "env GOENV") echo "$HOME/go.env" ;;
  "env GOSUMDB") echo "\${GOSUMDB:-sum.golang.org}" ;;
  "env GOROOT") if [ -f go.mod ]; then echo "$HOME/switched"; else echo /installed; fi ;;
  "mod download "*)
    echo "$3 in $PWD" >>"$HOME/calls"
    [ -z "$OFFLINE" ] || exit 1
    mkdir -p "$HOME/$3/bin" "$HOME/$3/pkg/tool/plan9_arm"
    : >"$HOME/$3/bin/go" >"$HOME/$3/pkg/tool/plan9_arm/compile" ;;
esac`;

async function setUp(fakes: Record<string, string>, settings: string[] = [], goEnvFile = "") {
  const home = temporaryFolder();
  const bin = join(home, "fakes");
  mkdirSync(bin);
  for (const name of ["bash", "sed", "chmod", "mkdir"]) {
    const path = execFileSync("bash", ["-c", `type -P ${name}`], { encoding: "utf8" });
    symlinkSync(path.trim(), join(bin, name));
  }
  for (const [name, body] of Object.entries({ id: "echo 1000", ...fakes })) {
    chmodSync(write(bin, name, `#!/bin/sh\n${body}\n`), 0o755);
  }
  write(home, "calls", "");
  write(home, "go.env", goEnvFile);
  const script = `set -euo pipefail; . scripts/support/setup_compilers.sh
    printf %s "$INSTALL_ADVICE" >~/advice; printf %s "\${PATH%%:*}" >~/path`;
  const args = ["-i", `HOME=${home}`, `PATH=${bin}`, ...settings, "bash", "--norc", "-c", script];
  const { code, stdout, stderr } = await run("env", args, { cwd: ROOT });
  expect(code, stderr).toBe(0);
  const read = (name: string) => readFileSync(join(home, name), "utf8").replace(home, "~");
  const calls = read("calls").split("\n").slice(0, -1);
  return { stdout, stderr, calls, advice: read("advice"), path: read("path") };
}

const INSTALL = "apt-get install -y -qq --no-install-recommends cargo golang-go make cmake";

test.each([
  ["root", { id: "echo 0" }, [], ""],
  ["a user in CI", {}, ["CI=true"], "sudo -n env DEBIAN_FRONTEND=noninteractive "],
  ["a user in CI who may sudo only apt-get", APT_ONLY_SUDO, ["CI=true"], "sudo -n "],
])("%s gets the missing compilers from one apt call", async (_, fakes, settings, prefix) => {
  const calls = [`${prefix}apt-get update -qq`, prefix + INSTALL];
  expect(await setUp({ ...APT, ...SUDO, "g++": "", ...fakes }, settings)).toMatchObject({
    calls,
    stdout: `installing: ${calls.join(" && ")}\n`,
    advice: "",
  });
});

test.each([
  ["outside CI", SUDO, []],
  ["with CI=false", SUDO, ["CI=false"]],
  ["without sudo", {}, ["CI=true"]],
  ["if sudo wants a password", { sudo: "exit 1" }, ["CI=true"]],
])("%s, a user gets the command to paste", async (_, fakes, settings) => {
  const advice = `To install the missing packages, run:\n  sudo apt-get update -qq && sudo ${INSTALL}`;
  expect(await setUp({ ...APT, "g++": "", ...fakes }, settings)).toMatchObject({
    calls: [],
    stderr: `${advice}\n`,
    advice,
  });
});

test("without apt, the advice lists the packages", async () => {
  const { advice } = await setUp({ ...COMPILERS, id: "echo 0" });
  expect(advice).toBe("Install your system's equivalents of these Debian packages: golang-go");
});

const DOWNLOAD = [`${TOOLCHAIN} in /`];

test.each([
  ["1.19.8", [], "", DOWNLOAD, `~/${TOOLCHAIN}/bin`],
  ["1.19.8", ["OFFLINE=1"], "", DOWNLOAD, "~/fakes"],
  ["1.19.8", ["GOTOOLCHAIN=local"], "", [], "~/fakes"],
  ["1.19.8", ["GOSUMDB=off"], "", [], "~/fakes"],
  ["1.19.8", [], "GOTOOLCHAIN=local", [], "~/fakes"],
  ["1.22.2", [], "", [], "~/switched/bin"],
  ["1.24.0", [], "", [], "~/fakes"],
])(
  "Go %s is replaced only if it is too old and settings allow it: %j, go.env %j",
  async (version, settings, file, calls, path) => {
    const fakes = { ...APT, ...COMPILERS, id: "echo 0", go: fakeGo(version) };
    expect(await setUp(fakes, settings, file)).toMatchObject({ calls, path });
  },
);
