import type { ValueSink } from "../../../trees/tree.ts";

export const COMMA = 0x2c;
export const COLON = 0x3a;
export const QUOTE = 0x22;
export const BACKSLASH = 0x5c;
export const OPEN_ARRAY = 0x5b;
export const CLOSE_ARRAY = 0x5d;
export const OPEN_OBJECT = 0x7b;
export const CLOSE_OBJECT = 0x7d;
const U = 0x75;
const ENCODER = new TextEncoder();
const LITERALS = ["true", "false", "null", "NaN", "Infinity", "-Infinity"].map((word) =>
  ENCODER.encode(word),
);
const MAX_NUMBER_BYTES = 4096;
/** The letters that may follow a backslash, and what they stand for. */
const [ESCAPE_LETTERS, ESCAPE_VALUES] = ['"\\/bfnrt', '"\\/\b\f\n\r\t'] as const;

/** The classes of bytes outside strings. */
const [OTHER, NUMERIC, SPACE, PUNCTUATION] = [0, 1, 2, 3] as const;
const KINDS = new Uint8Array(256).fill(OTHER);
for (const byte of ENCODER.encode("\t\n\v\f\r ")) KINDS[byte] = SPACE;
for (const byte of ENCODER.encode(',:"[]{}')) KINDS[byte] = PUNCTUATION;
for (const byte of ENCODER.encode("0123456789+-.eE")) KINDS[byte] = NUMERIC;

export function isSpace(byte: number): boolean {
  return byte <= 0x20 && KINDS[byte] === SPACE;
}

export function isOpening(byte: number | undefined): boolean {
  return byte === OPEN_ARRAY || byte === OPEN_OBJECT;
}

export function afterSpace(bytes: Uint8Array, from: number): number {
  // Fast path: there is usually no whitespace, and entering a loop has a cost in V8.
  if ((bytes[from] as number) > 0x20) return from;
  let at = from;
  while (at < bytes.length && isSpace(bytes[at] as number)) at++;
  return at;
}

/** The offset after the string that opens at `start`; -1 if it is unterminated. */
export function afterString(bytes: Uint8Array, start: number): number {
  for (let at = start + 1; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) return at + 1;
    if (byte === BACKSLASH) at++;
  }
  return -1;
}

/**
 * The end of a number, `true`, `false`, `null`, `NaN` or `±Infinity`; -1 if none begins at `start`.
 */
export function afterWord(bytes: Uint8Array, start: number): number {
  let at = start;
  while (at < bytes.length && KINDS[bytes[at] as number] === NUMERIC) at++;
  if (endsWord(bytes, at)) return at === start || at - start > MAX_NUMBER_BYTES ? -1 : at;
  for (const word of LITERALS) {
    let size = 0;
    while (size < word.length && bytes[start + size] === word[size]) size++;
    if (size === word.length) return endsWord(bytes, start + size) ? start + size : -1;
  }
  return -1;
}

function endsWord(bytes: Uint8Array, at: number): boolean {
  return at >= bytes.length || (KINDS[bytes[at] as number] as number) >= SPACE;
}

/** Writes a string as UTF-8, with its escapes decoded. `from` and `until` exclude the quotes. */
export function writeString(bytes: Uint8Array, from: number, until: number, into: ValueSink): void {
  let plain = from;
  for (let at = from; at < until;) {
    if (bytes[at] !== BACKSLASH) {
      at++;
      continue;
    }
    into.addBytes(bytes, plain, at);
    at = plain = writeEscape(bytes, at, into);
  }
  into.addBytes(bytes, plain, until);
}

/** Writes one escaped character, and returns the offset after the escape. */
function writeEscape(bytes: Uint8Array, start: number, into: ValueSink): number {
  const unit = unitAt(bytes, start);
  if (unit < 0) {
    const letter = bytes[start + 1] as number;
    const known = ESCAPE_LETTERS.indexOf(String.fromCharCode(letter));
    if (known < 0) into.add(0x10000 + letter);
    else writeCharacter(ESCAPE_VALUES.charCodeAt(known), into);
    return start + 2;
  }
  const second = unit >> 10 === 0x36 ? unitAt(bytes, start + 6) : -1;
  const isPair = second >> 10 === 0x37;
  writeCharacter(isPair ? 0x10000 + ((unit & 0x3ff) << 10) + (second & 0x3ff) : unit, into);
  return start + (isPair ? 12 : 6);
}

/** Decodes an escape such as `\u00e9` to a UTF-16 code unit; -1 if there is none at `start`. */
function unitAt(bytes: Uint8Array, start: number): number {
  if (bytes[start] !== BACKSLASH || bytes[start + 1] !== U) return -1;
  let unit = 0;
  for (let at = start + 2; at < start + 6; at++) {
    unit = 16 * unit + Number.parseInt(String.fromCharCode(bytes[at] ?? 0), 16);
  }
  return Number.isNaN(unit) ? -1 : unit;
}

function writeCharacter(code: number, into: ValueSink): void {
  // JSON allows control characters and unpaired surrogates only as escapes, so they must not equal
  // any raw byte.
  if (code < 0x20 || code >> 11 === 0x1b) into.add(0x100 + code);
  else if (code < 0x80) into.add(code);
  else {
    const more = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    into.add(((0xff80 >> more) & 0xff) | (code >> (6 * more)));
    for (let i = more - 1; i >= 0; i--) into.add(0x80 | ((code >> (6 * i)) & 0x3f));
  }
}
