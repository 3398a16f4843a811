import type { Encoding } from "./encodings.ts";

/** A notation in which programs print bytes, such as hex or base64. */
export interface ByteNotation {
  /** The name in reports. */
  readonly name: string;
  /** The values of `--as` that select this notation, best match first. */
  readonly encodings: readonly [Encoding, ...Encoding[]];
  /** Whether `text` seems to use this notation, even with errors. `named` comes from `--as`. */
  fits(text: string, named?: Encoding): boolean;
  /**
   * Decodes `text`, or throws a {@link NotationError}. `maxBytes` limits hex dumps, the only
   * notation that can expand to more bytes than characters.
   */
  read(text: string, maxBytes: number): Uint8Array;
}

/** A decoding error. `at` is its index in the text. */
export class NotationError extends Error {
  readonly at: number;

  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }
}

/** How many leading characters are used to detect the notation. */
const HEAD_CHARACTERS = 1024;

const ELLIPSIS = /\.{2,}|…/;

/** Returns the start of `text`, up to the first ellipsis or HEAD_CHARACTERS. */
export function beforeEllipsis(text: string): string {
  const [head = ""] = text.trimStart().slice(0, HEAD_CHARACTERS).split(ELLIPSIS);
  return head.trimEnd();
}

export function unexpected(text: string, at: number, expected: string): NotationError {
  const [rest = ""] = text.slice(at, at + 24).split(/[\r\n>\]]/);
  if (rest.search(ELLIPSIS) === 0 || rest.search(ELLIPSIS) === 1) {
    return new NotationError(at, `some bytes are omitted ("${rest.trim()}"); include all of them`);
  }
  const code = text.codePointAt(at);
  const actual =
    code === undefined ? "the text ends" : `found ${JSON.stringify(String.fromCodePoint(code))}`;
  return new NotationError(at, `${actual}; expected ${expected}`);
}

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/** Returns the index after a sticky pattern's match at `at`, or `at` if it doesn't match. */
export function skip(pattern: RegExp, text: string, at: number): number {
  return at + (matchAt(pattern, text, at)?.[0].length ?? 0);
}

export const SPACE = /\s*/y;

/** Replaces the first match with spaces, which preserves all offsets. */
export function blankOut(text: string, pattern: RegExp): string {
  return text.replace(pattern, (match) => " ".repeat(match.length));
}

/**
 * Removes enclosing quotes and Python's `b` prefix, preserving the offsets of the remaining text.
 */
export function blankQuotes(text: string): string {
  const [opening = "", quote] = /^\s*b?(["'`])/.exec(text) ?? [];
  const end = text.trimEnd().length - 1;
  if (end < opening.length || text[end] !== quote) return text;
  return " ".repeat(opening.length) + text.slice(opening.length, end);
}

/** Shorter lines are taken as a list of words or numbers, rather than as one wrapped word. */
const MIN_WRAPPED_WIDTH = 16;

/** Whether `text` is a single word, possibly wrapped into rows of equal width. */
export function isOneWord(text: string): boolean {
  const [first = "", ...rest] = beforeEllipsis(text).split(/\s+/);
  const isFull = (row: string) => row.length === first.length;
  return (
    rest.length === 0 || (first.length >= MIN_WRAPPED_WIDTH && rest.slice(0, -1).every(isFull))
  );
}

/** Whether a global pattern matches at least `parts / whole` of the characters in `text`. */
export function matchesFraction(
  text: string,
  pattern: RegExp,
  parts: number,
  whole: number,
): boolean {
  return (text.match(pattern)?.join("").length ?? 0) * whole >= text.length * parts;
}
