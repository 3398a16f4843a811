import { checkCommand } from "../../report/text_parts/curl_command.ts";

/** Formats a command that posts a form to the diff endpoint. `form` has curl's -F options. */
export function diffRequestCommand(form: string, origin: string): string {
  return checkCommand(form, `${origin}/v1/diff?format=text`);
}

/** An example of a correct request, for error messages. */
export const exampleDiffRequest = (origin: string): string =>
  `two files, as in ${diffRequestCommand("-F expected=@A -F actual=@B", origin)}`;
