// @ts-check
/**
 * Prints the files that a complete installation needs on this machine, one per line. If any package
 * is missing or incomplete, it reports that and exits with 1 instead.
 */
import { findMissingPackages, listNeededFiles } from "./locked_packages.js";

const missing = findMissingPackages(".");
if (missing.length > 0) {
  console.error(`npm has not installed ${missing.join(", ")}; check your registry, then try again`);
  process.exitCode = 1;
} else console.log(listNeededFiles(".").join("\n"));
