import { randomBytes, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TemporaryFolderError } from "../arguments/usage.ts";

/** As many as the curl job writes. They are random, so that no file system can compress them. */
const PROBE_BYTES = 16 * 1024;

/** A full disk, an exhausted quota, and a file size limit. */
const NO_SPACE = ["ENOSPC", "EDQUOT", "EFBIG"];

/** Remembered, because a parallel run may end after the first one's files have freed space. */
let diskFull: TemporaryFolderError | null = null;

/**
 * Throws if a temporary folder has no free space, because a program may then have truncated a file
 * there without noticing. Call this before deleting the program's files, which would free space.
 * Leaves a file in the folder.
 */
export function requireFreeSpace(folder: string): void {
  if (diskFull !== null) throw diskFull;
  try {
    writeFileSync(join(folder, randomUUID()), randomBytes(PROBE_BYTES));
  } catch (error) {
    // Ignore other errors, which say nothing about space: the program may have removed the folder.
    throwIfDiskFull(error);
  }
}

/** Throws a TemporaryFolderError if writing to the temporary folder failed for lack of space. */
export function throwIfDiskFull(error: unknown): void {
  const { code = "" } = error as NodeJS.ErrnoException;
  if (!NO_SPACE.includes(code)) return;
  diskFull = new TemporaryFolderError(
    `${tmpdir()} is full (${code}), so files written there may be truncated; free some disk space, or set TMPDIR`,
  );
  throw diskFull;
}
