// @ts-check
/** Plain JavaScript, because the command line's build imports it on an older Node. */
import { mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

/**
 * Moves a finished build from `fresh` into `target`, which other processes may be using. Each file
 * is replaced atomically, so a file that is in both builds is never missing. Files that aren't in
 * the new build are deleted last, because the old entry may refer to them.
 * @param {string} fresh
 * @param {string} target
 * @param {string} [entry] The file that refers to the others. It is moved last.
 */
export function publishFolder(fresh, target, entry) {
  for (const path of moveFiles(fresh, target, entry)) remove(path);
  rmSync(fresh, { recursive: true });
}

/**
 * Moves the files of `fresh` into `target`. Returns the paths that only the old build has.
 * @param {string} fresh
 * @param {string} target
 * @param {string} [entry]
 * @returns {string[]}
 */
function moveFiles(fresh, target, entry) {
  mkdirSync(target, { recursive: true });
  const isFolder = listFolder(fresh);
  const stale = [];
  for (const [name, wasFolder] of listFolder(target)) {
    if (!isFolder.has(name)) stale.push(join(target, name));
    else if (isFolder.get(name) !== wasFolder) remove(join(target, name));
  }
  for (const name of isFolder.keys()) {
    if (isFolder.get(name)) stale.push(...moveFiles(join(fresh, name), join(target, name)));
    else if (name !== entry) renameSync(join(fresh, name), join(target, name));
  }
  if (entry !== undefined) renameSync(join(fresh, entry), join(target, entry));
  return stale;
}

/** @param {string} path */
function remove(path) {
  rmSync(path, { recursive: true, force: true });
}

/**
 * Maps each name in a folder to whether it is a subfolder.
 * @param {string} folder
 */
function listFolder(folder) {
  const dirents = readdirSync(folder, { withFileTypes: true });
  return new Map(dirents.map((dirent) => [dirent.name, dirent.isDirectory()]));
}
