import { PROBLEMS, type Problem, type ProblemItem } from "../../base/errors.ts";
import { releaseLarge } from "../../base/memory.ts";
import { visible, visibleJson } from "../../report/text_parts/visible.ts";
import { apiResponse } from "./headers.ts";
import type { RequestRunContext } from "./request_run_context.ts";

const CHUNK_BYTES = 64 * 1024;

/** Formats JSON with indentation, because people read responses in a terminal. */
export function jsonText(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

export function jsonResponse(
  value: unknown,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): Response {
  return apiResponse(jsonText(value), status, { "Content-Type": "application/json", ...headers });
}

export function textResponse(
  text: string | ReadableStream<Uint8Array>,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): Response {
  const type = "text/plain; charset=utf-8";
  return apiResponse(text, status, { "Content-Type": type, ...headers });
}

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

/** For responses that depend on the request body. */
export const NO_STORE_HEADERS = { "Cache-Control": "no-store", Vary: "Accept" };

/** Returns the status and headers for a verdict. A mismatch gets 200, or 422 if `fail` is set. */
export function verdictStatus({ verdict }: { readonly verdict: string }, fail = false) {
  return {
    status: fail && verdict !== "match" ? 422 : 200,
    headers: { "Assay-Verdict": verdict, ...NO_STORE_HEADERS },
  };
}

/** Responds with `value` as JSON, or with `text()`. By default, the response isn't cacheable. */
export function jsonOrText(
  format: "json" | "text",
  value: unknown,
  text: () => string,
  { status = 200, headers = NO_STORE_HEADERS } = {},
): Response {
  return format === "text"
    ? textResponse(text(), status, headers)
    : jsonResponse(value, status, headers);
}

/** Larger bodies are sent in chunks. */
export const LARGE_BODY = 1024 * 1024;

/** Streams a large body in chunks. The bytes must come from `computeForTransfer`. */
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

/** A response lists this many errors and counts the rest. */
const LISTED_ERRORS = 20;

/**
 * Formats an error as RFC 9457 problem details, plus our `code` and `errors` fields. Escapes
 * invisible characters, because messages quote client input and may reach a terminal.
 */
export function problemResponse(problem: Problem): Response {
  const { status, title } = PROBLEMS[problem.code];
  const items: ProblemItem[] = problem.items
    .slice(0, LISTED_ERRORS)
    .map((item) => ({ ...item, detail: visible(item.detail) }));
  const more = problem.items.length - items.length;
  if (more > 0)
    items.push({ detail: `and ${more} more error${more === 1 ? "" : "s"} of this kind` });
  const body = {
    type: `/v1/problems#${problem.code}`,
    title,
    status,
    code: problem.code,
    detail: items.map(({ detail }) => detail).join("; "),
    errors: items,
  };
  return new Response(`${visibleJson(JSON.stringify(body, null, 2))}\n`, {
    status,
    headers: {
      "Content-Type": "application/problem+json",
      "Cache-Control": "no-store",
      ...problem.headers,
    },
  });
}
