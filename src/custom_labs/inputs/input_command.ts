import { fileWord, shellWord } from "../../base/text/shell_word.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { NamedFiles } from "../../report/text_parts/printed_files.ts";
import type { CaseInput } from "../cases/read_cases.ts";
import { printedCopyName } from "./input_cases.ts";

/** Stands for the input's path in a command. Without it, the input goes to stdin. */
export const INPUT_PLACEHOLDER = "{input}";
/** Matches the placeholder, and the quoted or escaped parts of a command. */
const PARTS = /\{input\}|'[^']*'|"(?:\\.|[^"\\])*"|\\./gs;

/** The files that replace a command's placeholders, by placeholder: `{input}` and `{dump}`. */
export type PlaceholderPaths = Readonly<Record<string, string | undefined>>;

export function takesPath(command: string): boolean {
  return command.includes(INPUT_PLACEHOLDER);
}

/** Whether a part is just the placeholder, with or without quotes. */
function isPlaceholder(part: string): boolean {
  return part === INPUT_PLACEHOLDER || part.slice(1, -1) === INPUT_PLACEHOLDER;
}

/**
 * Whether a path can safely replace the placeholder. Inside a longer quoted string, as in
 * `sh -c 'cat {input}'`, it can't be escaped reliably.
 */
export function canSubstitutePath(command: string, path: string): boolean {
  return (
    shellWord(path) === path || (command.match(PARTS) ?? []).filter(takesPath).every(isPlaceholder)
  );
}

export function withPath(command: string, path: string): string {
  const word = fileWord(path);
  return command.replace(PARTS, (part) =>
    isPlaceholder(part) ? word : part.replaceAll(INPUT_PLACEHOLDER, () => word),
  );
}

/** Builds a command that the user can paste to run the program on this input. */
export function commandWithInput(command: string, input: CaseInput, named?: NamedFiles): string {
  const { file = input.path, text, download } = input;
  const copy = printedCopyName(input, named);
  if (text !== undefined)
    return `printf -- ${printfFormat(text)} > ${copy} && ${withInputFile(command, copy)}`;
  if (download)
    return `curl -fsS -o ${copy} ${shellWord(download.url)} && ${withInputFile(command, copy)}`;
  if (canSubstitutePath(command, file)) return withInputFile(command, file);
  return `cp ${fileWord(file)} ${copy} && ${withInputFile(command, copy)}`;
}

/** Quotes a text as a format for printf, on one line. */
function printfFormat(text: string): string {
  const octal = (byte: number) => `\\${byte.toString(8).padStart(3, "0")}`;
  const escaped = text
    .replaceAll(/[\\%]/g, "$&$&")
    .replaceAll("\n", "\\n")
    .replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, (sign) => Array.from(utf8Bytes(sign), octal).join(""));
  return shellWord(escaped);
}

export function withInputFile(command: string, path: string): string {
  if (takesPath(command)) return withPath(command, path);
  const isCompound = /[|;&\n]/.test(command.replace(PARTS, ""));
  return `${isCompound ? `( ${command} )` : command} < ${shellWord(path)}`;
}
