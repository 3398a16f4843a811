import { LIMITS } from "../../base/limits.ts";
import { discardRest } from "./body.ts";

/**
 * Sends an error response immediately, but keeps it open until the request body has been drained.
 * workerd closes a connection with unread data, so a client that writes before it reads would get a
 * broken pipe instead of the error.
 */
export async function withDrainedBody(
  unread: ReadableStream<Uint8Array>,
  refusal: Response,
): Promise<Response> {
  const bytes = await refusal.bytes();
  // Declare the length, so that a client that reads early (as with Expect: 100-continue) knows it
  // has the whole response.
  const { readable, writable } = new FixedLengthStream(bytes.length);
  const writer = writable.getWriter();
  Promise.all([writer.write(bytes), discardRest(unread, LIMITS.body_bytes)])
    .then(() => writer.close())
    // Ignore errors: the client has disconnected.
    .catch(() => undefined);
  return new Response(readable, refusal);
}
