import { textHash } from "../labs/parts/mutation_table.ts";

const COMMENT = String.raw`\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/.*`;
/** Matches a string (captured, to keep it), a comment line with its newline, or a comment. */
const COMMENTED = new RegExp(`("[^"\n]*")|^[ ]*(?:${COMMENT})\n|[ ]*(?:${COMMENT})`, "gm");

export function withoutComments(code: string): string {
  return code.replace(COMMENTED, "$1");
}

/** Prepares code for a sentence or an id: on one line, without comments, types and `this`. */
export function clean(code: string): string {
  let text = withoutComments(code)
    .replace(/\s+/g, " ")
    .replace(/ as [A-Za-z]\w*(\[\])?/g, "")
    .replace(/\bthis\./g, "")
    .replace(/,? \)/g, ")")
    .replace(/\( /g, "(")
    .trim();
  for (;;) {
    // Remove parentheses left around a single name by a type assertion, but not those of a call.
    const fewer = text.replace(/(^|[^\w\])])\(([\w.]+(\[[^[\]]*\])?)\)/g, "$1$2");
    if (fewer === text) return text.replace(/;$/, "");
    text = fewer;
  }
}

/** Longer code is truncated in a sentence. */
const MAX_CODE_LENGTH = 90;

/** Text that alternates with code snippets, like the parts of a tagged template. */
export interface Phrase {
  readonly words: readonly string[];
  /** The snippets, formatted for display. There is one fewer than in `words`. */
  readonly code: readonly string[];
}

/** A template tag that builds a Phrase. Interpolated values are code. */
export function phrase(words: readonly string[], ...code: readonly string[]): Phrase {
  return { words, code: code.map(quoted) };
}

function quoted(code: string): string {
  const text = clean(code);
  return `\`${text.length > MAX_CODE_LENGTH ? `${text.slice(0, MAX_CODE_LENGTH - 1)}…` : text}\``;
}

export function isShort(code: string): boolean {
  return clean(code).length <= MAX_CODE_LENGTH;
}

/** `resetTimer` as the specification writes it: `reset_timer`. */
export function snake(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** Splits a camelCase or snake_case name into lower-case words. */
export function wordsOf(name: string): readonly string[] {
  return snake(name).split("_");
}

export function shareWord(a: string, b: string): boolean {
  return a !== b && wordsOf(a).some((word) => wordsOf(b).includes(word));
}

/** Hashes to seven base-36 digits (32-bit FNV-1a), enough to tell a function's mutations apart. */
export function shortHash(text: string): string {
  return textHash(text).toString(36).padStart(7, "0");
}

/** Names that readers understand even though the specification doesn't define them. */
const PLAIN =
  /^(Math|max|min|size|length|has|add|clear|fill|remove|if|true|false|id|index|peer|end|\d\w*)$/;
/** Matches syntax that the specification doesn't use, such as shifts and ternaries. */
const CODE_ONLY_SYNTAX = /\b[a-z]+\.[A-Z]|<<|>>|[^&|][&|][^&|]| \? |, (true|false)\b/;

/** Whether a phrase's code uses only names and syntax that readers of the specification know. */
export function usesSpecificationTerms(
  { code }: Phrase,
  isKnown: (name: string) => boolean,
): boolean {
  const names = code.flatMap((snippet) => snippet.match(/\w+/g) ?? []);
  return (
    !code.some((snippet) => CODE_ONLY_SYNTAX.test(snippet)) &&
    names.every((name) => PLAIN.test(name) || isKnown(name))
  );
}
