import { Problem } from "../../base/errors.ts";
import { releaseLarge } from "../../base/memory.ts";
import { InputText } from "../../base/text/input_text.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { announcedBytes, planBody, readBody } from "./body.ts";

/** Initial buffer size for a body of unknown length. */
const INITIAL_BYTES = 16 * 1024;

/**
 * Reads a whole body into memory, waiting for capacity if needed. The buffer is freed when the
 * request ends. `remedy` is the advice for a body that is too large. Throws like {@link readBody}.
 */
export async function readWholeBody(
  request: Request,
  max: number,
  runContext: RequestRunContext,
  remedy: string | null = null,
): Promise<Uint8Array> {
  const plan = planBody(request.headers);
  const announced = announcedBytes(request, plan);
  const isKnown = announced <= max;
  if (isKnown) await runContext.reserveBody(announced);
  let whole = new Uint8Array(isKnown ? announced : INITIAL_BYTES);
  runContext.onEnd(() => releaseLarge(whole));
  let length = 0;
  const take = async (chunk: Uint8Array): Promise<void> => {
    const needed = length + chunk.length;
    if (needed > whole.length) {
      // Grow to a power of two, so that spare capacity never moves a body to a larger pool.
      const capacity = Math.min(max, 2 ** Math.ceil(Math.log2(needed)));
      await runContext.growBody(capacity, max);
      whole = new Uint8Array(whole.buffer.transfer(capacity));
    }
    whole.set(chunk, length);
    length = needed;
  };
  const feed: Feed = (push) => readBody(request, plan, max, push);
  await runContext.receive(feed, take).catch((error) => {
    if (remedy === null || !(error instanceof Problem) || error.code !== "body-too-large") {
      throw error;
    }
    const detail = `the body has more than ${max} bytes; ${remedy}`;
    throw new Problem("body-too-large", [{ detail }]);
  });
  return whole.subarray(0, length);
}

/**
 * Reads a text body like {@link readWholeBody}. Throws `invalid-body` unless it is UTF-8 or UTF-16.
 */
export async function readTextBody(
  request: Request,
  max: number,
  runContext: RequestRunContext,
): Promise<InputText> {
  const input = new InputText(await readWholeBody(request, max, runContext));
  if (input.isUnicode) return input;
  throw new Problem("invalid-body", [{ detail: "the body is not valid UTF-8 text" }]);
}
