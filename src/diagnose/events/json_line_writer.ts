import { enlarged, releaseLarge } from "../../base/memory.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";

const NEWLINE = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN = 0x7b;
const CLOSE = 0x7d;
const TILDE = 0x7e;

/** Writes plain data as `JSON.stringify` does, a line for each value, directly in UTF-8. A proof hashes millions of events. */
export class JsonLineWriter {
  lines = 0;
  private buffer = new Uint8Array(32 * 1024);
  private end = 0;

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
    this.byte(OPEN);
    const start = this.end;
    for (const name in record) {
      const value = record[name];
      if (value === undefined) continue;
      if (this.end > start) this.byte(COMMA);
      this.text(name);
      this.byte(COLON);
      this.value(value);
    }
    this.byte(CLOSE);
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
    if (number >= 10) this.digits((number / 10) | 0);
    this.byte(ZERO + (number % 10));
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
    if (needed > this.buffer.length) this.buffer = enlarged(this.buffer, 2 * needed);
    return this.buffer;
  }
}
