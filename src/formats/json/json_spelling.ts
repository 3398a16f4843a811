export const BACKSLASH = 0x5c;
const [PLUS, MINUS, POINT, ZERO, E, U] = [0x2b, 0x2d, 0x2e, 0x30, 0x65, 0x75] as const;
/** The letters that may follow a backslash, and what they stand for. */
const [LETTERS, MEANT] = ['"\\/bfnrt', '"\\/\b\f\n\r\t'] as const;
/** A number with a longer exponent counts as it is written. */
const EXPONENT_DIGITS = 9;

/** Hashes what a string or a number of JSON means, however it is spelled. */
export class MeaningHash {
  high = 0;
  low = 0;
  private readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Hashes a string without its escapes. The hash is that of its UTF-8, as JsonScalars makes it. */
  ofText(from: number, until: number): void {
    const { bytes } = this;
    this.high = 0x811c9dc5;
    this.low = 0x2545f491;
    for (let at = from; at < until; ) {
      if (bytes[at] !== BACKSLASH) {
        this.add(bytes[at++] as number);
        continue;
      }
      let code = this.unitAt(at);
      if (code < 0) {
        const letter = bytes[at + 1] as number;
        const known = LETTERS.indexOf(String.fromCharCode(letter));
        if (known < 0) this.add(0x10000 + letter);
        else this.addCharacter(MEANT.charCodeAt(known));
        at += 2;
        continue;
      }
      at += 6;
      const second = code >> 10 === 0x36 ? this.unitAt(at) : -1;
      if (second >> 10 === 0x37) {
        code = 0x10000 + ((code & 0x3ff) << 10) + (second & 0x3ff);
        at += 6;
      }
      this.addCharacter(code);
    }
  }

  /** Hashes the sign, the significant digits and the power of ten, so nothing is rounded. False if JSON has no such number. */
  ofNumber(from: number, until: number): boolean {
    const { bytes } = this;
    const first = bytes[from] === MINUS ? from + 1 : from;
    const point = this.afterDigits(first);
    if (point === first || (bytes[first] === ZERO && point > first + 1)) return false;
    const end = bytes[point] === POINT ? this.afterDigits(point + 1) : point;
    if (end === point + 1) return false;
    let power = 0;
    if (end < until) {
      const sign = bytes[end + 1];
      const digits = sign === PLUS || sign === MINUS ? end + 2 : end + 1;
      const isExponent =
        ((bytes[end] as number) | 0x20) === E && this.afterDigits(digits) === until;
      if (!isExponent || digits === until || until - digits > EXPONENT_DIGITS) return false;
      for (let at = digits; at < until; at++) power = 10 * power + (bytes[at] as number) - ZERO;
      if (sign === MINUS) power = -power;
    }
    let [head, tail] = [first, end];
    while (head < tail && (bytes[head] as number) <= ZERO) head++;
    while (head < tail && (bytes[tail - 1] as number) <= ZERO) tail--;
    this.high = 0x7f4a7c15;
    this.low = 0x165667b1;
    // -0 isn't 0: a float keeps its sign.
    this.add(first - from);
    for (let at = head; at < tail; at++) if (at !== point) this.add(bytes[at] as number);
    this.add(POINT);
    this.add(head === tail ? 0 : power + point - head + (head > point ? 1 : 0));
    return true;
  }

  private afterDigits(from: number): number {
    let at = from;
    while (((this.bytes[at] ?? 0) ^ ZERO) < 10) at++;
    return at;
  }

  /** The unit of UTF-16 that an escape such as `\u00e9` stands for; -1 if there is none. */
  private unitAt(start: number): number {
    if (this.bytes[start] !== BACKSLASH || this.bytes[start + 1] !== U) return -1;
    let unit = 0;
    for (let at = start + 2; at < start + 6; at++) {
      unit = 16 * unit + Number.parseInt(String.fromCharCode(this.bytes[at] ?? 0), 16);
    }
    return Number.isNaN(unit) ? -1 : unit;
  }

  private addCharacter(code: number): void {
    // JSON has control characters and lone surrogates only as escapes, so they equal no bytes.
    if (code < 0x20 || code >> 11 === 0x1b) this.add(0x100 + code);
    else if (code < 0x80) this.add(code);
    else {
      const more = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
      this.add(((0xff80 >> more) & 0xff) | (code >> (6 * more)));
      for (let i = more - 1; i >= 0; i--) this.add(0x80 | ((code >> (6 * i)) & 0x3f));
    }
  }

  private add(value: number): void {
    this.high = Math.imul(this.high ^ value, 0x01000193);
    this.low = Math.imul(((this.low << 5) | (this.low >>> 27)) ^ value, 0xc2b2ae35);
  }
}
