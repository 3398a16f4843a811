import { concatenated } from "../../base/bytes.ts";
import { PROBLEMS, type Problem, type ProblemItem } from "../../base/errors.ts";
import { visible, visibleJson } from "../../report/text_parts/visible.ts";
import { apiResponse } from "./headers.ts";

/** Larger bodies are sent in chunks. */
export const LARGE_BODY = 1024 * 1024;

/** The bytes of each text or JSON response that was built from a string above LARGE_BODY. */
export const LARGE_BODIES = new WeakMap<Response, Uint8Array>();

/** Formats JSON with indentation, because people read responses in a terminal. */
export function jsonText(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

export function jsonResponse(
  value: unknown,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): Response {
  return textResponse(jsonText(value), status, { "Content-Type": "application/json", ...headers });
}

export function textResponse(
  text: string | ReadableStream<Uint8Array>,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): Response {
  const allHeaders = { "Content-Type": "text/plain; charset=utf-8", ...headers };
  if (typeof text !== "string" || text.length <= LARGE_BODY) {
    return apiResponse(text, status, allHeaders);
  }
  // Wrap large text in a stream, or the runtime would make a copy that we can't free.
  const bytes = new TextEncoder().encode(text);
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });
  const response = apiResponse(body, status, allHeaders);
  LARGE_BODIES.set(response, bytes);
  return response;
}

/** For responses that depend on the request body. */
export const NO_STORE_HEADERS = { "Cache-Control": "no-store", Vary: "Accept" };

/** Returns the status and headers for a verdict. Only a match gets 200, unless `fail` is false. */
export function verdictStatus({ verdict }: { readonly verdict: string }, fail = true) {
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

/** Reads a response body; null if it exceeds `max` bytes. */
export async function bodyUpTo({ body }: Response, max: number): Promise<Uint8Array | null> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body ?? []) {
    size += chunk.length;
    // Leaving the loop cancels the rest of the stream.
    if (size > max) return null;
    chunks.push(chunk);
  }
  return concatenated(chunks);
}
