import { firstDifference } from "../../../base/bytes.ts";
import { LIMITS } from "../../../base/limits.ts";
import { enlarged, releaseLarge } from "../../../base/memory.ts";
import { binarySearch } from "../../../base/search.ts";
import { byteString } from "../../../base/text/byte_characters.ts";
import { countLines, hasUtf8Bom } from "../../../base/text/input_text.ts";
import type { Work, YieldCounter } from "../../../base/work.ts";
import {
  afterSpace,
  afterString,
  afterWord,
  COLON,
  COMMA,
  isOpening,
  isSpace,
  OPEN_OBJECT,
  QUOTE,
} from "./json_scalars.ts";

/** The scan fails if values are nested deeper than this. */
const MAX_LEVELS = 10_000;
/** Anything nested deeper is treated as a single value. */
const TREE_LEVELS = LIMITS.nested_values;
/** An object or array is cached if finding its parts again would scan at least this many bytes. */
export const MIN_CACHED_BYTES = 2048;
/**
 * Down to this depth, every long object or array is cached, so that the other file's scan can
 * resume there.
 */
const TOP_LEVELS = 8;
/** How many bytes are scanned between two chances to pause. */
const CHUNK_BYTES = 16 * 1024;
/** The scan gives up once text lines outnumber JSON lines by more than this. */
const MAX_EXCESS_TEXT_LINES = 16;
const VALID_WORD = /^(true|false|null|NaN|-?Infinity|-?\d+(\.\d+)?([eE][-+]?\d+)?)$/;
const LINE_FEED = 0x0a;
const [INVALID_JSON, PAUSED] = [-1, -2] as const;

/**
 * How many of a file's documents may be scalars: half, all but one, or all. "most" also allows a
 * lone string.
 */
export type AllowedScalars = "half" | "most" | "all";

export interface CachedValue {
  readonly end: number;
  /** The start offsets of its children. */
  readonly parts: Int32Array;
}

/** V8 allocates a typed array of up to 64 bytes on its heap, which is many times faster. */
const SMALL_INTS = 16;

/**
 * One pass over a file of JSON, which builds no values: a file may have millions. It checks the
 * structure: one or more documents, without comments or trailing commas. Malformed scalars are
 * compared as they are written. Beyond the standard, it accepts:
 * - a byte order mark, and a form feed or vertical tab as whitespace;
 * - a name that occurs twice;
 * - in strings, any escape, raw control characters, and bytes that aren't UTF-8;
 * - as a number, up to 4096 digits and `+ - . e E` in any order; `NaN`, `Infinity` and `-Infinity`;
 * - lines of text among lines of JSON, such as a banner or a last line that was cut off, if they
 *   aren't the majority.
 */
export class JsonScan {
  readonly bytes: Uint8Array;
  /** The start of each JSON document and each plain text line. Empty if the file isn't JSON. */
  texts: Int32Array = new Int32Array(0);
  /** Maps the start of each plain text line to its end. */
  readonly textLines = new Map<number, number>();
  scalars = 0;
  readonly cache = new Map<number, CachedValue>();
  /** The starts of objects and arrays nested so deeply that they count as single values. */
  readonly deep = new Set<number>();
  /**
   * The offsets of the first invalid token and of the document that contains it; null if the whole
   * file is JSON.
   */
  firstError: { readonly token: number; readonly text: number } | null = null;
  isTooDeep = false;
  /** A stack of offsets: the documents so far, then the parts of each open value. */
  private starts = new Int32Array(SMALL_INTS);
  private count = 0;
  /**
   * For each open value: its start, the index of its first part in `starts`, and how many of its
   * bytes are in cached values.
   */
  private open = new Int32Array(3 * Math.floor(SMALL_INTS / 3));
  private depth = 0;
  /** The offset at which to resume, or that of the invalid token. */
  private at = 0;

  private constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Scans a file, skipping the prefix that it shares with `twin`, the other file's scan. */
  static *of(
    bytes: Uint8Array,
    allowed: AllowedScalars,
    counter: YieldCounter,
    twin?: JsonScan,
  ): Work<JsonScan> {
    const scan = new JsonScan(bytes);
    const start = twin?.firstError === null ? scan.reusePrefix(twin) : firstToken(bytes);
    if (yield* scan.readTexts(start, allowed, counter))
      scan.texts = scan.starts.slice(0, scan.count);
    else scan.firstError ??= scan.firstScalar();
    releaseLarge(scan.starts);
    return scan;
  }

  /**
   * Copies the results of `twin` for the files' common prefix. Returns the start of the value at
   * which to resume.
   */
  private reusePrefix(twin: JsonScan): number {
    const equal = firstDifference(this.bytes, twin.bytes);
    let [parts, start] = [twin.texts, firstToken(this.bytes)];
    if ((parts[0] ?? equal) >= equal) return start;
    for (;;) {
      const before = binarySearch(parts.length, (i) => (parts[i] as number) >= equal) - 1;
      start = parts[before] as number;
      if (this.count + parts.length >= this.starts.length)
        this.starts = enlarged(this.starts, this.starts.length + parts.length);
      this.starts.set(parts.subarray(0, before), this.count);
      this.count += before;
      const inner = twin.cache.get(start)?.parts;
      if (inner === undefined || (inner[0] ?? equal) >= equal || this.depth === TOP_LEVELS) break;
      this.addStart(start);
      this.enter(start);
      parts = inner;
    }
    for (const [at, value] of twin.cache) if (value.end <= start) this.cache.set(at, value);
    for (const at of twin.deep) if (at < start) this.deep.add(at);
    for (const at of twin.scalars > 0 ? twin.texts : []) {
      if (at < start && !isOpening(this.bytes[at])) this.scalars++;
    }
    return start;
  }

  private firstScalar(): JsonScan["firstError"] {
    const start = this.starts.subarray(0, this.count).find((at) => !isOpening(this.bytes[at]));
    return start === undefined ? null : { token: start, text: start };
  }

  /**
   * The number of text lines minus the number of JSON documents. Scalars count as text if there are
   * other text lines, or if `allowed` is "half".
   */
  private excessOfText(allowed: AllowedScalars): number {
    const { size } = this.textLines;
    return 2 * (size === 0 && allowed !== "half" ? 0 : size + this.scalars) - this.count;
  }

  private *readTexts(from: number, allowed: AllowedScalars, counter: YieldCounter): Work<boolean> {
    const { bytes, textLines } = this;
    for (let at = from; at < bytes.length;) {
      // After reusing the other file's scan, the first document may already be open.
      const start = this.depth === 0 ? at : (this.open[0] as number);
      const texts = this.depth === 0 ? this.count : (this.open[1] as number) - 1;
      // After the first error, limit each document to one line. Otherwise the same bytes would be
      // scanned repeatedly.
      const read = this.firstError === null ? bytes : bytes.subarray(0, lineEnd(bytes, start));
      this.at = at;
      const isScalar = !isOpening(bytes[start]);
      let end: number = PAUSED;
      while (end === PAUSED) {
        const before = this.at;
        end = this.run(read, before + CHUNK_BYTES);
        if (counter.shouldYieldAfter(1 + ((Math.max(end, this.at) - before) >>> 4))) yield;
      }
      if (end === INVALID_JSON || (isScalar && !isDocument(bytes, start, end, allowed))) {
        this.firstError ??= { token: this.at, text: start };
        [this.count, this.depth] = [texts, 0];
        this.addStart(start);
        end = lineEnd(bytes, start);
        textLines.set(start, end);
      } else if (isScalar) this.scalars++;
      if (this.isTooDeep || this.excessOfText(allowed) > MAX_EXCESS_TEXT_LINES) return false;
      at = afterSpace(bytes, end);
    }
    const isLoneString = this.count === 1 && bytes[firstToken(bytes)] === QUOTE;
    const isEvident = allowed === "all" || this.scalars < this.count || isLoneString;
    return isEvident && this.excessOfText(allowed) <= 0;
  }

  /** Scans to the document's end or to byte `until`. Iterative, because nesting may be deep. */
  private run(bytes: Uint8Array, until: number): number {
    for (let { at } = this; ;) {
      this.at = at;
      if (at >= bytes.length) return INVALID_JSON;
      if (at >= until) return PAUSED;
      this.addStart(at);
      const first = bytes[at] as number;
      if (isOpening(first)) {
        if (!this.enter(at)) return INVALID_JSON;
        at = afterSpace(bytes, at + 1);
        if (bytes[at] !== closing(first)) {
          if (first === OPEN_OBJECT) at = this.afterName(bytes, at);
          if (at < 0) return INVALID_JSON;
          continue;
        }
      } else at = first === QUOTE ? afterString(bytes, at) : afterWord(bytes, at);
      for (;;) {
        if (at < 0 || this.depth === 0) return at;
        at = afterSpace(bytes, at);
        const opening = bytes[this.open[3 * this.depth - 3] as number] as number;
        if (bytes[at] === COMMA) {
          at = afterSpace(bytes, at + 1);
          if (opening === OPEN_OBJECT) at = this.afterName(bytes, at);
          if (at < 0) return INVALID_JSON;
          break;
        }
        this.at = at;
        if (bytes[at] !== closing(opening)) return INVALID_JSON;
        this.leave(++at);
      }
    }
  }

  /** Skips a member's name and colon. Returns the offset of its value, or INVALID_JSON. */
  private afterName(bytes: Uint8Array, start: number): number {
    this.at = start;
    const end = bytes[start] === QUOTE ? afterString(bytes, start) : INVALID_JSON;
    if (end < 0) return INVALID_JSON;
    this.at = afterSpace(bytes, end);
    return bytes[this.at] === COLON ? afterSpace(bytes, this.at + 1) : INVALID_JSON;
  }

  private addStart(start: number): void {
    if (this.count === this.starts.length) this.starts = enlarged(this.starts, 2 * this.count);
    this.starts[this.count++] = start;
  }

  /**
   * Returns `starts` from index `from` on, for a value of `size` bytes. If the value is most of the
   * file, hands over the array to avoid a large copy.
   */
  private takeStarts(from: number, size: number): Int32Array {
    const { starts, count } = this;
    if (2 * size <= this.bytes.length || 2 * (count - from) <= starts.length) {
      return starts.slice(from, count);
    }
    this.starts = starts.slice(0, from + 1);
    return starts.subarray(from, count);
  }

  private enter(start: number): boolean {
    if (this.depth >= TREE_LEVELS) {
      if (this.depth === TREE_LEVELS) this.deep.add(start);
      this.isTooDeep = this.depth === MAX_LEVELS;
      if (this.isTooDeep) return false;
    }
    const row = 3 * this.depth++;
    if (row === this.open.length) this.open = enlarged(this.open, 2 * row);
    this.open[row] = start;
    this.open[row + 1] = this.count;
    this.open[row + 2] = 0;
    return true;
  }

  private leave(end: number): void {
    const { open } = this;
    const row = 3 * --this.depth;
    const start = open[row] as number;
    const firstPart = open[row + 1] as number;
    let skipped = open[row + 2] as number;
    if (end - start - (this.depth < TOP_LEVELS ? 0 : skipped) >= MIN_CACHED_BYTES) {
      this.cache.set(start, { end, parts: this.takeStarts(firstPart, end - start) });
      skipped = end - start;
    }
    if (row > 0) (open[row - 1] as number) += skipped;
    this.count = firstPart;
  }
}

export function firstToken(bytes: Uint8Array): number {
  return afterSpace(bytes, hasUtf8Bom(bytes) ? 3 : 0);
}

/** Whether a scalar is a whole document, rather than the start of a text line such as `200 OK`. */
function isDocument(
  bytes: Uint8Array,
  start: number,
  end: number,
  allowed: AllowedScalars,
): boolean {
  const next = afterSpace(bytes, end);
  if (next === bytes.length && start === firstToken(bytes)) return true;
  const isValid =
    bytes[start] === QUOTE
      ? countLines(bytes, start, end) === 0
      : VALID_WORD.test(byteString(bytes, start, end));
  if (!isValid || next === bytes.length || countLines(bytes, end, next) > 0) return isValid;
  return (
    allowed !== "half" &&
    (isOpening(bytes[next]) || bytes[next] === QUOTE || afterWord(bytes, next) > 0)
  );
}

/** The end of a line's last token. */
function lineEnd(bytes: Uint8Array, from: number): number {
  const feed = bytes.indexOf(LINE_FEED, from);
  let end = feed < 0 ? bytes.length : feed;
  while (isSpace(bytes[end - 1] as number)) end--;
  return end;
}

/** In ASCII, `]` and `}` come two after `[` and `{`. */
function closing(opening: number): number {
  return opening + 2;
}
