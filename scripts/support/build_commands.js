/**
 * Builds the command line into build/commands: generates the simulations with mutations, then
 * bundles. If the full set of packages isn't installed, it first installs the few that it needs.
 * Plain JavaScript, because it must run on an older Node.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import "../../src/cli/old_node.js";
import { COMMAND_CHUNKS } from "./command_chunks.js";
import { findMissingPackages, installSubset } from "./locked_packages.js";
import { publishBundle } from "./publish_bundle.js";

const ROOT = join(import.meta.dirname, "../..");
const COMMANDS = join(ROOT, "build/commands");
const PACKAGES = join(ROOT, "build/packages");
const isFullInstall = findMissingPackages(ROOT).length === 0;
/** The bundler, the Markdown parser for the specification, and the command line's dependencies. */
const REQUIRED_PACKAGES = [
  "js-yaml",
  "marked",
  "pako",
  "protobufjs",
  "rolldown",
  "tinyglobby",
  "zod",
];
/** Packages that only the oracle needs. This bundle never starts the oracle. */
const ORACLE_PACKAGES = ["miniflare", "vite", "wrangler"];

const startTime = new Date();
const CHECKSUM = `. scripts/support/changed.sh && list_bundled . && contents "\${bundled[@]}"`;
const checksum = execFileSync("bash", ["-c", CHECKSUM], { cwd: ROOT });
if (!isFullInstall) {
  const title = "what the command line needs";
  installSubset({ root: ROOT, folder: PACKAGES, names: REQUIRED_PACKAGES, title });
}
const modules = join(isFullInstall ? ROOT : PACKAGES, "node_modules");
const require = createRequire(join(modules, "../package.json"));
const load = (name) => import(pathToFileURL(require.resolve(name)).href);
const { build } = await load("rolldown");
const { dynamicImportVarsPlugin, importGlobPlugin } = await load("rolldown/experimental");

// Each process writes to folders of its own, because several may be building at once.
const generator = `${PACKAGES}.${process.pid}`;
try {
  await bundle("src/build/build_mutants.ts", generator, ["rolldown/utils"]);
  symlinkSync(modules, join(generator, "node_modules"));
  const { buildMutants } = await import(pathToFileURL(join(generator, "build_mutants.js")).href);
  await buildMutants();
} finally {
  rmSync(generator, { recursive: true, force: true });
}

const fresh = `${COMMANDS}.${process.pid}`;
await bundle("src/cli/start.js", fresh, ORACLE_PACKAGES, { codeSplitting: COMMAND_CHUNKS });
// bin/assay compares this checksum if a source has changed since its time. Backdate it, so that
// edits during this build count too.
writeFileSync(join(fresh, "contents"), checksum);
utimesSync(join(fresh, "contents"), startTime, startTime);
publishBundle(fresh, COMMANDS, "start.js");

// Link Node where users' scripts expect it. A full installation puts the pinned Node there.
if (!existsSync(join(ROOT, "node_modules/node/bin/node"))) {
  const node = join(ROOT, "node_modules/.bin/node");
  rmSync(node, { force: true });
  mkdirSync(dirname(node), { recursive: true });
  symlinkSync(process.execPath, node);
}

async function bundle(input, dir, external, output = {}) {
  await build({
    input: join(ROOT, input),
    platform: "node",
    external,
    resolve: { modules: [modules] },
    plugins: [dynamicImportVarsPlugin(), importGlobPlugin()],
    // Keep all files two levels below the root, so that import.meta.dirname paths still work.
    output: { dir, entryFileNames: "[name].js", chunkFileNames: "[name]-[hash].js", ...output },
  });
}
