import { CLIENT_GONE, Problem } from "../../base/errors.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { lookUpScenario } from "../../labs/named_scenarios.ts";
import { labNamed } from "../../labs/usual_names.ts";
import type { AppContext } from "./app_env.ts";
import type { PathAccess } from "./cors.ts";
import { requestedLabId } from "./custom_labs.ts";
import { exampleHashUrl } from "./example_url.ts";
import { problemResponse } from "./respond.ts";

export function methodNotAllowed({ methods }: PathAccess) {
  const allow = methods.join(", ");
  return (c: AppContext): Response => {
    const detail = `${c.req.method.slice(0, 80)} is not allowed here; expected ${allow}`;
    return problemResponse(new Problem("method-not-allowed", [{ detail }], { Allow: allow }));
  };
}

export async function notFound(c: AppContext, registry: Registry): Promise<Response> {
  const { path } = c.req;
  const slash = path.endsWith("/") ? "trailing" : path.includes("//") && "doubled";
  const advice = slash ? `, without the ${slash} slash` : "";
  const url = await suggestHashUrl(c, registry);
  const example = url ? `. For an expected hash, try ${url}&format=text` : "";
  // Keep "paths in /openapi.json": post_dumps.sh looks for it.
  const detail = `unknown path ${JSON.stringify(path.slice(0, 200))}; expected one of the paths in /openapi.json${advice}${example}`;
  return problemResponse(new Problem("not-found", [{ detail }]));
}

/** The URL of a hash in the path's lab and scenario, if any; null if that lab isn't built in. */
async function suggestHashUrl(c: AppContext, registry: Registry): Promise<string | null> {
  const words = c.req.path.split("/").filter(Boolean);
  const name = words.find((word, i) => words[i - 1] === "labs" || labNamed(registry, word));
  const labId = await requestedLabId(c, registry, name ?? registry[0].id);
  const lab = await registry.find(({ id }) => id === labId)?.load();
  if (lab === undefined) return null;
  const { origin } = new URL(c.req.url);
  const named = name && (await lookUpScenario(lab, words.at(-1) ?? ""));
  if (!named) return exampleHashUrl(origin, lab);
  return `${origin}/v1/labs/${lab.id}/expected?scenario=${named.id}`;
}

export function errorResponse(error: Error, c: AppContext): Response {
  if (error instanceof Problem) return problemResponse(error);
  // A client disconnect isn't a server error, so don't log it.
  if (c.req.raw.signal.aborted) return new Response(null, { status: CLIENT_GONE });
  console.error(error);
  const detail = "the oracle had an internal error; your request is not at fault";
  return problemResponse(new Problem("internal-error", [{ detail }]));
}
