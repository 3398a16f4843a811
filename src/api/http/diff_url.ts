import { quotedWord } from "../../base/text/shell_word.ts";

/** Returns the diff endpoint's URL, quoted for a shell. */
export function diffUrl(origin: string): string {
  return quotedWord(`${origin}/v1/diff?format=text`);
}

/** An example of a correct request, for error messages. */
export const exampleDiffRequest = (origin: string): string =>
  `two files, as in curl -F expected=@A -F actual=@B ${diffUrl(origin)}`;
