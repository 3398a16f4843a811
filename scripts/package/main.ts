/**
 * `npm run package` builds dist/, the contents of the package; `npm pack` calls it. The folder has
 * the command line, the library and `assay/miniflare` as plain JavaScript that imports only
 * Miniflare, the web UI with the custom labs in labs/, the Worker, and the type declarations.
 *
 * When npm installs Assay from git, it runs this through the script `postprepare` in package.json,
 * because only npm's preparation from git sets _PACOTE_NO_PREPARE_. A script called `prepare` would
 * make npm warn everybody who installs the package.
 */

import { execFileSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin } from "vite";
import { toJSONSchema } from "zod";
import { WEB_UI_FOLDER } from "../../src/build/build_page.ts";
import { LICENSES_FILE, licensePlugins } from "../../src/build/licenses.ts";
import { PROTO_PARSER_ONLY } from "../../src/build/proto_parser_only.ts";
import { WITHOUT_CONFIG_FILES } from "../../src/build/vite_settings.ts";
import { bundle, compatibility, PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { PAGE, SETTINGS, WORKER } from "../../src/cli/packaged/local_oracle.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { COMMAND_CHUNKS } from "../support/command_chunks.js";
import { describePackagedLabs } from "./packaged_labs.ts";
import { declarationsOf } from "./schema_types.ts";

const DIST = join(PROJECT_ROOT, "dist");
const SRC = join(PROJECT_ROOT, "src");

/** Maps modules to their replacements in the package. Paths are relative to src/. */
const REPLACED_MODULES: Readonly<Record<string, string>> = {
  "cli/data_folder.ts": "cli/packaged/data_folder.ts",
  "cli/oracles/local_oracle.ts": "cli/packaged/local_oracle.ts",
};

const replaceModules: Plugin = {
  name: "stand-ins",
  enforce: "pre",
  async resolveId(source, importer) {
    if (importer === undefined) return null;
    const resolved = await this.resolve(source, importer, { skipSelf: true });
    const replacement = REPLACED_MODULES[resolved?.id.replace(`${SRC}/`, "") ?? ""];
    return replacement === undefined ? null : join(SRC, replacement);
  },
};

// Do this before copying the web UI, because it also refreshes the custom labs in that folder.
const worker = await bundle("src/api/worker.ts", (warning) => console.error(`warning: ${warning}`));
rmSync(DIST, { recursive: true, force: true });
await buildCommands();
cpSync(WEB_UI_FOLDER, join(DIST, PAGE), { recursive: true });
addOptionalAssetFiles();
copyWorker(dirname(worker));
shareTables();
writeDeclarations();
writeMiniflareDeclarations();
// Use stderr, because scripts read the tarball's name from the stdout of `npm pack`.
console.error(describePackagedLabs(globSync("dist/**", { cwd: PROJECT_ROOT })));

async function buildCommands(): Promise<void> {
  await build({
    root: PROJECT_ROOT,
    ...WITHOUT_CONFIG_FILES,
    logLevel: "warn",
    publicDir: false,
    plugins: [replaceModules, PROTO_PARSER_ONLY, licensePlugins()],
    ssr: { noExternal: true, external: ["miniflare"] },
    build: {
      ssr: true,
      outDir: DIST,
      target: "node22",
      minify: "oxc",
      rolldownOptions: {
        input: {
          assay: join(SRC, "cli/start.js"),
          library: join(import.meta.dirname, "library_entry.ts"),
          miniflare: join(SRC, "cli/miniflare.ts"),
        },
        output: {
          entryFileNames: "[name].js",
          codeSplitting: COMMAND_CHUNKS,
          chunkFileNames: "chunks/[name]-[hash].js",
          // Keep names readable in stack traces, which users may report.
          keepNames: true,
          banner: (chunk) => (chunk.name === "assay" ? "#!/usr/bin/env node" : ""),
        },
      },
    },
  });
  chmodSync(join(DIST, "assay.js"), 0o755);
}

/**
 * Adds two empty asset files. Miniflare tolerates their absence only if the ENOENT is an
 * `instanceof Error`, and in Jest's sandbox it isn't.
 */
function addOptionalAssetFiles(): void {
  for (const name of [".assetsignore", "_redirects"]) writeFileSync(join(DIST, PAGE, name), "");
}

function copyWorker(folder: string): void {
  const into = dirname(join(DIST, WORKER));
  for (const module of globSync("**/*.js", { cwd: folder })) {
    // Leave out the source map: it is larger than everything else together.
    const code = readFileSync(join(folder, module), "utf8");
    mkdirSync(dirname(join(into, module)), { recursive: true });
    writeFileSync(join(into, module), code.replace(/\n\/\/# sourceMappingURL=.*\n?$/, ""));
  }
  cpSync(join(folder, LICENSES_FILE), join(into, LICENSES_FILE));
  writeFileSync(join(DIST, SETTINGS), `${JSON.stringify(compatibility())}\n`);
}

/**
 * Saves space by making command-line chunks re-export identical Worker modules, which are the large
 * mutation tables.
 */
function shareTables(): void {
  const modules = globSync(join(dirname(WORKER), "modules/*.js"), { cwd: DIST });
  const texts = new Map(modules.map((path) => [readFileSync(join(DIST, path), "utf8"), path]));
  for (const chunk of globSync("chunks/*.js", { cwd: DIST })) {
    const code = readFileSync(join(DIST, chunk), "utf8");
    const same = texts.get(code);
    // Don't share a module with relative imports, which would resolve differently in the other
    // folder.
    if (same === undefined || /["'`]\.\.?\/[\w/-]+\.js["'`]/.test(code)) continue;
    const names = /\bas default\b/.test(code) ? ["*", "{ default }"] : ["*"];
    const lines = names.map((name) => `export ${name} from "../${same}";\n`);
    writeFileSync(join(DIST, chunk), lines.join(""));
  }
}

/**
 * Writes the library's declarations. tsc emits them, except for the report's, which come from its
 * schema.
 */
function writeDeclarations(): void {
  const emitted = join(PROJECT_ROOT, "build/types");
  tsc("-b");
  const read = (path: string): string => readFileSync(join(emitted, path), "utf8");
  const library = read("library.d.ts")
    .replaceAll("./report/schema.ts", "./report.js")
    .replaceAll("./files/diff/compare_options.ts", "./compare_options.js")
    .replaceAll("./base/errors.ts", "./errors.js");
  const left = /^(?:im|ex)port .*from "(?!\.\/(?:report|errors|compare_options)\.js")[^"]*"/m.exec(
    library,
  );
  if (left !== null) throw new Error(`the library's declarations import ${left[0]}`);
  writeFileSync(join(DIST, "library.d.ts"), library);
  writeFileSync(join(DIST, "compare_options.d.ts"), read("files/diff/compare_options.d.ts"));
  writeFileSync(join(DIST, "errors.d.ts"), read("base/errors.d.ts"));
  writeFileSync(join(DIST, "report.d.ts"), declarationsOf("Report", toJSONSchema(reportSchema)));
}

/**
 * Emits the declarations for src/cli/miniflare.ts, since `tsc -b` emits none for src/cli. They
 * import nothing, so the file can be compiled alone.
 */
function writeMiniflareDeclarations(): void {
  const alone = ["--ignoreConfig", "--noCheck", "--noResolve", "--isolatedDeclarations"];
  tsc(...alone, "--declaration", "--emitDeclarationOnly", "--outDir", DIST, "src/cli/miniflare.ts");
}

function tsc(...args: readonly string[]): void {
  execFileSync(join(PROJECT_ROOT, "node_modules/.bin/tsc"), args, {
    cwd: PROJECT_ROOT,
    stdio: ["ignore", "inherit", "inherit"],
  });
}
