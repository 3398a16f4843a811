import { shellWord } from "../../base/text/shell_word.ts";

/** Invisible or misleading characters, such as controls, bidi marks and lone surrogates. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/gu;

/**
 * Escapes text so that terminals and CI logs show it literally, on one line. Invisible characters
 * become `\xNN` or `\u{N}`, as in a dump's text.
 *
 * GitHub's runner treats a line as a command if it starts with `::` after white space or contains
 * `##[` (actions/runner, ActionCommand.cs: TryParseV2, TryParse). Other CI systems use `##vso[` and
 * `##teamcity[`. One character of each marker is escaped too.
 */
export function visible(text: string): string {
  return escapeUnsafe(text, (character) => {
    const code = character.codePointAt(0) ?? 0;
    const digits = code.toString(16);
    return code < 0x100 ? `\\x${digits.padStart(2, "0")}` : `\\u{${digits}}`;
  });
}

function escapeUnsafe(text: string, encode: (character: string) => string): string {
  return text
    .replace(INVISIBLE, encode)
    .replace(/^(\s*):(?=:)/, (_, spaces) => spaces + encode(":"))
    .replace(/##(?=\w*\[)/g, () => `#${encode("#")}`);
}

/** Like {@link visible} for a shell command, which must still run when it is pasted. */
export function visibleCommand(command: string): string {
  return visible(command) === command ? command : `eval ${printfWord(command)}`;
}

/** Quotes text as one shell argument that {@link visible} leaves alone. */
export function visibleWord(text: string): string {
  return visible(text) === text ? shellWord(text) : printfWord(text);
}

/**
 * Spells text with printf's escapes, since dash has no `$'…'`. The shell drops final line feeds.
 * Also escapes `!`, which older versions of bash expand here, and a `-` that would start an option.
 */
function printfWord(text: string): string {
  const format = text.replace(/[\\%]/g, "$&$&").replace(/^-|['!]/g, printfEscape);
  return `"$(printf '${escapeUnsafe(format, printfEscape)}')"`;
}

function printfEscape(character: string): string {
  if (character === "\n") return "\\n";
  const bytes = [...new TextEncoder().encode(character)];
  return bytes.map((byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
}

/**
 * Escapes invisible characters in JSON as `\uNNNN`, without changing its meaning. Line feeds
 * between values stay.
 */
export function visibleJson(json: string): string {
  return json.replace(INVISIBLE, (character) => {
    if (character === "\n") return character;
    const units = character.split("").map((unit) => unit.charCodeAt(0).toString(16));
    return units.map((digits) => `\\u${digits.padStart(4, "0")}`).join("");
  });
}

/** Truncates a string to `length` UTF-16 units, and appends `...` if it was longer. */
export function shorten(text: string, length: number): string {
  if (text.length <= length) return text;
  // Don't cut a surrogate pair.
  return `${text.slice(0, length).replace(/[\ud800-\udbff]$/, "")}...`;
}

/** Joins hard-wrapped lines, such as a layout's `doc` text, into one. */
export function unwrapped(text: string): string {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .join(" ");
}
