import { expect, test } from "vitest";
import { inParallel } from "../../../src/cli/system/in_parallel.ts";

test("after an error, no further item is started", async () => {
  const started: number[] = [];
  const slow = Promise.withResolvers<void>();
  const all = inParallel([0, 1, 2], 2, async (item) => {
    started.push(item);
    if (item === 0) throw new Error("first");
    await slow.promise;
  });
  await expect(all).rejects.toThrow("first");
  slow.resolve();
  await new Promise(setImmediate);
  expect(started).toEqual([0, 1]);
});
