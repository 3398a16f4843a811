import { createHash } from "node:crypto";
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";

const ROOT = join(import.meta.dirname, "../..");

/** The files in a folder of the checkout, at any depth and in order. A file stands for itself. */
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
 * Remembers from which sources something was built: by their contents, since times are wrong after a clock was set back. Make it
 * before you build, so that a change during the build counts.
 */
export class BuildStamp {
  /** Whether the product is there and was built from today's sources. */
  readonly isCurrent: boolean;
  private readonly file: string;
  private readonly hash: string;

  /** `product` is a path; `sources` are files and folders of the checkout. Throws a system error if it must be built and can't. */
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
    // Builders fail in ways of their own where they can't write.
    mkdirSync(dirname(this.file), { recursive: true });
    accessSync(dirname(this.file), constants.W_OK);
  }

  /** Call this when the product is complete. */
  write(): void {
    writeFileSync(this.file, this.hash);
  }
}
