import { expect, test } from "vitest";
import { createLinesFeed } from "../../src/api/bodies/lines_body.ts";
import { RequestRunContext } from "../../src/api/capacity/request_run_context.ts";
import { LIMITS } from "../../src/base/limits.ts";

const CHUNK_BYTES = 64 * 1024;
const POOL_CHUNKS = LIMITS.held_bodies_bytes / CHUNK_BYTES;

test.each([
  ["that fits in a body pool is compared once it has arrived", 3, true],
  ["that is larger is compared while the rest arrives", POOL_CHUNKS + 20, false],
])("an event log %s", async (_, count, isCompleteFirst) => {
  const sent = Array.from({ length: count }, (_, i) => i % 256);
  const unsent = [...sent];
  const body = new ReadableStream({
    type: "bytes",
    pull(controller) {
      const byte = unsent.shift();
      if (byte !== undefined) return controller.enqueue(new Uint8Array(CHUNK_BYTES).fill(byte));
      controller.close();
      controller.byobRequest?.respond(0);
    },
  });
  const request = new Request("https://assay.test", { method: "POST", body });
  const runContext = new RequestRunContext(request.signal);
  const received: number[] = [];
  let wasComplete: boolean | undefined;
  const feed = createLinesFeed(request, runContext);
  await feed(async (chunk) => {
    wasComplete ??= unsent.length === 0;
    received.push(chunk[0] as number);
  }).finally(() => runContext.end());
  expect([wasComplete, received]).toEqual([isCompleteFirst, sent]);
});
