/**
 * The memory that an isolate's requests share. Each kind has separate pools for medium and large
 * claims, so that ordinary requests don't queue behind large ones. Small claims aren't counted.
 */
import { LIMITS } from "../../base/limits.ts";
import type { Claim, MemoryPool } from "./scheduler.ts";

const MIB = 1024 * 1024;

/**
 * Runs memory-heavy requests one at a time, because two of the largest don't fit in an isolate (see
 * `scripts/worst/main.ts`).
 */
export const HEAVY_LOCK: Claim = { pool: { capacity: 1 }, amount: 1 };

/** Memory for buffered request bodies. */
export const BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
const LARGE_BODY_POOL: MemoryPool = { capacity: LIMITS.held_bodies_bytes };
const SMALL_BODY_BYTES = 64 * 1024;
const MEDIUM_BODY_BYTES = MIB;

/** The claim for a request body of this size; null if it is too small to count. */
export function claimForBody(bytes: number): Claim | null {
  if (bytes <= SMALL_BODY_BYTES) return null;
  return { pool: bytes > MEDIUM_BODY_BYTES ? LARGE_BODY_POOL : BODY_POOL, amount: bytes };
}

const SMALL_WORK_BYTES = MIB;
const MEDIUM_WORK_BYTES = 4 * MIB;
const WORK_POOL: MemoryPool = { capacity: 2 * MEDIUM_WORK_BYTES };
/** Fits the largest dump. A simulation that needs more gets the pool to itself. */
const LARGE_WORK_POOL: MemoryPool = { capacity: LIMITS.dump_bytes };

/**
 * Memory for simulations and comparisons, and for the expected dumps and responses that remain
 * afterwards. Unlike HEAVY_LOCK, a request keeps its share while it waits for its client.
 */
export const WORK_POOLS = [WORK_POOL, LARGE_WORK_POOL] as const;

/** The claim for work, a dump or a response of this size; null if it is too small to count. */
export function claimForWork(bytes: number): Claim | null {
  if (bytes <= SMALL_WORK_BYTES) return null;
  return { pool: bytes > MEDIUM_WORK_BYTES ? LARGE_WORK_POOL : WORK_POOL, amount: bytes };
}
