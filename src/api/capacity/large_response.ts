/** Sends large response bodies in chunks, and accounts for their memory while the client reads. */
import { release, releaseLarge } from "../../base/memory.ts";
import { coalesceChunks } from "../../base/text/coalesce_chunks.ts";
import { LARGE_BODIES, LARGE_BODY } from "../http/respond.ts";
import type { RequestRunContext } from "./request_run_context.ts";

const CHUNK_BYTES = 64 * 1024;
const ENCODER = new TextEncoder();

/**
 * Generates the whole text, then streams it. `generate` may be called again: see
 * {@link RequestRunContext.computeForTransfer}.
 */
export async function streamText(
  runContext: RequestRunContext,
  generate: () => Promise<Iterable<string>>,
): Promise<ReadableStream<Uint8Array>> {
  const compute = async () => bufferText(await generate(), runContext);
  const { buffered, size } = await runContext.computeForTransfer(compute, (text) => text.size);
  return createStream(() => buffered.shift() ?? null, size, runContext);
}

/** Buffers text as bytes, which take less memory than strings. Yields between chunks. */
async function bufferText(chunks: Iterable<string>, runContext: RequestRunContext) {
  const buffered: Uint8Array[] = [];
  let text = "";
  for (const chunk of chunks) {
    text += chunk;
    if (text.length < CHUNK_BYTES && chunk !== "") continue;
    if (text !== "") buffered.push(ENCODER.encode(text));
    text = "";
    await runContext.pause();
  }
  if (text !== "") buffered.push(ENCODER.encode(text));
  const size = buffered.reduce((sum, { length }) => sum + length, 0);
  // A small body may still be unsent when the request ends, so don't free it.
  if (size > LARGE_BODY) runContext.onEnd(() => releaseLarge(...buffered));
  return { buffered, size };
}

/** A generator's memory, relative to its longest chunk: a buffer, a string and the bytes. */
const COPIES_PER_CHUNK = 4;

/**
 * Streams text that `generate` derives from `source`, as the client reads it. A first pass finds
 * the Content-Length and any error. Returns a string if streaming would save little memory.
 * `source` must not be freed when the request ends.
 */
export function streamLazily(
  source: Uint8Array,
  generate: (source: Uint8Array) => Iterable<string>,
  runContext: RequestRunContext,
): string | ReadableStream<Uint8Array> {
  let [text, size, longest] = ["", 0, 0];
  // Don't yield in this pass. The request may hold HEAVY_LOCK, so other heavy requests would have
  // to wait while it queues for each turn.
  for (const chunk of coalesceChunks(generate(source))) {
    const bytes = ENCODER.encode(chunk);
    size += bytes.length;
    longest = Math.max(longest, bytes.length);
    releaseLarge(bytes);
    text = size <= LARGE_BODY ? text + chunk : "";
  }
  if (size <= LARGE_BODY) return text;
  const heldBytes = source.buffer.byteLength + COPIES_PER_CHUNK * longest;
  if (heldBytes >= size) return [...generate(source)].join("");
  const chunks = coalesceChunks(generate(source));
  const next = (): Uint8Array | null => {
    const { done, value } = chunks.next();
    return done ? null : ENCODER.encode(value);
  };
  runContext.borrowForResponse(heldBytes);
  return createStream(next, size, runContext);
}

/** Streams a large text or JSON response, so that a stalled client can lose it. */
export function streamIfLarge(response: Response, runContext: RequestRunContext): Response {
  const bytes = LARGE_BODIES.get(response);
  if (bytes === undefined) return response;
  runContext.borrowForResponse(bytes.length);
  runContext.onEnd(() => release(bytes));
  return new Response(streamBytes(bytes, runContext), response);
}

/** Streams a large body in chunks. The request must hold or have borrowed its memory. */
export function streamBytes(
  bytes: Uint8Array,
  runContext: RequestRunContext,
): ReadableStream<Uint8Array> {
  let offset = 0;
  const next = (): Uint8Array | null => {
    if (offset >= bytes.length) return null;
    offset += CHUNK_BYTES;
    return bytes.slice(offset - CHUNK_BYTES, offset);
  };
  return createStream(next, bytes.length, runContext);
}

/**
 * Sends `size` bytes in chunks; `next` returns null after the last. While a large body is sent, the
 * request keeps its memory.
 */
function createStream(
  next: () => Uint8Array | null,
  size: number,
  runContext: RequestRunContext,
): ReadableStream<Uint8Array> {
  let stream: ReadableStreamDefaultController<Uint8Array> | null = null;
  const abort = (): void => {
    // Drop the body now, because the stream lives as long as the stalled connection.
    next = () => null;
    stream?.error(new Error("the client read the response too slowly while others waited"));
    whenSent();
  };
  const countChunk = size > LARGE_BODY ? runContext.beginStreaming(abort) : null;
  const whenSent = (): void => {
    if (countChunk !== null) runContext.end(true);
  };
  const chunks = new ReadableStream<Uint8Array>({
    start(controller) {
      stream = controller;
    },
    pull(controller) {
      const chunk = next();
      if (chunk !== null) {
        countChunk?.(chunk.length);
        controller.enqueue(chunk);
        return;
      }
      controller.close();
      whenSent();
    },
    cancel: whenSent,
  });
  return chunks.pipeThrough(new FixedLengthStream(size));
}
