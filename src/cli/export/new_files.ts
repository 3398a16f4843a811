import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { isAbsent, isFile } from "../files.ts";
import { writeFiles } from "../lab_folder/write_files.ts";
import { UsageError } from "../usage.ts";

/** Contents by path. */
export type NewFiles = Map<string, string | Uint8Array>;

/**
 * Writes files, or none if one would replace another. Files that are already there with the same bytes are fine, so that a test can
 * be added later; but something must be written. `renewed` has generated files, which replace their earlier versions.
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

/** The path itself, or the file that stands where one of its folders should be. */
function blockingPath(path: string): string {
  for (let above = path; above !== dirname(above); above = dirname(above)) {
    if (isFile(above)) return above;
  }
  return path;
}
