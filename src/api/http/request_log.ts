import { Problem } from "../../base/errors.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { labNamed } from "../../labs/usual_names.ts";
import type { Middleware } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";

/** Logs each request as one JSON line, with only our own names and numbers, never client input. */
export function requestLog(operation: string, registry: Registry): Middleware {
  return async (c, next) => {
    const arrival = Date.now();
    await next();
    const { REQUEST_LOG, HAS_RUNNING_CLOCK } = bindingsOf(c);
    // Compare as a string, because dashboard variables arrive as strings.
    if (String(REQUEST_LOG) !== "true") return;
    const { error, res } = c;
    const code = error instanceof Problem ? error.code : "internal-error";
    const entry = {
      operation,
      lab: c.get("labId") ?? labNamed(registry, c.req.param("lab") ?? "")?.id ?? null,
      status: res.status,
      code: error === undefined ? null : code,
      verdict: res.headers.get("Assay-Verdict"),
      expected: res.headers.get("Assay-Expected"),
      pieces: c.get("sliceCount") ?? 0,
      time: new Date(arrival).toISOString(),
      milliseconds: HAS_RUNNING_CLOCK ? Date.now() - arrival : null,
    };
    console.log(JSON.stringify(entry));
  };
}
