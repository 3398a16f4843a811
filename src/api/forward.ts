import { CLIENT_GONE, Problem } from "../base/errors.ts";
import { OVERLOAD_PAUSE_SECONDS } from "../base/limits.ts";
import { manualPageOf } from "../report/manual_address.ts";
import { API_HEADERS, setHeaders } from "./http/headers.ts";
import { problemResponse } from "./http/respond.ts";

/** One object can't use up the free plan's daily duration, even if it never rests. Two can. */
const OBJECT_NAME = "oracle";

/** Has the Durable Object answer a request. Both bodies stream through, and the client's address stays in the headers. */
export async function forward(
  request: Request,
  objects: DurableObjectNamespace,
): Promise<Response> {
  try {
    return await objects.getByName(OBJECT_NAME).fetch(request);
  } catch (error) {
    if (request.signal.aborted) return new Response(null, { status: CLIENT_GONE });
    console.error(error);
    const response = problemResponse(problemOf(error, new URL(request.url).origin));
    setHeaders(response, API_HEADERS);
    // It says nothing about the request, so any page may read it.
    response.headers.set("Access-Control-Allow-Origin", "*");
    return response;
  }
}

/** The app answers its own errors, so this one is the platform's (https://developers.cloudflare.com/durable-objects/best-practices/error-handling/). */
function problemOf(error: unknown, origin: string): Problem {
  const { overloaded, message }: { overloaded?: unknown; message?: unknown } = Object(error);
  const unavailable = (detail: string, headers = {}) =>
    new Problem("unavailable", [{ detail }], headers);
  // Only the message tells a spent quota from other errors.
  if (/free tier/i.test(String(message))) {
    return unavailable(
      "the account has used up today's free Durable Objects quota; try again after midnight UTC, or run your own oracle with npm start",
    );
  }
  if (overloaded === true) {
    return unavailable(
      `the oracle's Durable Object is overloaded; try again in ${OVERLOAD_PAUSE_SECONDS} seconds`,
      { "Retry-After": String(OVERLOAD_PAUSE_SECONDS) },
    );
  }
  // With `.html`, the platform serves the page without the Durable Object.
  return unavailable(
    `the oracle's Durable Object was reset or can't be reached; try again, and see ${origin}${manualPageOf("deploy")}.html if this persists`,
  );
}
