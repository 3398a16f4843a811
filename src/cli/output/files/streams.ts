import { readlinkSync } from "node:fs";
import { dirname, resolve } from "node:path";

/**
 * Recognises paths like /dev/stdout. These may be redirected to a CI log, so they must never be
 * truncated.
 */

const STANDARD_STREAMS = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/self|proc\/(?<owner>.+))\/fd\/(?<number>\d+)$/;
/** Linux's limit on chained symlinks, which also ends a cycle. */
const MAX_LINKS = 40;

interface Stream {
  /** null if the stream belongs to another process. */
  readonly descriptor: number | null;
}

/** The stream that a path names, directly or through symlinks; null for any other path. */
export function findStream(file: string): Stream | null {
  let path = resolve(file);
  for (let links = 0; links < MAX_LINKS; links++) {
    if (STANDARD_STREAMS.includes(path)) return { descriptor: STANDARD_STREAMS.indexOf(path) };
    const { owner, number } = DESCRIPTOR_PATH.exec(path)?.groups ?? {};
    if (number !== undefined) return { descriptor: owner === undefined ? Number(number) : null };
    try {
      path = resolve(dirname(path), readlinkSync(path));
    } catch {
      return null;
    }
  }
  return null;
}
