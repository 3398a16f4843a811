import { fstatSync, statSync } from "node:fs";

const EXACT = { bigint: true } as const;

/** A key that is equal for all paths and descriptors of a regular file; null for anything else. */
export function fileIdentity(file: string | number): string | null {
  try {
    const stats = typeof file === "number" ? fstatSync(file, EXACT) : statSync(file, EXACT);
    return stats.isFile() ? `${stats.dev} ${stats.ino}` : null;
  } catch {
    return null;
  }
}
