import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { UsageError } from "../../arguments/usage.ts";
import { writeFiles } from "../../lab_folder/write_files.ts";
import { isAbsent, isFile } from "../../system/files.ts";

export type NewFiles = Map<string, string | Uint8Array>;

/**
 * Writes `files`, or nothing if one would overwrite another file. Identical files are skipped, so
 * that a test can be added later, but something must be new. `renewed` files always overwrite.
 */
export function writeNewFiles(files: NewFiles, renewed: NewFiles): void {
  const missing = [...files].filter(([path]) => isAbsent(path));
  for (const [path, content] of files) {
    if (isAbsent(path)) continue;
    const isSame = isFile(path) && readFileSync(path).equals(Buffer.from(content));
    if (isSame && missing.length + renewed.size > 0) continue;
    const blocking = blockingPath(path);
    const remedy = blocking === path ? "remove it to export it again" : "it must be a folder";
    throw new UsageError(`${blocking} already exists, so nothing was written; ${remedy}`);
  }
  writeFiles([...renewed, ...missing]);
}

/**
 * Returns the existing file that prevents writing `path`. That is an ancestor that is a file
 * instead of a folder, or else `path` itself.
 */
function blockingPath(path: string): string {
  for (let above = path; above !== dirname(above); above = dirname(above)) {
    if (isFile(above)) return above;
  }
  return path;
}
