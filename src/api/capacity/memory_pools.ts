/**
 * The memory that an isolate's requests share. A request computes under HEAVY_LOCK, and uses the
 * pools for what it keeps while it waits for its client, so that others can compute meanwhile.
 *
 * Each kind of pool has separate budgets for medium and large claims, so that ordinary requests
 * don't queue behind large ones. Small claims aren't counted.
 *
 * A request waits for another client's transfer only in these cases:
 * - It has to transfer something large too, and there is no room for both. A gzipped or chunked
 *   body counts as the largest that its route buffers once it outgrows the medium pool. A dump,
 *   event log or trace that turns out not to fit is dropped, and computed again once there is room.
 *   Other large responses borrow their memory, and never wait.
 * - It needs more than LOCK_BYTES, and the excess doesn't fit beside the running and queued
 *   transfers. That applies to a `kv` run with about a million operations and many keys, a
 *   five-node ZAB run with over 180,000 proposals, and a diff of over 2.4 MiB of different files.
 * - It needs HEAVY_LOCK, and another client is uploading an event log that is too large to buffer.
 *   The rest of such a log is compared while it arrives, which counts as computing.
 */
import { LIMITS } from "../../base/limits.ts";
import type { Claim, MemoryPool } from "./scheduler.ts";

const MIB = 1024 * 1024;

/**
 * Runs memory-heavy requests one at a time, because two of the largest don't fit in an isolate (see
 * `scripts/worst/main.ts`).
 */
export const HEAVY_LOCK: Claim = { pool: { capacity: 1 }, amount: 1 };
/**
 * The estimated memory that HEAVY_LOCK's holder may use beside other clients' transfers: enough for
 * a million `kv` operations on a few keys. A request that needs more takes the excess from a
 * transfer pool.
 */
export const LOCK_BYTES = 48 * MIB;

/** Memory for buffered request bodies. */
export const BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
export const LARGE_BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
export const SMALL_BODY_BYTES = 64 * 1024;
const MEDIUM_BODY_BYTES = MIB;
/** Bodies of unknown length may fill BODY_POOL only this far, since they may turn out large. */
export const GROWING_BODIES_BYTES = BODY_POOL.capacity / 2;

/** The claim for a request body of this size; null if it is too small to count. */
export function claimForBody(bytes: number): Claim | null {
  if (bytes <= SMALL_BODY_BYTES) return null;
  return { pool: bytes > MEDIUM_BODY_BYTES ? LARGE_BODY_POOL : BODY_POOL, amount: bytes };
}

/** A request may keep a dump or a response of this size without a pool or the lock. */
export const SMALL_RESULT_BYTES = MIB;
const MEDIUM_RESULT_BYTES = 4 * MIB;
const TRANSFER_POOL: MemoryPool = { capacity: 2 * MEDIUM_RESULT_BYTES };
/** Fits the largest dump. */
export const LARGE_TRANSFER_POOL: MemoryPool = { capacity: LIMITS.dump_bytes };

/** Memory for responses being downloaded, and for the expected dumps of uploads in progress. */
export const TRANSFER_POOLS = [TRANSFER_POOL, LARGE_TRANSFER_POOL] as const;

/** The claim on a transfer pool for this many bytes; null if it is too small to count. */
export function claimForTransfer(bytes: number): Claim | null {
  if (bytes <= SMALL_RESULT_BYTES) return null;
  return { pool: bytes > MEDIUM_RESULT_BYTES ? LARGE_TRANSFER_POOL : TRANSFER_POOL, amount: bytes };
}
