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
import { dirname, join, relative } from "node:path";
import { promisify } from "node:util";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Plant } from "./planted_patches.ts";

/** The folder that keeps builds and results by their sources. It may be deleted at any time. */
export const KEPT = join(ROOT, "build/planted");

/** How to build one program in a copy of a port as quickly as possible, and where to find it. */
interface Build {
  readonly command: (program: string) => string;
  readonly programs: string;
  /** The files of the port that are needed. */
  readonly sources: RegExp;
}

const BUILDS: Readonly<Record<string, Build>> = {
  rust: {
    command: (program) =>
      `cargo build --release --quiet --bin ${program} --config profile.release.opt-level=1 --config profile.release.incremental=true`,
    programs: "target/release",
    sources: /^(src\/|Cargo\.)/,
  },
  go: {
    command: (program) => `go build -buildvcs=false -o build/ ./cmd/${program}`,
    programs: "build",
    sources: /^((cmd|internal)\/.*\.go|go\.mod)$/,
  },
  cpp: {
    // A planted bug may leave unused code.
    command: (program) =>
      `cmake -S . -B build -DSTRICT_WARNINGS=OFF -DCMAKE_CXX_FLAGS_RELEASE='-O1 -DNDEBUG' >&2 && cmake --build build --target ${program} -j2 >&2`,
    programs: "build",
    sources: /^(src\/|CMakeLists)/,
  },
};

export const PORT_NAMES: readonly string[] = Object.keys(BUILDS);

/** A program with a planted bug. */
export interface Built {
  readonly program: string;
  /** Identifies the sources that it was built from. */
  readonly key: string;
}

const run = promisify(execFile);

/** Builds programs one after the other, while the caller does other work. Each promise is of its own program. */
export function builtInTurn(plants: readonly Plant[], labOf: (plant: Plant) => Lab) {
  const builds = new Map<Plant, Promise<Built>>();
  let last: Promise<unknown> = Promise.resolve();
  for (const plant of plants) {
    const build = last.then(() => built(plant, labOf(plant)));
    builds.set(plant, build);
    // Whoever awaits the build gets the error; the others are built all the same.
    last = build.catch(() => {});
  }
  return builds;
}

/** Builds a port's program for the lab with the planted bug. Rejects with the compiler's output. */
export async function built(plant: Plant, lab: Lab): Promise<Built> {
  const build = BUILDS[plant.port] as Build;
  const origin = join(ROOT, "conformance/ports", plant.port);
  const sources = sourcesIn(origin, build.sources);
  const key = keyOf([lab.program, plant.diff, ...[...sources].flat()]);
  const program = join(KEPT, "programs", key, lab.program);
  if (existsSync(program)) return { program, key };

  const work = join(KEPT, "work", plant.port);
  restore(work, sources);
  const applied = ["apply", `--directory=${relative(ROOT, work)}`, "-"];
  execFileSync("git", applied, { cwd: ROOT, input: plant.diff });
  await run("sh", ["-c", build.command(lab.program)], { cwd: work, maxBuffer: 1 << 26 });
  mkdirSync(dirname(program), { recursive: true });
  // Rename it only when it is complete, because the script may be stopped at any time.
  copyFileSync(join(work, build.programs, lab.program), `${program}.part`);
  renameSync(`${program}.part`, program);
  return { program, key };
}

function sourcesIn(folder: string, wanted: RegExp): Map<string, string> {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const named = files.map((file) => file.replaceAll("\\", "/")).filter((file) => wanted.test(file));
  const found = named.filter((file) => /\.\w+$/.test(file)).sort();
  return new Map(found.map((file) => [file, readFileSync(join(folder, file), "utf8")]));
}

/** Only writes files that differ, so that unchanged ones aren't compiled again. */
function restore(work: string, sources: ReadonlyMap<string, string>): void {
  const kept = existsSync(work) ? sourcesIn(work, /^(src|cmd|internal)\//) : new Map();
  for (const file of kept.keys()) if (!sources.has(file)) rmSync(join(work, file));
  for (const [file, text] of sources) {
    const path = join(work, file);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

/** A name that identifies these parts. */
export function keyOf(parts: readonly string[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${part.length}:${part}`);
  return hash.digest("hex").slice(0, 24);
}

/** A name that identifies the contents of all files in these folders of the repository. */
export function keyOfFolders(folders: readonly string[]): string {
  return keyOf(folders.flatMap((folder) => [...sourcesIn(join(ROOT, folder), /./)].flat()));
}
