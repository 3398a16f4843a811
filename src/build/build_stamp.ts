import { createHash } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { writeWhole } from "./write_whole.ts";

const ROOT = join(import.meta.dirname, "../..");

/** Lists the files under a repository path, recursively and sorted. A file lists just itself. */
export function filesIn(path: string): string[] {
  if (!statSync(join(ROOT, path)).isDirectory()) return [path];
  return readdirSync(join(ROOT, path), { withFileTypes: true })
    .flatMap((entry) => {
      const inside = `${path}/${entry.name}`;
      return entry.isDirectory() ? filesIn(inside) : [inside];
    })
    .sort();
}

/**
 * Records a hash of a build's sources, since timestamps fail if the clock is set back. Create it
 * before building, so that an edit during the build invalidates it.
 */
export class BuildStamp {
  /** Whether the output exists and was built from the current sources. */
  readonly isCurrent: boolean;
  private readonly file: string;
  private readonly hash: string;

  /**
   * `product` is the output's path; `sources` are repository paths. Throws if a build is needed but
   * build/stamps isn't writable.
   */
  constructor(product: string, sources: readonly string[]) {
    this.file = join(ROOT, "build/stamps", `${basename(dirname(product))}-${basename(product)}`);
    const hash = createHash("sha256");
    for (const path of sources.flatMap(filesIn)) {
      hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
    }
    this.hash = hash.digest("hex");
    const isBuilt = existsSync(product) && existsSync(this.file);
    this.isCurrent = isBuilt && readFileSync(this.file, "utf8") === this.hash;
    if (this.isCurrent) return;
    // Check write access up front, because each build tool reports that failure differently.
    mkdirSync(dirname(this.file), { recursive: true });
    accessSync(dirname(this.file), constants.W_OK);
  }

  /** Marks the build as complete. */
  write(): void {
    writeWhole(this.file, this.hash);
  }
}
