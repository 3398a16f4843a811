import { LIMITS } from "../../base/limits.ts";
import { LruCache } from "../../base/lru_cache.ts";
import type { Expected } from "../../labs/expected.ts";
import { estimateExpectedBytes } from "../../labs/memory_estimates.ts";
import { Suspects } from "./suspects.ts";

/** Most scenarios need less than 1 MB, and the largest published one needs about 6. */
const CACHE_BYTES = 8 * 1024 * 1024;

interface Entry {
  /** The suspects that are held strongly, and count against the budget. */
  readonly kept: Suspects;
  /** All suspects. Held weakly, so any that exceed the budget can be garbage-collected. */
  readonly complete: WeakRef<Suspects>;
}

/**
 * Keeps the suspects of recently diagnosed scenarios for the next wrong submission. They can be
 * thousands of times as large as the expected dump, so they have their own memory budget.
 */
export class SuspectsCache {
  private readonly maxBytes: number;
  private readonly entries: LruCache<Entry, Expected>;

  constructor(maxBytes = CACHE_BYTES) {
    this.maxBytes = maxBytes;
    this.entries = new LruCache(maxBytes);
  }

  /**
   * Removes an expected dump's suspects from the cache and returns them, or creates new ones.
   * Removing them keeps a concurrent diagnosis from using a half-built instance.
   */
  take(expected: Expected, work?: number): Suspects {
    const cached = this.entries.peek(expected);
    this.entries.drop(expected);
    return cached?.complete.deref() ?? cached?.kept ?? new Suspects(expected, work);
  }

  /**
   * Caches suspects. If they exceed the whole budget, keeps only the mutations' hashes, which are
   * small and take longest to compute.
   */
  store(expected: Expected, suspects: Suspects, work?: number): void {
    // A dump this large has no suspects, so caching it would only evict others.
    if (expected.dump.length > LIMITS.diagnosed_dump_bytes) return;
    const keyBytes = estimateExpectedBytes(expected);
    const fits = keyBytes + suspects.estimatedBytes <= this.maxBytes;
    const kept = fits ? suspects : new Suspects(expected, work, suspects.changed);
    const entry = { kept, complete: new WeakRef(suspects) };
    this.entries.use(expected, entry, keyBytes + kept.estimatedBytes);
  }
}
