import { CLIENT_GONE, Problem } from "../base/errors.ts";
import { OVERLOAD_PAUSE_SECONDS } from "../base/limits.ts";
import { manualPageOf } from "../report/links/manual_address.ts";
import { API_HEADERS, setHeaders } from "./http/headers.ts";
import { problemResponse } from "./http/respond.ts";

/** All requests share one object, because two could use up the free plan's daily duration quota. */
const OBJECT_NAME = "oracle";

/** Streams a request to the Durable Object. The client's IP address stays in the headers. */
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
    // Let any origin read the error, since it reveals nothing about the request.
    response.headers.set("Access-Control-Allow-Origin", "*");
    return response;
  }
}

/**
 * Converts a platform error to a Problem. The app handles its own errors, so they never get here.
 * https://developers.cloudflare.com/durable-objects/best-practices/error-handling/
 */
function problemOf(error: unknown, origin: string): Problem {
  const { overloaded, message }: { overloaded?: unknown; message?: unknown } = Object(error);
  const unavailable = (detail: string, headers = {}) =>
    new Problem("unavailable", [{ detail }], headers);
  // An exhausted quota can be recognised only by its message.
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
  // Link to the `.html` file, which the platform serves without the Durable Object.
  return unavailable(
    `the oracle's Durable Object was reset or can't be reached; try again, and see ${origin}${manualPageOf("deploy")}.html if this persists`,
  );
}
