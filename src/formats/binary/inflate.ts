import { concatenated } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Decompress, Pace } from "../../base/pace.ts";
import { Broken, TooLarge } from "./broken.ts";
import type { Inflate } from "./node_type.ts";

/** A decoder turns each piece into up to 1000 times as many bytes at once, before we can count them. */
const PIECE_BYTES = 4096;
/** Starting a decoder counts as this many bytes, so that empty files have a limit too. */
const BYTES_OF_A_START = 4096;

/** Unpacks for one comparison, in memory and within its limits. */
export function inflaterFor(pace: Pace | undefined): Inflate {
  const most = pace?.isServed ? LIMITS.served_unpacked_bytes : LIMITS.unpacked_bytes;
  const inAll = pace?.isServed ? LIMITS.served_all_unpacked_bytes : LIMITS.all_unpacked_bytes;
  let left = inAll;
  const spend = async (bytes: number) => {
    left -= bytes;
    if (left < 0)
      throw new TooLarge(
        0,
        `unpacking has reached its limit of ${mib(inAll)} for one comparison, where each packed file adds ${BYTES_OF_A_START / 1024} KiB`,
      );
    if (pace?.pieces.isFull(bytes >>> 3)) await pace.pause();
  };
  return async (bytes, method) => {
    await spend(BYTES_OF_A_START);
    const pieces: Uint8Array[] = [];
    let size = 0;
    const isWhole = await (pace?.decompress ?? decompress)(bytes, method, async (piece) => {
      size += piece.length;
      if (size > most) throw new TooLarge(0, `it unpacks to more than ${mib(most)}`);
      pieces.push(piece);
      await spend(piece.length);
    });
    if (isWhole) return concatenated(pieces);
    // Each platform words its errors in its own way, and a report must be the same on all.
    throw new Broken(0, "the compressed data is damaged, cut off, or followed by other bytes");
  };
}

/** For a decoder that takes no more input while its output waits, as in Node and in browsers. */
const decompress: Decompress = async (bytes, method, take) => {
  const { readable, writable } = new DecompressionStream(method);
  const reader = readable.getReader();
  // A fault also reaches the reader, which reports it.
  const writing = feed(bytes, writable.getWriter()).catch(() => {});
  try {
    for (;;) {
      const read = await reader.read().catch(() => null);
      if (read === null || read.done) return read !== null;
      await take(read.value);
    }
  } finally {
    void Promise.allSettled([reader.cancel(), writing]);
  }
};

async function feed(bytes: Uint8Array, writer: WritableStreamDefaultWriter): Promise<void> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    await writer.write(bytes.subarray(at, at + PIECE_BYTES));
  }
  await writer.close();
}

function mib(bytes: number): string {
  return `${bytes / 2 ** 20} MiB`;
}
