import { UsageError } from "../arguments/usage.ts";
import { authorizationOf } from "./url_login.ts";

const VARIABLE = "ASSAY_HEADERS";

let userHeaders = "";

/**
 * Removes the user's headers from the environment, so that programs under test don't inherit them:
 * they may be secrets.
 */
export function extractUserHeaders(environment: NodeJS.ProcessEnv): void {
  userHeaders = environment[VARIABLE] ?? "";
  delete environment[VARIABLE];
}

/**
 * Adds the user's headers to those of a request, and then the login from its origin's URL. Throws a
 * UsageError that doesn't quote any value.
 */
export function withUserHeaders(origin: string, requestHeaders: RequestInit["headers"]): Headers {
  const headers = new Headers(requestHeaders);
  for (const [i, line] of userHeaders.split("\n").entries()) {
    if (line.trim() === "") continue;
    const [, name = "", value = ""] =
      /^\s*([\w!#$%&'*+.^`|~-]+):\s*([\t\x20-\x7e]*?)\s*$/.exec(line) ?? [];
    if (value === "") {
      const issue = name === "" ? "is not a header" : `has no value for ${name}`;
      throw new UsageError(
        `${VARIABLE}: line ${i + 1} ${issue}; expected NAME: VALUE on each line`,
      );
    }
    if (!headers.has(name)) headers.set(name, value);
  }
  const authorization = authorizationOf(origin);
  if (authorization && !headers.has("Authorization")) headers.set("Authorization", authorization);
  return headers;
}

/** Advice for an oracle that responds with a login page, or redirects to one. */
export function loginAdvice(origin: string): string {
  if (!hasUserHeaders(origin)) {
    return `If it requires a login, set ${VARIABLE} to the headers it needs`;
  }
  const login = userHeaders.trim() === "" ? "the login in the URL" : `the headers in ${VARIABLE}`;
  return `Either it rejected ${login}, or the URL is wrong`;
}

export function hasUserHeaders(origin: string): boolean {
  return userHeaders.trim() !== "" || authorizationOf(origin) !== undefined;
}
