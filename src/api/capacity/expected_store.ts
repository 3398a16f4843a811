import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { LruCache } from "../../base/lru_cache.ts";
import { release } from "../../base/memory.ts";
import { runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { type Expected, simulateInSlices, toExpectedWithHash } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import { estimateExpectedBytes } from "../../labs/memory_estimates.ts";
import type { AppContext } from "../http/app_env.ts";
import { deploymentOf } from "../http/conditional.ts";
import { StreamedDigest } from "../http/digest.ts";
import type { RequestRunContext } from "./request_run_context.ts";

/** Whether an expected dump was computed for this request or for an earlier one. */
export type CacheStatus = "computed" | "cached";

/** Memory budget for recently used dumps. */
const CACHE_BYTES = 8 * 1024 * 1024;
const recentDumps = new LruCache<Expected>(CACHE_BYTES);
/** Larger dumps don't enter the LRU cache. */
const MAX_ENTRY_BYTES = CACHE_BYTES / 4;
/** Weak references to dumps too large for the LRU cache, so that concurrent requests share them. */
const largeDumps = new Map<string, WeakRef<Expected>>();
/** Once `largeDumps` has this many entries, its dead references are removed. */
const SWEEP_THRESHOLD = 100;

/**
 * Returns a scenario's expected dump from the isolate's cache, or simulates it. Cloudflare's cache
 * isn't enough, because it doesn't cover POST. A large dump is returned with HEAVY_LOCK held, so
 * use `computeForTransfer` if the request must wait for its client afterwards.
 */
export async function getExpectedDump(
  c: AppContext,
  scenario: Scenario,
  runContext: RequestRunContext,
): Promise<{ expected: Expected; cacheStatus: CacheStatus }> {
  const { lab, query, after } = scenario;
  const key = JSON.stringify([deploymentOf(c), lab.id, lab.specification, query, after]);
  // Look the dump up again after waiting, rather than hold memory that isn't counted yet.
  await runContext.beforeUsing(findDump(key)?.dump.buffer.byteLength ?? scenario.weight);
  const shared = findDump(key);
  if (shared !== undefined) {
    cacheDump(key, shared);
    return { expected: shared, cacheStatus: "cached" };
  }

  await runContext.beforeUsing(scenario.weight);
  const dump = await runInSlices(simulateInSlices(scenario), runContext);
  const sha256 = await sha256Of(dump, runContext);
  if (dump.length > LIMITS.cached_dump_bytes) {
    // No other request shares this dump, so free it after the response.
    runContext.onEnd(() => release(dump));
    return { expected: toExpectedWithHash(scenario, dump, sha256), cacheStatus: "computed" };
  }
  // Prefer a copy that another request has cached meanwhile, to share its diagnosis results.
  const expected = findDump(key) ?? toExpectedWithHash(scenario, dump, sha256);
  cacheDump(key, expected);
  return { expected, cacheStatus: "computed" };
}

/** How many bytes to hash before pausing: about ten milliseconds of work. */
const HASH_BYTES_PER_SLICE = 2 * 1024 * 1024;

async function sha256Of(dump: Uint8Array, runContext: RequestRunContext): Promise<string> {
  if (runContext.counter.shouldYieldAfter(unitsOfDump(Math.min(dump.length, HASH_BYTES_PER_SLICE))))
    await runContext.pause();
  if (dump.length <= HASH_BYTES_PER_SLICE) return sha256Hex(dump);
  const digest = new StreamedDigest("sha-256");
  for (let at = 0; at < dump.length; at += HASH_BYTES_PER_SLICE) {
    await digest.write(dump.subarray(at, at + HASH_BYTES_PER_SLICE));
    await runContext.pause();
  }
  return hex(await digest.finish());
}

function findDump(key: string): Expected | undefined {
  return recentDumps.peek(key) ?? largeDumps.get(key)?.deref();
}

function cacheDump(key: string, expected: Expected): void {
  const bytes = estimateExpectedBytes(expected);
  if (bytes <= MAX_ENTRY_BYTES) {
    recentDumps.use(key, expected, bytes);
    return;
  }
  if (largeDumps.size >= SWEEP_THRESHOLD) {
    for (const [other, reference] of largeDumps)
      if (reference.deref() === undefined) largeDumps.delete(other);
  }
  largeDumps.set(key, new WeakRef(expected));
}
