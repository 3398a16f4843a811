import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { UNFINISHED } from "../../custom_labs/lab_files.ts";
import { UsageError } from "../arguments/usage.ts";
import { statsOf } from "../system/files.ts";

/** A file to write, or to delete if `content` is null. A function loads large content lazily. */
export type FileChange = readonly [
  path: string,
  content: string | Uint8Array | (() => Uint8Array) | null,
];

/**
 * Writes a lab's files: first all to temporary names, then renames them in order. So a full disk
 * changes nothing, and no file is ever truncated.
 */
export function writeFiles(changes: readonly FileChange[]): void {
  let current = "";
  let isPartial = false;
  try {
    // Go backwards, so that the last file's temporary copy marks an unfinished write throughout.
    for (const [path, content] of changes.toReversed()) {
      if (content === null) continue;
      current = path;
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path + UNFINISHED, typeof content === "function" ? content() : content);
      copyPermissions(path, path + UNFINISHED);
    }
    for (const [path, content] of changes) {
      current = path;
      if (content === null) rmSync(path, { force: true });
      else renameSync(path + UNFINISHED, path);
      isPartial = true;
    }
  } catch (error) {
    if (!isPartial) for (const [path] of changes) discard(path + UNFINISHED);
    throw new UsageError(
      `can't write ${current}: ${(error as Error).message}. Fix that, and run the same command again`,
    );
  }
}

function copyPermissions(from: string, to: string): void {
  const stats = statsOf(from);
  if (stats?.isFile() && stats.mode !== statsOf(to)?.mode) chmodSync(to, stats.mode);
}

function discard(file: string): void {
  try {
    rmSync(file, { force: true });
  } catch {
    // Ignore this: the original error is more useful.
  }
}
