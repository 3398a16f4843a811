/**
 * Exits with 0 if node_modules has every package in package-lock.json. Compares integrity hashes, because timestamps are wrong after
 * the clock was set back. Must also run on an older Node.
 */
import { existsSync, readFileSync } from "node:fs";

const packagesIn = (file) => JSON.parse(readFileSync(file, "utf8")).packages;

const installed = packagesIn("node_modules/.package-lock.json");
const isInstalled = ([path, { integrity, optional }]) => {
  if (path === "") return true;
  // Optional packages may be for another system.
  if (installed[path] === undefined) return optional === true;
  return installed[path].integrity === integrity && existsSync(path);
};
process.exitCode = Object.entries(packagesIn("package-lock.json")).every(isInstalled) ? 0 : 1;
