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
  mkdirSync(target, { recursive: true });
  const isFolder = listFolder(fresh);
  const wasFolder = listFolder(target);
  /** @param {string} name */
  const remove = (name) => rmSync(join(target, name), { recursive: true, force: true });
  for (const name of isFolder.keys()) {
    if (wasFolder.has(name) && wasFolder.get(name) !== isFolder.get(name)) remove(name);
    if (isFolder.get(name)) publishFolder(join(fresh, name), join(target, name));
    else if (name !== entry) renameSync(join(fresh, name), join(target, name));
  }
  if (entry !== undefined) renameSync(join(fresh, entry), join(target, entry));
  for (const name of wasFolder.keys()) if (!isFolder.has(name)) remove(name);
  rmSync(fresh, { recursive: true });
}

/**
 * Maps each name in a folder to whether it is a subfolder.
 * @param {string} folder
 */
function listFolder(folder) {
  const dirents = readdirSync(folder, { withFileTypes: true });
  return new Map(dirents.map((dirent) => [dirent.name, dirent.isDirectory()]));
}
