import { readlinkSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** A path such as /dev/stdout names a stream that is already open. It may be redirected to a job's log, so it is never truncated. */

const STANDARD_STREAMS = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/self|proc\/(?<owner>.+))\/fd\/(?<number>\d+)$/;
/** As in Linux. It ends a cycle of symlinks. */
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
