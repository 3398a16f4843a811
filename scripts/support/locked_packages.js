// @ts-check
/**
 * Checks and installs the packages that package-lock.json pins. Plain JavaScript, because it must
 * run on Node 18.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @typedef {{ integrity?: string, optional?: boolean, os?: string[], cpu?: string[],
 *   libc?: string[], bin?: Record<string, string> }} LockedPackage
 */

/** @param {string} file */
const readJson = (file) => JSON.parse(readFileSync(file, "utf8"));

/**
 * The paths of the packages that a folder's lock file lists, but that are missing or incomplete
 * there. Compares integrity hashes, because timestamps are wrong after the clock was set back.
 * @param {string} folder
 */
export function findMissingPackages(folder) {
  const record = join(folder, "node_modules/.package-lock.json");
  const installed = existsSync(record) ? readJson(record).packages : {};
  const missing = listNeededPackages(folder).filter(
    ({ path, integrity, files }) =>
      installed[path]?.integrity !== integrity ||
      !files.every((file) => existsSync(join(folder, file))),
  );
  return missing.map(({ path }) => path);
}

/**
 * The files that {@link findMissingPackages} looks for, relative to the folder.
 * @param {string} folder
 */
export function listNeededFiles(folder) {
  return listNeededPackages(folder).flatMap(({ files }) => files);
}

/**
 * The locked packages that this machine needs. Their `files` include executables, because an
 * install script may have to download them, and `ignore-scripts` skips that.
 * @param {string} folder
 */
function listNeededPackages(folder) {
  /** @type {Record<string, LockedPackage>} */
  const locked = readJson(join(folder, "package-lock.json")).packages;
  const libc = detectLibc();
  return Object.entries(locked)
    .filter(([path, lockedPackage]) => path !== "" && isNeeded(lockedPackage, libc))
    .map(([path, { integrity, bin = {} }]) => {
      const files = ["package.json", ...Object.values(bin)].map((file) => join(path, file));
      return { path, integrity, files };
    });
}

/**
 * Native code comes in one optional package per platform, and the one for this machine is required.
 * npm silently skips it if the download fails, or if the Node that runs npm is too old for it.
 * @param {LockedPackage} lockedPackage
 * @param {string} hostLibc
 */
function isNeeded({ optional, os = [], cpu = [], libc }, hostLibc) {
  if (!optional) return true;
  const isForLibc = libc === undefined || libc.includes(hostLibc);
  return os.includes(process.platform) && cpu.includes(process.arch) && isForLibc;
}

function detectLibc() {
  const { header } = /** @type {{ header: object }} */ (process.report.getReport());
  return "glibcVersionRuntime" in header ? "glibc" : "musl";
}

/** The setting in the repository's .npmrc, which npm doesn't read when it installs elsewhere. */
export const NPMRC = "allow-scripts=\n";

/**
 * Installs some of the repository's packages and their dependencies in a folder of their own,
 * unless they are already there. Exits with 2 if npm fails.
 * @param {{ root: string, folder: string, names: string[], title: string,
 *   runsScripts?: boolean }} subset
 */
export function installSubset({ root, folder, names, title, runsScripts = false }) {
  const lock = readJson(join(root, "package-lock.json"));
  const packages = selectPackages(lock.packages, names);
  const { allowScripts } = readJson(join(root, "package.json"));
  const manifest = { private: true, type: "module", ...packages[""], allowScripts };
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(folder, "package-lock.json"), JSON.stringify({ ...lock, packages }));
  writeFileSync(join(folder, ".npmrc"), NPMRC);
  if (findMissingPackages(folder).length === 0) return;

  console.log(`installing ${title} (npm ci) ...`);
  // These override the user's settings, and those inherited from an npm that runs this script.
  const overrides = [
    "--workspaces=false",
    "--engine-strict=false",
    "--include=optional",
    "--dry-run=false",
    `--ignore-scripts=${!runsScripts}`,
  ];
  const args = ["ci", ...overrides, "--no-audit", "--no-fund", "--loglevel=error"];
  const { error, signal, status } = spawnSync("npm", args, { cwd: folder, stdio: "inherit" });
  // In these two cases, npm hasn't printed a reason itself.
  if (error !== undefined) console.error(`npm could not be started: ${error.message}`);
  if (signal) console.error(`npm was killed by ${signal}`);
  if (status !== 0) process.exit(2);
}

/**
 * The `packages` of a lock file for a project that depends only on `names`.
 * @param {Record<string, Record<string, Record<string, string>>>} packages
 * @param {string[]} names
 */
function selectPackages(packages, names) {
  const versions = names.map((name) => [name, packages[""]?.["devDependencies"]?.[name]]);
  /** @type {Record<string, object>} */
  const selected = { "": { dependencies: Object.fromEntries(versions) } };
  /** @param {string} name */
  const select = (name) => {
    const path = `node_modules/${name}`;
    if (path in selected || packages[path] === undefined) return;
    for (const [other, { dev: _, ...entry }] of Object.entries(packages)) {
      if (other === path || other.startsWith(`${path}/`)) selected[other] = entry;
    }
    const { dependencies, optionalDependencies } = packages[path];
    Object.keys({ ...dependencies, ...optionalDependencies }).forEach(select);
  };
  names.forEach(select);
  return selected;
}
