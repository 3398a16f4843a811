import { textHash } from "../labs/parts/mutation_table.ts";
import { asPublished } from "./published_names.ts";

/** Prepares code for a sentence: on one line, without types and `this`. */
export function clean(code: string): string {
  let text = asPublished(code)
    .replace(/\s+/g, " ")
    .replace(/ as [A-Za-z]\w*(\[\])?/g, "")
    .replace(/\bthis\./g, "")
    .replace(/,? \)/g, ")")
    .replace(/\( /g, "(")
    .trim();
  for (;;) {
    // Parentheses around a single name were needed for its type. Those of a call stay.
    const fewer = text.replace(/(^|[^\w\])])\(([\w.]+(\[[^[\]]*\])?)\)/g, "$1$2");
    if (fewer === text) return text.replace(/;$/, "");
    text = fewer;
  }
}

/** The most characters of code in a sentence. */
const LONGEST = 90;

/** Words with code between them. */
export interface Phrase {
  readonly words: readonly string[];
  /** One less than there are words, each as the sentence shows it. */
  readonly code: readonly string[];
}

/** Makes a phrase of a template. Texts in it are code. */
export function phrase(words: readonly string[], ...code: readonly string[]): Phrase {
  return { words, code: code.map(quoted) };
}

function quoted(code: string): string {
  const text = clean(code);
  return `\`${text.length > LONGEST ? `${text.slice(0, LONGEST - 1)}…` : text}\``;
}

export function isShort(code: string): boolean {
  return clean(code).length <= LONGEST;
}

/** `resetTimer` as the specification writes it: `reset_timer`. */
export function snake(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** The words of a name in lower case. `acceptedEpoch` and `accepted_epoch` have the same. */
export function wordsOf(name: string): readonly string[] {
  return snake(asPublished(name)).split("_");
}

export function shareWord(a: string, b: string): boolean {
  return a !== b && wordsOf(a).some((word) => wordsOf(b).includes(word));
}

/** A hash of seven base-36 digits (32-bit FNV-1a), enough to tell the changes of one function apart. */
export function shortHash(text: string): string {
  return textHash(text).toString(36).padStart(7, "0");
}

/** Names in code that need no specification. */
const PLAIN =
  /^(Math|max|min|size|length|has|add|clear|fill|remove|if|true|false|id|index|peer|end|\d\w*)$/;
/** Operators and values that a specification doesn't write like this. */
const OF_CODE = /\b[a-z]+\.[A-Z]|<<|>>|[^&|][&|][^&|]| \? |, (true|false)\b/;

/** Whether the code in a phrase only uses names that readers know, so that they can be told. */
export function isSpoken({ code }: Phrase, isKnown: (name: string) => boolean): boolean {
  const names = code.flatMap((one) => one.match(/\w+/g) ?? []);
  return (
    !code.some((one) => OF_CODE.test(one)) &&
    names.every((name) => PLAIN.test(name) || isKnown(name))
  );
}
