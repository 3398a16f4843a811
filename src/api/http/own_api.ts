import type { Registry } from "../../labs/lab_entry.ts";
import { asVersion02 } from "../../report/upgrade_response.ts";
import { JSON_TYPE } from "./media_type.ts";
import { jsonText } from "./respond.ts";

/** The app's fetch handler. */
export type Api = (request: Request, env: unknown) => Response | Promise<Response>;

/** Applications by registry, so that an endpoint can call other endpoints of its own application. */
const apis = new WeakMap<Registry, Api>();

export function setApi(registry: Registry, api: Api): void {
  apis.set(registry, api);
}

/** The application of a registry. Throws if it has none. */
export function apiOf(registry: Registry): Api {
  const api = apis.get(registry);
  if (api === undefined) throw new Error("no application was made for this registry");
  return api;
}

/** Path prefix for responses compatible with version 0.2.0 of the command line: `--endpoint URL/0.2`. */
export const VERSION_02 = "/0.2";

/** Forwards a request under {@link VERSION_02} to the API, and converts a JSON response to that version's format. */
export async function respondAsVersion02(
  request: Request,
  env: unknown,
  api: Api,
): Promise<Response> {
  const url = new URL(request.url);
  url.pathname = url.pathname.slice(VERSION_02.length);
  const response = await api(new Request(url, request), env);
  if (response.headers.get("Content-Type") !== JSON_TYPE) return response;
  return new Response(jsonText(asVersion02(await response.json())), response);
}
