import { concatenated } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { RunContext } from "../../../base/run_context.ts";
import { DecodeError, DecodeLimitError } from "./decode_error.ts";
import type { Inflate } from "./node_type.ts";

/** Each file counts as this many extra bytes, which also limits the number of empty files. */
const OVERHEAD_BYTES_PER_FILE = 4096;
/** The base cost of a chunk in work units, so that even empty blocks lead to pauses. */
const UNITS_PER_CHUNK = 1024;

/**
 * Creates the in-memory decompressor for one comparison. It limits the size of each file and of all
 * files together.
 */
export function inflaterFor(runContext: RunContext | undefined): Inflate {
  const max = runContext?.isServed ? LIMITS.served_unpacked_bytes : LIMITS.unpacked_bytes;
  const maxTotal = runContext?.isServed
    ? LIMITS.served_all_unpacked_bytes
    : LIMITS.all_unpacked_bytes;
  let left = maxTotal;
  const spend = async (bytes: number) => {
    left -= bytes;
    if (left < 0)
      throw new DecodeLimitError(
        0,
        `one comparison can unpack at most ${mib(maxTotal)}, counting an extra ${OVERHEAD_BYTES_PER_FILE / 1024} KiB per file`,
      );
    if (runContext?.counter.shouldYieldAfter(UNITS_PER_CHUNK + (bytes >>> 3)))
      await runContext.pause();
  };
  return async (bytes, method) => {
    await spend(OVERHEAD_BYTES_PER_FILE);
    const { Decompressor } = await import("../../../base/decompressor.ts");
    const decompressor = new Decompressor(method);
    const chunks: Uint8Array[] = [];
    let size = 0;
    for (const chunk of decompressor.push(bytes)) {
      size += chunk.length;
      if (size > max) throw new DecodeLimitError(0, `it unpacks to more than ${mib(max)}`);
      chunks.push(chunk.slice());
      await spend(chunk.length);
    }
    if (decompressor.isComplete) return concatenated(chunks);
    throw new DecodeError(
      0,
      "the compressed data is corrupt, truncated, or followed by extra bytes",
    );
  };
}

function mib(bytes: number): string {
  return `${bytes / 2 ** 20} MiB`;
}
