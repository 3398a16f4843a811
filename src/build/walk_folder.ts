import { readdirSync, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

export interface FolderEntry {
  /** Relative to the walked folder, with `/` as the separator. */
  readonly path: string;
  /**
   * A link has its target's kind. It is `broken` if it has no target, and a `cycle` if it points to
   * a parent folder. Pipes, sockets and devices are `special`.
   */
  readonly kind: "file" | "folder" | "special" | "broken" | "cycle";
  readonly isLink: boolean;
}

/** An entry of a folder can't be read. */
export class EntryError extends Error {
  readonly path: string;

  constructor(path: string, reason: string, cause?: unknown) {
    super(reason, { cause });
    this.path = path;
  }
}

interface WalkOptions {
  /** Whether to list a subfolder's contents. */
  readonly enters?: (folder: FolderEntry) => boolean;
  /** Called with the path of each folder and link before it is read. */
  readonly onRead?: ((path: string) => void) | undefined;
}

/**
 * Lists a folder recursively, each subfolder before its contents. Follows links, except cycles.
 * Throws an EntryError if a folder can't be listed.
 */
export function* walkFolder(root: string, options: WalkOptions = {}): Generator<FolderEntry> {
  /** `above` has the real paths of the folder and its parents. */
  function* visit(prefix: string, real: string, above: readonly string[]): Generator<FolderEntry> {
    options.onRead?.(prefix);
    for (const dirent of withEntryErrors(prefix, () =>
      readdirSync(real, { withFileTypes: true }),
    )) {
      const path = prefix + dirent.name;
      const isLink = dirent.isSymbolicLink();
      const location = join(real, dirent.name);
      if (isLink) options.onRead?.(path);
      const target = isLink ? statTarget(location) : dirent;
      if (!target?.isDirectory()) {
        const kind = target === null ? "broken" : target.isFile() ? "file" : "special";
        yield { path, kind, isLink };
        continue;
      }
      const inner = isLink ? withEntryErrors(path, () => realpathSync(location)) : location;
      const entry = { path, kind: above.includes(inner) ? "cycle" : "folder", isLink } as const;
      yield entry;
      if (entry.kind === "folder" && options.enters?.(entry) !== false) {
        yield* visit(`${path}/`, inner, [...above, inner]);
      }
    }
  }
  const real = withEntryErrors("", () => realpathSync(root));
  yield* visit("", real, withParents(real));
}

/** Calls `read`, and turns its error into an EntryError for `path`. */
export function withEntryErrors<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new EntryError(path, (error as Error).message, error);
  }
}

function statTarget(link: string) {
  try {
    return statSync(link);
  } catch {
    return null;
  }
}

function withParents(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))];
}
