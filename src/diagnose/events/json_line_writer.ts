import { enlarged, releaseLarge } from "../../base/memory.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";

const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const BACKSLASH = 0x5c;
const OPEN = 0x7b;
const CLOSE = 0x7d;
const TILDE = 0x7e;

const WORD = 4;
/** The digits of the largest 32-bit integer. */
const MAX_DIGITS = 10;

/** A field's prefix `,"name":` as little-endian words, which are faster to write than bytes. */
interface Label {
  readonly name: string;
  readonly words: readonly number[];
  readonly size: number;
  /** The label that last followed this one. Most lines are alike, so this saves a map lookup. */
  next: Label | null;
}

function labelOf(name: string): Label {
  const bytes = utf8Bytes(`,${JSON.stringify(name)}:`);
  const words = Array.from({ length: Math.ceil(bytes.length / WORD) }, (_, i) =>
    bytes.subarray(WORD * i, WORD * (i + 1)).reduceRight((word, byte) => (word << 8) | byte, 0),
  );
  return { name, words, size: bytes.length, next: null };
}

/**
 * Writes JSON lines directly as UTF-8, with the same output as `JSON.stringify`. Built for speed,
 * because a proof hashes millions of events.
 */
export class JsonLineWriter {
  lines = 0;
  private buffer = new Uint8Array(32 * 1024);
  private view = new DataView(this.buffer.buffer);
  private end = 0;
  private readonly labels = new Map<string, Label>();
  private latest = labelOf("");

  get bytes(): Uint8Array {
    return this.buffer.subarray(0, this.end);
  }

  write(record: object): void {
    this.value(record);
    this.byte(NEWLINE);
    this.lines++;
  }

  clear(): void {
    this.end = 0;
    this.lines = 0;
  }

  release(): void {
    releaseLarge(this.buffer);
  }

  private value(value: unknown): void {
    if (typeof value === "string") this.text(value);
    else if (typeof value === "number" && (value | 0) === value && value >= 0) this.digits(value);
    else if (typeof value !== "object" || value === null || Array.isArray(value)) this.other(value);
    else this.members(value as Record<string, unknown>);
  }

  private members(record: Record<string, unknown>): void {
    const start = this.end;
    for (const name in record) {
      const value = record[name];
      if (value === undefined) continue;
      this.label(name);
      this.value(value);
    }
    // Overwrite the first label's comma with `{`. An empty object needs a placeholder comma.
    if (this.end === start) this.byte(COMMA);
    this.buffer[start] = OPEN;
    this.byte(CLOSE);
  }

  private label(name: string): void {
    const { next } = this.latest;
    this.latest = next !== null && next.name === name ? next : this.lookUp(name);
    const { words, size } = this.latest;
    this.reserve(size + WORD);
    const { view, end } = this;
    for (let i = 0; i < words.length; i++) view.setInt32(end + WORD * i, words[i] as number, true);
    this.end = end + size;
  }

  private lookUp(name: string): Label {
    let label = this.labels.get(name);
    if (label === undefined) {
      label = labelOf(name);
      this.labels.set(name, label);
    }
    this.latest.next = label;
    return label;
  }

  private text(text: string): void {
    const buffer = this.reserve(text.length + 2);
    let at = this.end;
    buffer[at++] = QUOTE;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code < SPACE || code > TILDE || code === QUOTE || code === BACKSLASH) {
        this.other(text);
        return;
      }
      buffer[at++] = code;
    }
    buffer[at++] = QUOTE;
    this.end = at;
  }

  private digits(number: number): void {
    const buffer = this.reserve(MAX_DIGITS);
    let at = this.end;
    for (let power = 10; power <= number; power *= 10) at++;
    this.end = at + 1;
    let rest = number;
    do {
      buffer[at--] = ZERO + (rest % 10);
      rest = (rest / 10) | 0;
    } while (rest > 0);
  }

  private other(value: unknown): void {
    const json = JSON.stringify(value);
    if (typeof value === "string" || Array.isArray(value)) {
      for (const byte of utf8Bytes(json)) this.byte(byte);
    } else for (let i = 0; i < json.length; i++) this.byte(json.charCodeAt(i));
  }

  private byte(byte: number): void {
    this.reserve(1)[this.end++] = byte;
  }

  private reserve(size: number): Uint8Array {
    const needed = this.end + size;
    if (needed > this.buffer.length) this.grow(2 * needed);
    return this.buffer;
  }

  private grow(capacity: number): void {
    this.buffer = enlarged(this.buffer, capacity);
    this.view = new DataView(this.buffer.buffer);
  }
}
