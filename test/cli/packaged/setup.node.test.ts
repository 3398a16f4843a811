import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT, run, temporaryFolder, write } from "../support.ts";

/**
 * A fake npm. Like the real one, it deletes the old packages, takes a while, and writes its package
 * list last.
 */
const NPM = `#!/bin/bash
echo "$*" >> runs
rm -rf node_modules
sleep 0.3
mkdir -p node_modules/.bin node_modules/a node_modules/@b/c node_modules/node/bin
[ -e no-native ] || mkdir node_modules/@b/native
for package in node_modules/a node_modules/@b/* node_modules/node; do : > $package/package.json; done
: > node_modules/a/cli.js
sed 's|,"node_modules/windows".*|}}|' package-lock.json > node_modules/.package-lock.json
ln -s "${process.execPath}" node_modules/node/bin/node
ln -s ../node/bin/node node_modules/.bin/node
`;

const lockOf = (version: string): string => {
  const at = (integrity: string) => ({ integrity });
  const there = {
    "node_modules/a": { ...at(version), bin: { a: "cli.js" } },
    "node_modules/@b/c": at("1"),
    "node_modules/node": { ...at("1"), bin: { node: "bin/node" } },
  };
  const native = { ...at("1"), optional: true, os: [process.platform], cpu: [process.arch] };
  const elsewhere = {
    "node_modules/windows": { ...native, os: ["win32"] },
    "node_modules/other-cpu": { ...native, cpu: ["mips"] },
    "node_modules/other-libc": { ...native, libc: ["bionic"] },
    "node_modules/wasm-fallback": { ...at("1"), optional: true },
  };
  return JSON.stringify({
    packages: { "": {}, ...there, "node_modules/@b/native": native, ...elsewhere },
  });
};

/** A folder with the scripts and the fake npm. */
function checkout(): string {
  const folder = temporaryFolder();
  symlinkSync(join(ROOT, "scripts"), join(folder, "scripts"));
  write(folder, "package-lock.json", lockOf("1"));
  mkdirSync(join(folder, "bin"));
  chmodSync(write(folder, "bin/npm", NPM), 0o755);
  return folder;
}

const runsIn = (folder: string): number =>
  readFileSync(join(folder, "runs"), "utf8").split("\n").length - 1;

const WHOLE = [0, ["@b", "a", "node", ""]];

async function setup(folder: string): Promise<unknown> {
  const script = `PATH=${folder}/bin:$PATH; . scripts/support/setup.sh; ls node_modules`;
  const { code, stdout } = await run("bash", ["-ec", script], { cwd: folder });
  return [code, stdout.split("\n").filter((line) => !line.includes("..."))];
}

test("of three first runs only one installs, and a broken installation is repaired", async () => {
  const folder = checkout();
  const three = [setup(folder), setup(folder), setup(folder)];
  expect(await Promise.all(three)).toEqual([WHOLE, WHOLE, WHOLE]);
  expect(runsIn(folder)).toBe(1);
  const parts = ["@b/c/package.json", "@b/native", "a/cli.js", ".bin/node", ".package-lock.json"];
  for (const broken of parts) {
    expect(await isRecorded(folder)).toBe(true);
    rmSync(join(folder, "node_modules", broken), { recursive: true });
    expect(await isRecorded(folder), broken).toBe(false);
    expect(await setup(folder)).toEqual(WHOLE);
  }
  expect(runsIn(folder)).toBe(1 + parts.length);
  expect(existsSync(join(folder, "build/node"))).toBe(false);
});

test("a link to the machine's Node doesn't count as the pinned Node", async () => {
  const folder = checkout();
  await setup(folder);
  for (const link of [".bin/node", "node/bin/node"]) rmSync(join(folder, "node_modules", link));
  symlinkSync(process.execPath, join(folder, "node_modules/.bin/node"));
  expect(await setup(folder)).toEqual(WHOLE);
  expect(runsIn(folder)).toBe(2);
});

test("a complete installation with an outdated record isn't installed again", async () => {
  const folder = checkout();
  await setup(folder);
  write(folder, "node_modules/.installed", lockOf("1"));
  expect(await isRecorded(folder)).toBe(false);
  await setup(folder);
  expect([runsIn(folder), await isRecorded(folder)]).toEqual([1, true]);
});

/** The check that bin/assay runs on every start. */
async function isRecorded(folder: string): Promise<boolean> {
  const script = ". scripts/support/installation_record.sh; is_recorded .";
  return (await runInCheckout(folder, script)).code === 0;
}

function runInCheckout(folder: string, script: string) {
  return run("bash", ["-ec", `PATH=${folder}/bin:$PATH; ${script}`], { cwd: folder });
}

function checkoutOnNode(version: string): string {
  const folder = checkout();
  chmodSync(write(folder, "bin/node", `#!/bin/sh\necho v${version}\n`), 0o755);
  return folder;
}

test("an installation in which npm has skipped a native package is not accepted", async () => {
  const folder = checkout();
  write(folder, "no-native", "");
  expect(await runInCheckout(folder, ". scripts/support/setup.sh")).toMatchObject({
    code: 2,
    stderr: "npm has not installed node_modules/@b/native; check your registry, then try again\n",
  });
  expect(existsSync(join(folder, "node_modules/.installed"))).toBe(false);
});

test.each(["setup", "setup_commands"])("%s.sh refuses Node 16 in one line", async (name) => {
  expect(await runInCheckout(checkoutOnNode("16.20.2"), `. scripts/support/${name}.sh`)).toEqual({
    code: 2,
    stdout: "",
    stderr: "assay needs Node 18 or later; this is Node 16.20.2\n",
  });
});

test.each([
  ["18.20.4", false],
  ["20.18.3", false],
  ["20.19.0", true],
  ["21.7.3", false],
  ["22.11.0", false],
  ["22.12.0", true],
  ["24.0.0", true],
])("Node %s can install the native packages: %s", async (version, isRecent) => {
  const script = ". scripts/support/installing.sh; is_node_recent";
  expect((await runInCheckout(checkoutOnNode(version), script)).code).toBe(isRecent ? 0 : 1);
});

test("the bundler still supports the versions that is_node_recent accepts", () => {
  const { packages } = JSON.parse(readFileSync(join(ROOT, "package-lock.json"), "utf8"));
  expect(packages["node_modules/rolldown"].engines.node).toBe("^20.19.0 || >=22.12.0");
});

test("packages are reinstalled if the lockfile's contents change, regardless of timestamps", async () => {
  const folder = checkout();
  await setup(folder);
  const list = join(folder, "package-lock.json");
  utimesSync(list, 2 ** 32, 2 ** 32);
  await setup(folder);
  expect(runsIn(folder)).toBe(1);
  write(folder, "package-lock.json", lockOf("2"));
  utimesSync(list, 0, 0);
  await setup(folder);
  expect(runsIn(folder)).toBe(2);
});

test("a build stays valid until a source's contents change, regardless of timestamps", async () => {
  const folder = temporaryFolder();
  const source = write(folder, "source", "a");
  const stamp = join(folder, "stamp");
  const script = `. ${ROOT}/scripts/support/changed.sh; cd ${folder}
    if changed stamp source; then echo yes; contents source >stamp; else echo no; fi`;
  const isChanged = async () => (await run("bash", ["-ec", script])).stdout.trim();
  const now = Date.now() / 1000;
  const seen: string[] = [];
  for (const [text, ofSource, ofStamp] of [
    ["a", now - 99, null],
    ["a", now - 99, now],
    ["a", now + 99, now],
    ["b", now + 99, now],
    // Simulate a clock that was set back after the build.
    ["b", now - 99, now + 999],
    ["c", now - 99, now + 999],
  ] as const) {
    write(folder, "source", text);
    utimesSync(source, ofSource, ofSource);
    if (ofStamp !== null) utimesSync(stamp, ofStamp, ofStamp);
    seen.push(await isChanged());
  }
  expect(seen).toEqual(["yes", "no", "no", "yes", "no", "yes"]);
});

test("sources that arrive with old dates make a build stale, and a copy of it stays valid", async () => {
  const folder = temporaryFolder();
  const script = `. ${ROOT}/scripts/support/changed.sh
    check() { if changed "$1/stamp" "$1/src"; then echo stale; else echo valid; fi; }
    mkdir -p a/src && echo 1 >a/src/one && echo 2 >a/src/two && contents a/src >a/stamp
    touch -t 202101010000 a/stamp
    cp -a a copy && check copy
    # The check renews the stamp, so the next one doesn't read the sources.
    [ copy/stamp -nt a/stamp ] && echo renewed
    echo 3 >a/src/one && touch -t 202001010000 a/src/one && check a
    touch -t 202101010000 copy/stamp && rm copy/src/two && check copy`;
  const { stdout } = await run("bash", ["-c", script], { cwd: folder });
  expect(stdout.trim().split("\n")).toEqual(["valid", "renewed", "stale", "stale"]);
});
