/** Decides pairs of files in two folders that need no report: equal files, and dangling links. */

import { closeSync, openSync } from "node:fs";
import { LIMITS } from "../../../base/limits.ts";
import type { PlainResult } from "../../../exam/folders/folder_verdict.ts";
import { describeKind } from "../../../files/compare/folder_dump.ts";
import { fillBuffer } from "../../system/files.ts";

type TwoPaths = readonly [expected: string, actual: string];

const CHUNK_BYTES = 64 * 1024;
/** Reused for all pairs, because allocating costs more than reading a small file. */
const CHUNKS = [Buffer.alloc(CHUNK_BYTES), Buffer.alloc(CHUNK_BYTES)] as const;

/**
 * Whether two files have equal bytes, and `accepts` their beginning. False for files that the full
 * comparison has more to say about: empty, unreadable or very long ones.
 */
export function areEqualFiles(paths: TwoPaths, accepts: (head: Uint8Array) => boolean): boolean {
  const descriptors: number[] = [];
  try {
    for (const path of paths) descriptors.push(openSync(path, "r"));
    for (let size = 0; size <= LIMITS.file_bytes;) {
      const expected = fillBuffer(descriptors[0] as number, CHUNKS[0]);
      const actual = fillBuffer(descriptors[1] as number, CHUNKS[1]);
      if (!expected.equals(actual) || (size === 0 && !accepts(expected))) return false;
      size += expected.length;
      if (expected.length < CHUNK_BYTES) return size > 0 && size <= LIMITS.file_bytes;
    }
    return false;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return false;
  } finally {
    for (const descriptor of descriptors) closeSync(descriptor);
  }
}

/**
 * Compares links whose targets don't exist by their target paths; null if neither file is such a
 * link. It never matches a readable file, because its target may be a dump that wasn't written.
 */
export function compareDanglingLinks(targets: readonly (Uint8Array | null)[]): PlainResult | null {
  if (targets.every((target) => target === null)) return null;
  const [expected, actual] = targets.map(describeKind);
  return expected === actual
    ? { isMatch: true, finding: `is ${actual} in both folders` }
    : { isMatch: false, finding: `is ${actual}, expected ${expected}` };
}
