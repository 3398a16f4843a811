import { execFileSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { BuildStamp } from "../../src/build/build_stamp.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { NPMRC } from "../support/locked_packages.js";
import { describePackagedLabs } from "./packaged_labs.ts";

const QUIET = ["--silent", "--no-audit", "--no-fund"];

/** The environment for npm. It puts `node` first on the path, so that npm's scripts use it. */
function environment(node: string): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${dirname(node)}:${process.env["PATH"] ?? ""}` };
}

/** The files of this checkout that git doesn't ignore, including uncommitted ones. */
export function checkoutFiles(): string[] {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--deduplicate"];
  const paths = execFileSync("git", list, { cwd: PROJECT_ROOT, encoding: "utf8" }).split("\0");
  return paths.filter((path) => path !== "" && existsSync(join(PROJECT_ROOT, path)));
}

/** The files in labs/, which are packaged even if git ignores them. */
function customLabFiles(): string[] {
  return globSync("labs/**", { cwd: PROJECT_ROOT })
    .filter((path) => statSync(join(PROJECT_ROOT, path), { throwIfNoEntry: false })?.isFile())
    .sort();
}

/**
 * Packs the package for publishing, unless no file has changed since the last time. Either way,
 * prints which custom labs it includes. Returns the tarball's path.
 */
export function pack(): string {
  const folder = join(PROJECT_ROOT, "build/tarball");
  const tarball = join(folder, "assay.tgz");
  const stamp = new BuildStamp(tarball, [...checkoutFiles(), ...customLabFiles()]);
  if (stamp.isCurrent) {
    const paths = execFileSync("tar", ["-tzf", tarball], { encoding: "utf8", maxBuffer: 1 << 26 });
    console.error(describePackagedLabs(paths.split("\n")));
    return tarball;
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  execFileSync("npm", ["pack", "--silent", "--pack-destination", folder], {
    cwd: PROJECT_ROOT,
    env: environment(process.execPath),
    stdio: ["ignore", "ignore", "inherit"],
  });
  const [file, ...others] = readdirSync(folder);
  if (file === undefined || others.length > 0)
    throw new Error("npm pack didn't write exactly one file");
  renameSync(join(folder, file), tarball);
  stamp.write();
  return tarball;
}

/** Installs a tarball without a network, in a new folder in `base`. Returns the folder. */
export function install(tarball: string, base: string, node = process.execPath): string {
  const folder = mkdtempSync(join(base, "installed-"));
  execFileSync("npm", ["install", ...QUIET, "--offline", "--prefix", folder, tarball], {
    cwd: folder,
    env: environment(node),
    stdio: ["ignore", "ignore", "inherit"],
  });
  return folder;
}

/**
 * Installs another version of Node from the registry, in a new folder in `base`. Returns its path.
 */
export function installNode(version: number | string, base: string, env = process.env): string {
  const folder = mkdtempSync(join(base, "node-"));
  // The package downloads Node in a script. Since version 12, npm only runs scripts that are
  // allowed.
  const allowed = JSON.stringify({ allowScripts: { node: true } });
  writeFileSync(join(folder, "package.json"), allowed);
  writeFileSync(join(folder, ".npmrc"), NPMRC);
  execFileSync("npm", ["install", ...QUIET, "--prefix", folder, `node@${version}`], {
    env,
    stdio: ["ignore", "ignore", "inherit"],
  });
  return join(folder, "node_modules/node/bin/node");
}
