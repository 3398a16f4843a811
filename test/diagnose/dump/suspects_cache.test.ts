import { expect, test, vi } from "vitest";
import { finished } from "../../../src/base/work.ts";
import type { Suspects } from "../../../src/diagnose/dump/suspects.ts";
import { SuspectsCache } from "../../../src/diagnose/dump/suspects_cache.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Expected } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { expectedOf } from "../../support/diagnoses.ts";

const SCENARIO = scenarioOfFlags(kv, "--seed 1 --ops 50 --keys 8 --scenario partition");

/** Uses the cache as a diagnosis does. */
function search(cache: SuspectsCache, expected: Expected): Suspects {
  const suspects = cache.take(expected);
  finished(suspects.states());
  finished(suspects.pairs());
  cache.store(expected, suspects);
  return suspects;
}

test("the least recently used suspects are evicted, although their expected dump is still in use", async () => {
  const first = await expectedOf(SCENARIO);
  const [second, third] = [{ ...first }, { ...first }];
  const cache = new SuspectsCache(2.5 * search(new SuspectsCache(), first).estimatedBytes);
  const kept = search(cache, first);
  search(cache, second);
  search(cache, first);
  const newest = search(cache, third);
  expect(cache.take(first)).toBe(kept);
  expect(cache.take(second).estimatedBytes).toBe(0);
  expect(cache.take(third)).toBe(newest);
});

test("oversized suspects are cached until garbage collection, which spares their mutation hashes", async () => {
  const expected = await expectedOf(SCENARIO);
  const cache = new SuspectsCache(32 * 1024);
  const before = search(cache, expected);
  expect(search(cache, expected)).toBe(before);
  const collected = vi.spyOn(WeakRef.prototype, "deref").mockReturnValue(undefined);
  const after = cache.take(expected);
  collected.mockRestore();
  expect(after.estimatedBytes).toBe(0);
  expect(after.changed).toBe(before.changed);
  expect(finished(after.states())).toEqual(finished(before.states()));
});

test("the largest published scenario's suspects stay cached, and their size includes whole buffers", async () => {
  const expected = await expectedOf(scenarioById(kv, "B"));
  const cache = new SuspectsCache();
  const suspects = search(cache, expected);
  expect(cache.take(expected)).toBe(suspects);
  const buffers = new Set(finished(suspects.states()).suspects.map(({ bytes }) => bytes.buffer));
  const bufferBytes = [...buffers].reduce((sum, buffer) => sum + buffer.byteLength, 0);
  expect(suspects.estimatedBytes).toBeGreaterThan(bufferBytes);
});

test("concurrent diagnoses don't share suspects", async () => {
  const expected = await expectedOf(SCENARIO);
  const cache = new SuspectsCache();
  const suspects = search(cache, expected);
  expect(cache.take(expected)).toBe(suspects);
  expect(cache.take(expected)).not.toBe(suspects);
});
