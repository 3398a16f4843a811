import { quotedWord, shellWord } from "../../base/text/shell_word.ts";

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
 * Formats a command that asks an oracle for a check, and prints the report. It fails on a mismatch
 * and on a redirect, since users paste it into scripts. `body` has curl's options for the request.
 */
export function checkCommand(body: string, url: string): string {
  return `${withRedirectCheck(CURL, url)} ${body} ${quotedWord(url)}`;
}

/** Formats a {@link checkCommand} that posts a file. `url` must already have a query string. */
export function postCommand(file: string, url: string): string {
  return checkCommand(`--data-binary @${file}`, `${url}&format=text`);
}
