/** A curl command that prints the response, and fails on an HTTP error status. */
export const CURL = "curl -sS --fail-with-body";

/**
 * Formats a command that posts a file and prints the report. It fails on a mismatch, since users
 * paste it into scripts. `url` must already have a query string.
 */
export function postCommand(file: string, url: string): string {
  return `${CURL} --data-binary @${file} '${url}&format=text&fail=1'`;
}
