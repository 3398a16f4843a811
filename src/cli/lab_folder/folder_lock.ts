import { join } from "node:path";
import { type HeldLock, type LockOptions, withLockFile } from "../system/lock_file.ts";

/** Runs `work` with permission to change a lab's folder. */
export function withFolderLock<T>(
  folder: string,
  work: (lock: HeldLock) => Promise<T>,
  options: Omit<LockOptions, "describeWait"> = {},
): Promise<T> {
  return withLockFile(join(folder, ".assay-record"), work, {
    ...options,
    describeWait: (owner) => `assay record: waiting for ${owner} to finish recording ${folder}`,
  });
}
