/** Prints the answer, and fails if its status is an error. */
export const CURL = "curl -sS --fail-with-body";

/** The command that posts a file and prints the report. It fails unless the file is correct, since users paste it into scripts. `url` has a query. */
export function postCommand(file: string, url: string): string {
  return `${CURL} --data-binary @${file} '${url}&format=text&fail=1'`;
}
