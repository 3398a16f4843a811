import { concatenated } from "../../../base/bytes.ts";
import { binarySearch } from "../../../base/search.ts";
import { byteString } from "../../../base/text/byte_characters.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";

/** A shorter value recurs too often by chance. */
const MIN_LENGTH = 8;
/** This much of a longer value counts as that value. It also bounds the search at each offset. */
const LONG_LENGTH = 64;
const STARS = utf8Bytes("***");

/** The values to mask wherever they occur. Each character stands for a byte. */
export class Secrets {
  private readonly values = new Set<string>();
  private index: { readonly sorted: string[]; readonly starts: Set<string> } | undefined;

  add(value: string): void {
    if (value.length >= MIN_LENGTH) this.values.add(value);
  }

  delete(value: string): void {
    this.values.delete(value);
  }

  /** The length of the longest secret at an offset, or 0. The first call fixes the secrets. */
  lengthAt(text: string, at: number): number {
    this.index ??= {
      sorted: [...this.values].sort(),
      starts: new Set(Array.from(this.values, (value) => value.slice(0, MIN_LENGTH))),
    };
    const { sorted, starts } = this.index;
    if (!starts.has(text.slice(at, at + MIN_LENGTH))) return 0;
    // Among sorted strings, a text's neighbours share the longest prefixes with it.
    for (let rest = text.slice(at); rest.length >= MIN_LENGTH; ) {
      const next = binarySearch(sorted.length, (i) => (sorted[i] as string) > rest);
      const common = commonLength(rest, sorted[next - 1]);
      const longest = Math.max(common, commonLength(rest, sorted[next]));
      if (longest >= LONG_LENGTH) return longest;
      if (common === sorted[next - 1]?.length) return common;
      rest = rest.slice(0, common);
    }
    return 0;
  }
}

function commonLength(a: string, b = ""): number {
  let length = 0;
  while (length < b.length && a[length] === b[length]) length++;
  return length;
}

/** Quotes a text with `***` for its covered bytes and for any secret. Offsets are the original's. */
export class TextMask {
  readonly bytes: Uint8Array;
  /** The bytes as characters, for searches. */
  readonly text: string;
  readonly secrets: Secrets;
  /** Whether a quote has masked a secret outside the covered bytes. */
  hasRecurrence = false;
  private readonly covered: Uint8Array;

  constructor(bytes: Uint8Array, secrets: Secrets) {
    this.bytes = bytes;
    this.text = byteString(bytes, 0, bytes.length);
    this.secrets = secrets;
    this.covered = new Uint8Array(bytes.length);
  }

  cover(start: number, end: number): void {
    this.covered.fill(1, start, end);
  }

  isCovered(offset: number): boolean {
    return this.covered[offset] === 1;
  }

  /** Covers a value, here and wherever else either file has it. */
  coverValue(start: number, end: number): void {
    this.cover(start, end);
    this.secrets.add(this.valueAt(start, end));
  }

  /** A value's text, without the quotes around it. */
  valueAt(start: number, end: number): string {
    return this.text.slice(start, end).replace(/^\\?["']|\\?["']$/g, "");
  }

  /** Masks a range, including a secret that continues past its end. */
  quote(start = 0, end = this.bytes.length): Uint8Array {
    const parts: Uint8Array[] = [];
    let shownFrom = start;
    for (let at = start; at < end; ) {
      if (!this.isCovered(at)) {
        const length = this.secrets.lengthAt(this.text, at);
        if (length === 0) {
          at++;
          continue;
        }
        this.cover(at, at + length);
        this.hasRecurrence = true;
      }
      parts.push(this.bytes.subarray(shownFrom, at), STARS);
      while (at < end && this.isCovered(at)) at++;
      shownFrom = at;
    }
    const rest = this.bytes.subarray(shownFrom, end);
    return parts.length === 0 ? rest : concatenated([...parts, rest]);
  }
}
