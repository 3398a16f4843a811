import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import { SMALL_BODY_BYTES } from "../capacity/memory_pools.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { announcedBytes, planBody, readBody } from "./body.ts";

/**
 * Feeds posted digests or an event log to a comparison. Comparing may take HEAVY_LOCK, so it starts
 * only once the body has arrived or has filled a body pool. Throws like {@link planBody}.
 */
export function createLinesFeed(request: Request, runContext: RequestRunContext): Feed {
  const plan = planBody(request.headers);
  const announced = announcedBytes(request, plan);
  const maxBytes = Math.min(announced, LIMITS.held_bodies_bytes);
  const feed: Feed = (push) => readBody(request, plan, LIMITS.body_bytes, push);
  return async (push) => {
    const buffered: Uint8Array[] = [];
    let size = 0;
    const flush = async (): Promise<void> => {
      for (const chunk of buffered.splice(0)) {
        await push(chunk);
        releaseLarge(chunk);
      }
    };
    await runContext.receive(feed, async (chunk) => {
      size += chunk.length;
      if (size > maxBytes) {
        await flush();
        return push(chunk);
      }
      if (!Number.isFinite(announced)) await runContext.growBody(size, maxBytes);
      else if (size > SMALL_BODY_BYTES) await runContext.reserveBody(maxBytes);
      buffered.push(chunk.slice());
    });
    await flush();
  };
}
