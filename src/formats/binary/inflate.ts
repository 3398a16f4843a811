import { concatenated } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Pace } from "../../base/pace.ts";
import { Broken, TooLarge } from "./broken.ts";
import type { Inflate } from "./node_type.ts";

/** A decoder turns each piece into up to 1000 times as many bytes at once, before we can count them. */
const PIECE_BYTES = 4096;
/** Starting a decoder takes as long as unpacking this many bytes. */
const BYTES_OF_A_START = 16 * 1024;
/** All that one comparison unpacks may be so many times the largest file. */
const FILES = 8;

/** Unpacks for one comparison, in memory and within its limits. */
export function inflaterFor(pace: Pace | undefined): Inflate {
  const most = pace?.isServed ? LIMITS.served_unpacked_bytes : LIMITS.unpacked_bytes;
  let left = FILES * most;
  const spend = async (bytes: number) => {
    left -= bytes;
    if (left < 0)
      throw new TooLarge(0, `the files unpack to more than ${mib(FILES * most)} in all`);
    if (pace?.pieces.isFull(bytes >>> 5)) await pace.pause();
  };
  return async (bytes, method) => {
    await spend(BYTES_OF_A_START);
    const { readable, writable } = new DecompressionStream(method);
    const [reader, writer] = [readable.getReader(), writable.getWriter()];
    // A fault also reaches the reader, which reports it.
    const writing = feed(bytes, writer).catch(() => {});
    const pieces: Uint8Array[] = [];
    try {
      for (let size = 0; ; ) {
        const { done, value } = await reader.read().catch(damaged);
        if (done) return concatenated(pieces);
        size += value.length;
        if (size > most) throw new TooLarge(0, `it unpacks to more than ${mib(most)}`);
        pieces.push(value);
        await spend(value.length);
      }
    } finally {
      void Promise.allSettled([reader.cancel(), writing]);
    }
  };
}

async function feed(bytes: Uint8Array, writer: WritableStreamDefaultWriter): Promise<void> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    await writer.write(bytes.subarray(at, at + PIECE_BYTES));
  }
  await writer.close();
}

/** Each platform words its errors in its own way, and a report must be the same on all. */
function damaged(): never {
  throw new Broken(0, "the compressed data is damaged, cut off, or followed by other bytes");
}

function mib(bytes: number): string {
  return `${bytes / 2 ** 20} MiB`;
}
