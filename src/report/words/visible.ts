/** Characters that are invisible or mislead: controls, bidi marks, lone surrogates. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/gu;

/**
 * One line that a terminal and a CI log show as it is. Characters that cannot be seen become `\xNN`
 * or `\u{N}`, as in a dump's text. A runner takes a line for a command if it begins with `::` after
 * white space, and `##[` wherever it stands (actions/runner, ActionCommand.cs: TryParseV2, TryParse);
 * others know `##vso[` and `##teamcity[`. One character of each is written as `\xNN` too.
 */
export function visible(text: string): string {
  return text
    .replace(INVISIBLE, (character) => {
      const code = character.codePointAt(0) ?? 0;
      const digits = code.toString(16);
      return code < 0x100 ? `\\x${digits.padStart(2, "0")}` : `\\u{${digits}}`;
    })
    .replace(/^(\s*):(?=:)/, "$1\\x3a")
    .replace(/##(?=\w*\[)/g, "#\\x23");
}

/**
 * JSON that means the same, in which characters that cannot be seen are written as `\uNNNN`; the line feeds
 * between its values stay.
 */
export function visibleJson(json: string): string {
  return json.replace(INVISIBLE, (character) => {
    if (character === "\n") return character;
    const units = character.split("").map((unit) => unit.charCodeAt(0).toString(16));
    return units.map((digits) => `\\u${digits.padStart(4, "0")}`).join("");
  });
}

/** The first `length` UTF-16 units of a text, followed by `...` if it is longer. */
export function shorten(text: string, length: number): string {
  if (text.length <= length) return text;
  // Don't cut a surrogate pair.
  return `${text.slice(0, length).replace(/[\ud800-\udbff]$/, "")}...`;
}

/** Joins the lines of a layout's prose, whose author wrapped it for the layout's file. */
export function unwrapped(text: string): string {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .join(" ");
}
