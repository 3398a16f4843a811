import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { LIMITS } from "../base/limits.ts";

/**
 * Reads a folder as one dump: its files, each after a line with its name and size. Returns null if
 * they exceed the limit on a dump's size.
 */
export function readFolderDump(path: string): Buffer | null {
  const files = filesIn(path);
  const size = files.reduce((sum, file) => sum + statSync(join(path, file)).size, 0);
  if (size > LIMITS.file_bytes) return null;
  return Buffer.concat(
    files.flatMap((file) => {
      const bytes = readFileSync(join(path, file));
      return [Buffer.from(`== ${file}, ${bytes.length} bytes\n`), bytes, Buffer.from("\n")];
    }),
  );
}

/** Lists a folder's files recursively, in an order that doesn't depend on the platform. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort((a, b) => (a < b ? -1 : 1));
}
