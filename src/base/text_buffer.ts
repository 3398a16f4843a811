const ENCODER = new TextEncoder();
const DECODER = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true });
/** The most UTF-8 bytes that one UTF-16 unit needs. */
const MAX_BYTES = 3;
const SPACE = 0x20;
const DIGITS = ENCODER.encode("0123456789abcdef");

/**
 * Builds text from many short strings. Faster than concatenation, whose result must be flattened
 * before it is written.
 */
export class TextBuffer {
  /** The size of the buffered text, in UTF-8 bytes. */
  length = 0;
  private bytes = new Uint8Array(1 << 17);

  add(text: string): void {
    const { length: size } = text;
    this.reserve(MAX_BYTES * size);
    const { bytes } = this;
    let { length } = this;
    for (let i = 0; i < size; i++) {
      const code = text.charCodeAt(i);
      if (code >= 0x80) {
        length += ENCODER.encodeInto(text.slice(i), bytes.subarray(length)).written;
        break;
      }
      bytes[length++] = code;
    }
    this.length = length;
  }

  addSpaces(count: number): void {
    this.reserve(count);
    const end = this.length + count;
    for (let at = this.length; at < end; at++) this.bytes[at] = SPACE;
    this.length = end;
  }

  trimEnd(): void {
    while (this.length > 0 && this.bytes[this.length - 1] === SPACE) this.length--;
  }

  /** Adds a number in hexadecimal, with at least two digits. */
  addHex(value: number): void {
    const size = Math.max(2, Math.ceil((32 - Math.clz32(value)) / 4));
    this.reserve(size);
    for (let at = this.length + size - 1, rest = value; at >= this.length; at--, rest >>>= 4) {
      this.bytes[at] = DIGITS[rest & 15] as number;
    }
    this.length += size;
  }

  /** Adds the bytes from `start` to `end` in hexadecimal, each after a space. */
  addBytes(dump: Uint8Array, start: number, end: number): void {
    this.reserve(3 * (end - start));
    const { bytes } = this;
    let { length } = this;
    for (let at = start; at < end; at++) {
      const byte = dump[at] as number;
      bytes[length++] = SPACE;
      bytes[length++] = DIGITS[byte >> 4] as number;
      bytes[length++] = DIGITS[byte & 15] as number;
    }
    this.length = length;
  }

  /** Returns the text and empties the buffer. */
  take(): string {
    const text = DECODER.decode(this.bytes.subarray(0, this.length));
    this.length = 0;
    return text;
  }

  private reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const larger = new Uint8Array(2 * (this.length + count));
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }
}
