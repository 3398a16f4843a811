import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";

/**
 * The maximum compressed size of the code loaded at startup, and of each lazy module. Loading code
 * costs CPU time, which is limited.
 */
export const MAX_KIB = 160;
/**
 * The maximum compressed size of all modules together. It leaves a margin, because Cloudflare
 * allows at least 3 MB on every plan
 * (https://developers.cloudflare.com/workers/platform/limits/#worker-size).
 */
export const MAX_TOTAL_KIB = 2048;

/** Compressed sizes in KiB. */
export interface WorkerSize {
  /** The main module with its imports. */
  readonly main: number;
  /** The largest module that is loaded on demand. */
  readonly largest: number;
  /** All modules compressed together, as wrangler counts an upload. */
  readonly all: number;
}

/** The main module and everything that it imports, directly or not. */
function startupModules(folder: string): string[] {
  const modules = ["worker.js"];
  for (const file of modules) {
    const text = readFileSync(join(folder, file), "utf8");
    for (const [, path = ""] of text.matchAll(/(?:from|import) ?["'`](\.[\w./-]+\.js)["'`]/g)) {
      const name = join(dirname(file), path);
      if (!modules.includes(name)) modules.push(name);
    }
  }
  return modules;
}

export function workerSize(folder: string): WorkerSize {
  const kib = (...files: string[]) =>
    gzipSync(Buffer.concat(files.map((file) => readFileSync(join(folder, file))))).length / 1024;
  const main = startupModules(folder);
  const later = globSync("**/*.js", { cwd: folder }).filter((file) => !main.includes(file));
  return {
    main: main.reduce((sum, file) => sum + kib(file), 0),
    largest: Math.max(...later.map((file) => kib(file))),
    all: kib(...main, ...later.toSorted()),
  };
}
