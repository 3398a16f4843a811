import { fetchWithProxy } from "./proxy.ts";

/** The same limit as in `fetch`. */
const MAX_REDIRECTS = 20;
const REPEATING_STATUSES = [307, 308];
const REDIRECTING_STATUSES = [301, 302, 303, ...REPEATING_STATUSES];

export interface FinalResponse {
  readonly response: Response;
  /** The URL after any redirects. */
  readonly url: string;
}

/**
 * Follows redirects like `fetch`, but chooses a proxy for each URL. Returns the redirect itself if
 * it can't be followed, or after `max` of them.
 */
export async function followRedirects(
  url: string,
  init: RequestInit,
  max = MAX_REDIRECTS,
): Promise<FinalResponse> {
  const response = await fetchWithProxy(url, init);
  const { status, headers, body } = response;
  const location = REDIRECTING_STATUSES.includes(status) ? headers.get("Location") : null;
  const next = location !== null && URL.canParse(location, url) ? new URL(location, url).href : "";
  if (max === 0 || !/^https?:/.test(next)) return { response, url };
  await body?.cancel();
  const request = REPEATING_STATUSES.includes(status)
    ? init
    : { ...init, method: "GET", body: null };
  return followRedirects(next, request, max - 1);
}
