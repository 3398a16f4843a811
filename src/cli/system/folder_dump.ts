import { statSync } from "node:fs";
import { join } from "node:path";
import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import { EntryError, walkFolder, withEntryErrors } from "../../build/walk_folder.ts";
import { joinFolder } from "../../files/compare/folder_dump.ts";
import { CYCLE, readRegularFile } from "./files.ts";

/**
 * Reads a folder as one dump. Returns null if its files exceed the limit on a dump's size. Throws
 * an EntryError for an unusable link or file.
 */
export function* readFolderDump(folder: string): Work<Buffer | null> {
  const files: { path: string; size: number }[] = [];
  let total = 0;
  for (const { path, kind } of walkFolder(folder)) {
    yield;
    if (kind === "broken") throw new EntryError(path, "a broken link");
    if (kind === "cycle") throw new EntryError(path, CYCLE);
    if (kind !== "file") continue;
    const { size } = withEntryErrors(path, () => statSync(join(folder, path)));
    // Count the name too, because links can make a small folder list any number of empty files.
    total += path.length + size;
    if (total > LIMITS.file_bytes) return null;
    files.push({ path, size });
  }
  const dump = yield* joinFolder(files, ({ path, size }) =>
    withEntryErrors(path, () => readRegularFile(join(folder, path), size)),
  );
  return Buffer.from(dump.buffer);
}
