import { LIMITS } from "../../base/limits.ts";
import { discardRest } from "./body.ts";

/**
 * Sends a refusal at once, but ends it only when the rest of the request has arrived. workerd closes a connection with unread
 * data, and a client that writes before it reads would get a broken pipe instead of the refusal.
 */
export async function withDrainedBody(
  unread: ReadableStream<Uint8Array>,
  refusal: Response,
): Promise<Response> {
  const bytes = await refusal.bytes();
  // The length tells a client that reads early, as after Expect: 100-continue, that it has the whole response.
  const { readable, writable } = new FixedLengthStream(bytes.length);
  const writer = writable.getWriter();
  Promise.all([writer.write(bytes), discardRest(unread, LIMITS.body_bytes)])
    .then(() => writer.close())
    // The client has left.
    .catch(() => undefined);
  return new Response(readable, refusal);
}
