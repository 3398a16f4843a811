import { type Context, Hono } from "hono";
import { Problem } from "../../base/errors.ts";
import type { PathAccess } from "./cors.ts";
import { errorResponse, withMiddleware } from "./middleware.ts";
import { problemResponse } from "./respond.ts";

/** Answers requests with an unknown path or method. It is a separate app, because Hono is slower if several handlers match a request. */
export function createFallbackApp(paths: ReadonlyMap<string, PathAccess>): Hono {
  const others = new Hono({ strict: true });
  for (const [path, { methods }] of paths) {
    const refuse = (c: Context): never => {
      const allow = methods.join(", ");
      throw new Problem(
        "method-not-allowed",
        [{ detail: `${c.req.method.slice(0, 80)} is not allowed here; expected ${allow}` }],
        { Allow: allow },
      );
    };
    others.all(path, withMiddleware(refuse));
  }
  others.notFound(
    withMiddleware((c) => {
      const detail = `there is no ${JSON.stringify(c.req.path.slice(0, 200))}; expected one of the paths in /openapi.json`;
      return problemResponse(new Problem("not-found", [{ detail }]));
    }),
  );
  others.onError(errorResponse);
  return others;
}
