import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, posix, relative } from "node:path";
import { promisify } from "node:util";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { BUILD_ENVIRONMENT } from "../support/build_environment.ts";
import type { PlantedBug } from "./planted_patches.ts";

/** Caches builds and results, keyed by a hash of their sources. It may be deleted at any time. */
export const CACHE_FOLDER = join(PROJECT_ROOT, "build/planted");

/** How to build one program in a copy of a port as quickly as possible, and where to find it. */
interface BuildRecipe {
  readonly command: (program: string, sources: ReadonlyMap<string, string>) => string;
  readonly programs: string;
  /** Matches the port's files that the build needs. */
  readonly sources: RegExp;
}

const BUILDS: Readonly<Record<string, BuildRecipe>> = {
  rust: {
    command: (program) =>
      `cargo build --release --quiet --bin ${program} --config profile.release.opt-level=1 --config profile.release.incremental=true`,
    programs: "target/release",
    sources: /^(src\/|Cargo\.)/,
  },
  go: {
    command: (program) =>
      `GOGC=400 go build -buildvcs=false -ldflags=-w -o build/ ./cmd/${program}`,
    programs: "build",
    sources: /^((cmd|internal)\/.*\.go|go\.mod)$/,
  },
  cpp: {
    command: cppCommand,
    programs: "build",
    sources: /^src\//,
  },
};

const COMPILE = "c++ -std=c++20 -O1 -DNDEBUG -Isrc";

/**
 * Compiles only the files of one lab, and caches each object by a hash of its sources. CMake would
 * compile all labs after a change of a shared header, and again when the change is reverted. The
 * standard headers are precompiled.
 */
function cppCommand(program: string, sources: ReadonlyMap<string, string>): string {
  const own = new RegExp(
    `^src/(${program}|(cluster|${program.replace(/ctl$/, "")})/\\w+|\\w+(?<!ctl))\\.cpp$`,
  );
  const standard = [...new Set([...sources.values()].join("").match(/^#include <\w+>/gm))].sort();
  const header = `build/${cacheKey([COMPILE, ...standard])}.hpp`;
  const buildIfMissing = (target: string, command: string): string =>
    `{ [ -f ${target} ] || { ${command} -o build/part && mv build/part ${target}; }; }`;
  const objects = [...sources.keys()]
    .filter((file) => own.test(file))
    .map((file) => ({ file, object: `build/${cacheKey([COMPILE, ...textsOf(file, sources)])}.o` }));
  return [
    "mkdir -p build",
    buildIfMissing(
      `${header}.gch`,
      `echo '${standard.join("\n")}' >${header} && ${COMPILE} -x c++-header ${header}`,
    ),
    ...objects.map(({ file, object }) =>
      buildIfMissing(object, `${COMPILE} -include ${header} -c ${file}`),
    ),
    `c++ ${objects.map(({ object }) => object).join(" ")} -o build/${program}`,
  ].join(" && ");
}

/** The text of a C++ file, and of all files of the port that it includes, directly or not. */
function textsOf(file: string, sources: ReadonlyMap<string, string>): string[] {
  const files = new Set([file]);
  for (const path of files) {
    for (const [, name = ""] of sources.get(path)?.matchAll(/^#include "(.+)"/gm) ?? []) {
      const beside = posix.join(posix.dirname(path), name);
      files.add(sources.has(beside) ? beside : `src/${name}`);
    }
  }
  return [...files].map((path) => sources.get(path) ?? "");
}

export const PORT_NAMES: readonly string[] = Object.keys(BUILDS);

export interface BuiltProgram {
  readonly program: string;
  /** A hash of the sources that the program was built from. */
  readonly key: string;
}

const run = promisify(execFile);

/**
 * Builds programs one after the other, while the caller does other work. Returns a promise for each
 * planted bug.
 */
export function buildSequentially(
  plants: readonly PlantedBug[],
  labOf: (plant: PlantedBug) => Lab,
) {
  const builds = new Map<PlantedBug, Promise<BuiltProgram>>();
  let last: Promise<unknown> = Promise.resolve();
  for (const plant of plants) {
    const build = last.then(() => buildPlanted(plant, labOf(plant)));
    builds.set(plant, build);
    // The caller gets the error through `builds`. The remaining programs are still built.
    last = build.catch(() => {});
  }
  return builds;
}

/** Builds a port's program for the lab with the planted bug. Rejects with the compiler's output. */
export async function buildPlanted(
  plant: Pick<PlantedBug, "port" | "diff">,
  lab: Lab,
): Promise<BuiltProgram> {
  const build = BUILDS[plant.port] as BuildRecipe;
  const key = cacheKey([lab.program, plant.diff, ...[...readPort(plant.port)].flat()]);
  const program = join(CACHE_FOLDER, "programs", key, lab.program);
  if (existsSync(program)) return { program, key };

  const work = workFolderOf(plant.port);
  await run("sh", ["-c", build.command(lab.program, patchPort(plant))], {
    cwd: work,
    env: BUILD_ENVIRONMENT,
    maxBuffer: 1 << 26,
  });
  mkdirSync(dirname(program), { recursive: true });
  // Copy and then rename, so that stopping the script never leaves a partial program in the cache.
  copyFileSync(join(work, build.programs, lab.program), `${program}.part`);
  renameSync(`${program}.part`, program);
  return { program, key };
}

/** Applies a diff, which may be empty, to a fresh copy of the port. Returns the copy's sources. */
export function patchPort({ port, diff }: Pick<PlantedBug, "port" | "diff">): Map<string, string> {
  const work = workFolderOf(port);
  restore(work, readPort(port));
  const apply = ["apply", `--directory=${relative(PROJECT_ROOT, work)}`, "-"];
  if (diff !== "") execFileSync("git", apply, { cwd: PROJECT_ROOT, input: diff });
  return readPort(port, work);
}

function workFolderOf(port: string): string {
  return join(CACHE_FOLDER, "work", port);
}

function readPort(port: string, folder = join(PROJECT_ROOT, "conformance/ports", port)) {
  return sourcesIn(folder, (BUILDS[port] as BuildRecipe).sources);
}

function sourcesIn(folder: string, wanted: RegExp): Map<string, string> {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const named = files.map((file) => file.replaceAll("\\", "/")).filter((file) => wanted.test(file));
  const paths = named.filter((file) => /\.\w+$/.test(file)).sort();
  return new Map(paths.map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}

/**
 * Resets `work` to `sources`. Writes only files that differ, so that the rest aren't recompiled.
 */
function restore(work: string, sources: ReadonlyMap<string, string>): void {
  const existing = existsSync(work) ? sourcesIn(work, /^(src|cmd|internal)\//) : new Map();
  for (const file of existing.keys()) if (!sources.has(file)) rmSync(join(work, file));
  for (const [file, text] of sources) {
    const path = join(work, file);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

export function cacheKey(parts: readonly string[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${part.length}:${part}`);
  return hash.digest("hex").slice(0, 24);
}

/** A cache key for the contents of all files in these folders of the repository. */
export function keyOfFolders(folders: readonly string[]): string {
  return cacheKey(
    folders.flatMap((folder) => [...sourcesIn(join(PROJECT_ROOT, folder), /./)].flat()),
  );
}
