// @ts-check
/** Installs only the pinned Node, in build/node. Runs on Node 18, in the repository's root. */
import { installSubset } from "./locked_packages.js";

installSubset({
  root: ".",
  folder: "build/node",
  names: ["node"],
  title: `the pinned Node, because Node ${process.versions.node} is too old`,
  // The package downloads the executable in a script.
  runsScripts: true,
});
