import { CLIENT_GONE, Problem } from "../../base/errors.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { AppContext } from "./app_env.ts";
import type { PathAccess } from "./cors.ts";
import { exampleHashUrl } from "./example_url.ts";
import { problemResponse } from "./respond.ts";

export function methodNotAllowed({ methods }: PathAccess) {
  const allow = methods.join(", ");
  return (c: AppContext): Response => {
    const detail = `${c.req.method.slice(0, 80)} is not allowed here; expected ${allow}`;
    return problemResponse(new Problem("method-not-allowed", [{ detail }], { Allow: allow }));
  };
}

export async function notFound(c: AppContext, [first]: Registry): Promise<Response> {
  const { path } = c.req;
  const slash = path.endsWith("/") ? "trailing" : path.includes("//") && "doubled";
  const advice = slash ? `, without the ${slash} slash` : "";
  const url = first && exampleHashUrl(new URL(c.req.url).origin, await first.load());
  const example = url ? `. For an expected hash, try ${url}&format=text` : "";
  // Keep "paths in /openapi.json": post_dumps.sh looks for it.
  const detail = `unknown path ${JSON.stringify(path.slice(0, 200))}; expected one of the paths in /openapi.json${advice}${example}`;
  return problemResponse(new Problem("not-found", [{ detail }]));
}

export function errorResponse(error: Error, c: AppContext): Response {
  if (error instanceof Problem) return problemResponse(error);
  // A client disconnect isn't a server error, so don't log it.
  if (c.req.raw.signal.aborted) return new Response(null, { status: CLIENT_GONE });
  console.error(error);
  const detail = "the oracle had an internal error; your request is not at fault";
  return problemResponse(new Problem("internal-error", [{ detail }]));
}
