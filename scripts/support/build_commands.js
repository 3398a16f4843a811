/**
 * Builds the command line into build/commands: generates the simulations with single changes, and bundles. Where not all packages are
 * installed, it first installs the few that it needs. JavaScript, because an older Node runs it.
 */
import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import "../../src/cli/old_node.js";
import { COMMAND_CHUNKS } from "./command_chunks.js";

const ROOT = join(import.meta.dirname, "../..");
const COMMANDS = join(ROOT, "build/commands");
const PACKAGES = join(ROOT, "build/packages");
const hasAll = existsSync(join(ROOT, "node_modules/.installed"));
/** The bundler, the reader of the specification, and what the sources of the command line import. */
const NAMES = ["js-yaml", "marked", "pako", "protobufjs", "rolldown", "zod"];
/** Only the oracle needs them. It isn't started from here. */
const ELSEWHERE = ["miniflare", "vite", "wrangler"];

const begun = new Date();
if (!hasAll) install();
const require = createRequire(join(hasAll ? ROOT : PACKAGES, "package.json"));
const load = (name) => import(pathToFileURL(require.resolve(name)).href);
const { build } = await load("rolldown");
const { dynamicImportVarsPlugin, importGlobPlugin } = await load("rolldown/experimental");

await bundle("src/build/build_mutants.ts", PACKAGES, ["rolldown/utils"]);
const { buildMutants } = await import(pathToFileURL(join(PACKAGES, "build_mutants.js")).href);
await buildMutants();

const fresh = `${COMMANDS}.${process.pid}`;
await bundle("src/cli/start.js", fresh, ELSEWHERE, { codeSplitting: COMMAND_CHUNKS });
// bin/assay takes the bundle for stale if a source is newer, also one that was edited during this build.
utimesSync(join(fresh, "start.js"), begun, begun);
rmSync(COMMANDS, { recursive: true, force: true });
renameSync(fresh, COMMANDS);

// People's scripts call Node here. The installation of all packages puts its own in this place.
if (!hasAll) {
  const node = join(ROOT, "node_modules/.bin/node");
  rmSync(node, { force: true });
  mkdirSync(dirname(node), { recursive: true });
  symlinkSync(process.execPath, node);
}

/** Installs the packages as package-lock.json has them. */
function install() {
  const { packages, ...lock } = JSON.parse(readFileSync(join(ROOT, "package-lock.json"), "utf8"));
  const { devDependencies } = packages[""];
  const own = {
    dependencies: Object.fromEntries(NAMES.map((name) => [name, devDependencies[name]])),
  };
  const kept = { "": own };
  const keep = (name) => {
    const path = `node_modules/${name}`;
    if (path in kept || !(path in packages)) return;
    for (const [other, { dev: _, ...found }] of Object.entries(packages)) {
      if (other === path || other.startsWith(`${path}/`)) kept[other] = found;
    }
    const { dependencies, optionalDependencies } = packages[path];
    for (const each of Object.keys({ ...dependencies, ...optionalDependencies })) keep(each);
  };
  NAMES.forEach(keep);
  const text = JSON.stringify({ ...lock, packages: kept });
  const file = join(PACKAGES, "package-lock.json");
  const isInstalled = existsSync(join(PACKAGES, "node_modules/.package-lock.json"));
  if (isInstalled && readFileSync(file, "utf8") === text) return;
  console.log("installing what the command line needs (npm ci) ...");
  mkdirSync(PACKAGES, { recursive: true });
  writeFileSync(
    join(PACKAGES, "package.json"),
    JSON.stringify({ private: true, type: "module", ...own }),
  );
  writeFileSync(file, text);
  const options = [
    "--dry-run=false",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--loglevel=error",
  ];
  execFileSync("npm", ["ci", ...options], { cwd: PACKAGES, stdio: "inherit" });
}

async function bundle(input, dir, external, output = {}) {
  await build({
    input: join(ROOT, input),
    platform: "node",
    external,
    resolve: { modules: [join(hasAll ? ROOT : PACKAGES, "node_modules")] },
    plugins: [dynamicImportVarsPlugin(), importGlobPlugin()],
    // All files are in one folder, two below the root, so that paths from import.meta.dirname are right.
    output: { dir, entryFileNames: "[name].js", chunkFileNames: "[name]-[hash].js", ...output },
  });
}
