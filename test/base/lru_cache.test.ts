import { expect, test } from "vitest";
import { LruCache } from "../../src/base/lru_cache.ts";

test.each([
  [6, ["old", "new"]],
  [10, [undefined, "new"]],
  [11, ["old", undefined]],
])("adding %i bytes to a 10-byte cache that holds 4 leaves %j", (bytes, values) => {
  const cache = new LruCache<string>(10);
  cache.use("a", "old", 4);
  cache.use("b", "new", bytes);
  expect([cache.peek("a"), cache.peek("b")]).toEqual(values);
});
