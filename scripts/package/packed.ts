import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";

const QUIET = ["--silent", "--no-audit", "--no-fund"];

/** The environment for npm. It puts `node` first on the path, so that npm's scripts use it. */
function environment(node: string): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${dirname(node)}:${process.env["PATH"] ?? ""}` };
}

/** Packs the package for publishing, into a new folder in `base`. Returns the tarball's path. */
export function pack(base: string): string {
  const folder = mkdtempSync(join(base, "packed-"));
  execFileSync("npm", ["pack", "--silent", "--pack-destination", folder], {
    cwd: ROOT,
    env: environment(process.execPath),
    stdio: ["ignore", "ignore", "inherit"],
  });
  const [file, ...others] = readdirSync(folder);
  if (file === undefined || others.length > 0)
    throw new Error("npm pack didn't write exactly one file");
  return join(folder, file);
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

/** Installs another version of Node from the registry, in a new folder in `base`. Returns its path. */
export function installNode(version: number, base: string, env = process.env): string {
  const folder = mkdtempSync(join(base, "node-"));
  // The package downloads Node in a script. Since version 12, npm only runs scripts that are allowed.
  const allowed = JSON.stringify({ allowScripts: { node: true } });
  writeFileSync(join(folder, "package.json"), allowed);
  execFileSync("npm", ["install", ...QUIET, "--prefix", folder, `node@${version}`], {
    env,
    stdio: ["ignore", "ignore", "inherit"],
  });
  return join(folder, "node_modules/node/bin/node");
}
