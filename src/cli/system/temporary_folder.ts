import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TemporaryFolderError } from "../arguments/usage.ts";
import { throwIfDiskFull } from "../program/free_space.ts";

/** Creates a folder whose name starts with `prefix`. Throws a TemporaryFolderError if it can't. */
export function makeTemporaryFolder(prefix: string, parent = tmpdir()): string {
  try {
    return mkdtempSync(join(parent, prefix));
  } catch (error) {
    throwIfDiskFull(error);
    const { code } = error as NodeJS.ErrnoException;
    throw new TemporaryFolderError(
      `can't write to ${parent} (${code}); set TMPDIR to a writable folder`,
    );
  }
}

export function removeTemporaryFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // A leftover must not cost the verdict. A program may have made a read-only subfolder, or its
    // detached child may still be writing.
  }
}
