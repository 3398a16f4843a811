import type { Api, Bindings } from "./app_env.ts";
import { JSON_TYPE } from "./media_type.ts";
import { jsonText } from "./respond.ts";

/** The path prefix for responses that version 0.2.0 of the CLI can read: `--endpoint URL/0.2`. */
export const VERSION_02 = "/0.2";

/** Forwards a {@link VERSION_02} request to the API, and converts a JSON response to 0.2 format. */
export async function respondAsVersion02(
  request: Request,
  env: Bindings,
  api: Api,
): Promise<Response> {
  const url = new URL(request.url);
  url.pathname = url.pathname.slice(VERSION_02.length);
  const response = await api(new Request(url, request), env);
  if (response.headers.get("Content-Type") !== JSON_TYPE) return response;
  const { asVersion02 } = await import("../../report/upgrade_response.ts");
  return new Response(jsonText(asVersion02(await response.json())), response);
}
