/** Marks the bytes of a dump that a field has read. */
export class NamedBytes {
  private readonly bits: Uint8Array;
  private readonly size: number;

  constructor(size: number) {
    this.size = size;
    this.bits = new Uint8Array(Math.ceil(size / 8));
  }

  add(start: number, end: number): void {
    const [first, last] = [Math.ceil(start / 8), end >> 3];
    if (first < last) this.bits.fill(255, first, last);
    for (let at = start; at < Math.min(end, 8 * first); at++) this.mark(at);
    for (let at = Math.max(start, 8 * last); at < end; at++) this.mark(at);
  }

  /** Whether every byte in the range is marked. */
  has(start: number, end: number): boolean {
    return this.next(start, end, false) === end;
  }

  /** Yields the unmarked ranges. */
  *gaps(): Generator<readonly [start: number, end: number]> {
    for (let end = 0; end < this.size;) {
      const start = this.next(end, this.size, false);
      end = this.next(start, this.size, true);
      if (start < end) yield [start, end];
    }
  }

  /** The first byte from `start` on whose mark equals `isMarked`; `end` if there is none. */
  private next(start: number, end: number, isMarked: boolean): number {
    const other = isMarked ? 0 : 255;
    let at = start;
    while (at < end) {
      if ((at & 7) === 0 && this.bits[at >> 3] === other) at += 8;
      else if ((((this.bits[at >> 3] as number) >> (at & 7)) & 1) === Number(isMarked)) return at;
      else at++;
    }
    return end;
  }

  private mark(at: number): void {
    this.bits[at >> 3] = (this.bits[at >> 3] as number) | (1 << (at & 7));
  }
}
