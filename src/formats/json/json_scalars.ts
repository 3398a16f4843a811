import { losslessText } from "../../base/text/lossless_text.ts";
import { BACKSLASH, MeaningHash } from "./json_spelling.ts";

export const COMMA = 0x2c;
export const COLON = 0x3a;
export const QUOTE = 0x22;
export const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [
  0x5b, 0x5d, 0x7b, 0x7d,
] as const;
const WORDS = ["true", "false", "null", "NaN", "Infinity", "-Infinity"];
const DECODER = new TextDecoder();
const ENCODER = new TextEncoder();
/** No number is longer, and no word. */
const WORD_BYTES = 4096;

/** What a byte is outside of texts. */
const [SPACE, MARK, NUMERIC] = [1, 2, 4] as const;
const KINDS = new Uint8Array(256);
for (const byte of [0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x20]) KINDS[byte] = SPACE;
for (const byte of [COMMA, COLON, QUOTE, OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT]) {
  KINDS[byte] = MARK;
}
for (const byte of ENCODER.encode("0123456789+-.eE")) KINDS[byte] = NUMERIC;

/** Reads the texts, numbers and words of JSON in place, and leaves their hashes. */
export class JsonScalars {
  readonly bytes: Uint8Array;
  /** The hash of the value that was read last, however it is spelled; in `exact` as it is written. */
  high = 0;
  low = 0;
  exact = 0;
  private readonly meaning: MeaningHash;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.meaning = new MeaningHash(bytes);
  }

  /** A name without its escapes, and as it is written between the quotes. */
  nameAt(start: number): { readonly name: string; readonly written: string } {
    const written = losslessText(this.bytes.subarray(start + 1, this.readText(start) - 1));
    return { name: unescaped(written), written };
  }

  protected skipSpace(from: number): number {
    const { bytes } = this;
    let at = from;
    while (KINDS[bytes[at] as number] === SPACE) at++;
    return at;
  }

  protected readText(start: number): number {
    const { bytes } = this;
    let high = 0x811c9dc5;
    let low = 0x2545f491;
    let isEscaped = false;
    for (let at = start + 1; at < bytes.length; at++) {
      let byte = bytes[at] as number;
      if (byte === QUOTE) {
        if (isEscaped) this.meaning.ofText(start + 1, at);
        this.leaveScalar(high, low, isEscaped);
        return at + 1;
      }
      if (byte === BACKSLASH) {
        isEscaped = true;
        high = Math.imul(high ^ BACKSLASH, 0x01000193);
        low = Math.imul(turned(low) ^ BACKSLASH, 0xc2b2ae35);
        byte = bytes[++at] ?? 0;
      }
      high = Math.imul(high ^ byte, 0x01000193);
      low = Math.imul(turned(low) ^ byte, 0xc2b2ae35);
    }
    return -1;
  }

  /** Reads a number, `true`, `false` or `null`, and what some programs write instead of a number. */
  protected readWord(start: number): number {
    const { bytes } = this;
    let high = 0x9747b28c;
    let low = 0x5bd1e995;
    let at = start;
    let isNumber = true;
    for (; at < bytes.length; at++) {
      const byte = bytes[at] as number;
      const kind = KINDS[byte] as number;
      if (kind === SPACE || kind === MARK) break;
      if (kind !== NUMERIC) isNumber = false;
      high = Math.imul(high ^ byte, 0x01000193);
      low = Math.imul(turned(low) ^ byte, 0xc2b2ae35);
    }
    if (at === start || at - start > WORD_BYTES) return -1;
    if (!isNumber && !WORDS.includes(DECODER.decode(bytes.subarray(start, at)))) return -1;
    this.leaveScalar(high, low, isNumber && this.meaning.ofNumber(start, at));
    return at;
  }

  /** `high` and `low` are the hash of the written bytes. */
  private leaveScalar(high: number, low: number, hasMeaning: boolean): void {
    const { meaning } = this;
    const exact = spread(high ^ turned(low));
    if (hasMeaning) this.leave(spread(meaning.high), spread(meaning.low), exact);
    else this.leave(spread(high), spread(low), exact);
  }

  protected leave(high: number, low: number, exact: number): void {
    this.high = high;
    this.low = low;
    this.exact = exact;
  }
}

/** A text between quotes without its escapes. It stays as it is if it has others than those of letters, or is no JSON. */
function unescaped(text: string): string {
  if (!text.includes("\\")) return text;
  try {
    const read: string = JSON.parse(`"${text}"`);
    return /["\\\p{C}]/u.test(read) ? text : read;
  } catch {
    return text;
  }
}

export function turned(value: number): number {
  return (value << 5) | (value >>> 27);
}

/** Makes each bit depend on all others, so that added hashes don't cancel out. */
export function spread(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
