import { equalAfter, equalBefore, viewOf } from "../../base/bytes.ts";

/** Only runs of equal bytes longer than this are cached. */
const LONG_RUN = 4096;

/** Expected bytes `from`..`until` equal the actual bytes `shift` positions later. */
interface Run {
  readonly from: number;
  readonly until: number;
  readonly shift: number;
}

/**
 * Measures runs of equal bytes in two files. Caches the last long run in each direction, because
 * nested nodes often start in the same one.
 */
export class EqualBytes {
  private readonly expected: DataView;
  private readonly actual: DataView;
  private ahead: Run = { from: 0, until: 0, shift: 0 };
  private behind: Run = { from: 0, until: 0, shift: 0 };

  constructor(expected: Uint8Array, actual: Uint8Array) {
    this.expected = viewOf(expected);
    this.actual = viewOf(actual);
  }

  /** How many bytes are equal from expected offset `i` and actual offset `j` on; at most `max`. */
  after(i: number, j: number, max: number): number {
    const { expected, actual, ahead } = this;
    const isKnown = j - i === ahead.shift && ahead.from <= i && i < ahead.until;
    const known = isKnown ? Math.min(max, ahead.until - i) : 0;
    const size = known + equalAfter(expected, i + known, actual, j + known, max - known);
    if (size - known > LONG_RUN) this.ahead = { from: i, until: i + size, shift: j - i };
    return size;
  }

  /** Like {@link after}, but backwards from `i` and `j`. */
  before(i: number, j: number, max: number): number {
    const { expected, actual, behind } = this;
    const isKnown = j - i === behind.shift && behind.from < i && i <= behind.until;
    const known = isKnown ? Math.min(max, i - behind.from) : 0;
    const size = known + equalBefore(expected, i - known, actual, j - known, max - known);
    if (size - known > LONG_RUN) this.behind = { from: i - size, until: i, shift: j - i };
    return size;
  }

  /**
   * Whether two spans are equal. Spans of bit fields must begin at the same bit, and are rounded
   * out to whole bytes.
   */
  areEqual(start: number, end: number, otherStart: number, otherEnd: number): boolean {
    if (end - start !== otherEnd - otherStart || !Number.isInteger(start - otherStart))
      return false;
    const from = Math.floor(start);
    const size = Math.ceil(end) - from;
    return this.after(from, Math.floor(otherStart), size) === size;
  }
}
