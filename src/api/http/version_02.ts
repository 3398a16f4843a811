import type { DOWNGRADES } from "../../report/downgrade_response.ts";
import type { Api, AppContext } from "./app_env.ts";
import { JSON_TYPE } from "./media_type.ts";
import { jsonText } from "./respond.ts";

/** The path prefix for responses that version 0.2.0 of the CLI can read: `--endpoint URL/0.2`. */
export const VERSION_02 = "/0.2";

type Route02 = keyof typeof DOWNGRADES;

/** The routes of a lab that version 0.2.0 posts to. */
export const ROUTES_02: readonly Route02[] = ["verify", "digests/verify", "bisect"];

/** Forwards a {@link VERSION_02} request to the API, without the prefix. */
export async function forwardFrom02({ req, env }: AppContext, api: Api): Promise<Response> {
  const url = new URL(req.url);
  url.pathname = url.pathname.slice(VERSION_02.length);
  return api(new Request(url, req.raw), env);
}

/** Converts a route's JSON report to 0.2 format. Errors and other formats stay as they are. */
export async function asVersion02(response: Response, route: Route02): Promise<Response> {
  if (response.headers.get("Content-Type") !== JSON_TYPE) return response;
  const { DOWNGRADES } = await import("../../report/downgrade_response.ts");
  return new Response(jsonText(DOWNGRADES[route](await response.json())), response);
}
