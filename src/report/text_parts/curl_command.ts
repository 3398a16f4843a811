import { shellWord } from "../../base/text/shell_word.ts";

/** A curl command that prints the response, and fails on an HTTP error status. */
export const CURL = "curl -sS --fail-with-body";

const LOOPBACK_URL = /^https?:\/\/(([^/]*\.)?localhost|127(\.\d+){3}|\[::1\])(:\d+)?(\/|$)/;

/** Whether a URL or origin points to the machine that opens it. */
export function isLoopback(url: string): boolean {
  return LOOPBACK_URL.test(url);
}

/**
 * Appends the options that make `curl` fail on a redirect, unless `url` is loopback. curl treats a
 * redirect as success, so a proxy that redirects to https or to a login would pass any program.
 */
export function withRedirectCheck(curl: string, url: string): string {
  return isLoopback(url) ? curl : `${curl} -L --max-redirs 0`;
}

/** Formats a command that saves the curl job's script as post_dumps.sh. */
export function downloadJobCommand(origin: string): string {
  return `${withRedirectCheck("curl -fsSO", origin)} ${shellWord(`${origin}/post_dumps.sh`)}`;
}

/**
 * Formats a command that posts a file and prints the report. It fails on a mismatch, since users
 * paste it into scripts. `url` must already have a query string.
 */
export function postCommand(file: string, url: string): string {
  return `${withRedirectCheck(CURL, url)} --data-binary @${file} '${url}&format=text'`;
}
