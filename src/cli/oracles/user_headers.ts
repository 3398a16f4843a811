import { UsageError } from "../usage.ts";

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
 * Adds the user's headers to those of a request. Throws a UsageError that doesn't quote any value.
 */
export function withUserHeaders(requestHeaders: RequestInit["headers"]): Headers {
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
  return headers;
}

/** Advice for an oracle that redirects to a login. */
export function loginAdvice(): string {
  return userHeaders.trim() === ""
    ? `If it requires a login, set ${VARIABLE} to the headers it needs`
    : `Either it rejected the headers in ${VARIABLE}, or the URL is wrong`;
}

export function hasUserHeaders(): boolean {
  return userHeaders.trim() !== "";
}
