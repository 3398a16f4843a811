// @ts-check
/** Exits with 0 if node_modules has every package that this machine needs. Otherwise it lists the missing ones. */
import { findMissingPackages } from "./locked_packages.js";

const missing = findMissingPackages(".");
if (missing.length > 0) {
  console.error(`npm has not installed ${missing.join(", ")}; check your registry, then try again`);
  process.exitCode = 1;
}
