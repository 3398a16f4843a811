import { countLines, hasUtf8Mark } from "../../base/text/given_text.ts";
import type { Pieces, Work } from "../../base/work.ts";
import {
  CLOSE_ARRAY,
  CLOSE_OBJECT,
  COLON,
  COMMA,
  JsonScalars,
  OPEN_ARRAY,
  OPEN_OBJECT,
  QUOTE,
  spread,
  turned,
} from "./json_scalars.ts";

/** Values are nested at most this deep. */
const MOST_LEVELS = 10_000;
/** The end and the hash of a longer value are kept, so that its parts can be read without reading it again. */
const KEPT_BYTES = 2048;
/** How many bytes are read between two looks at whether others wait. */
const PIECE_BYTES = 16 * 1024;
/** With what the hash of an object or an array begins. */
const [FIRST_LOW, FIRST_EXACT] = [0x2545f491, 0x1e3779b1] as const;
/** What {@link JsonText.run} returns for a text that is no JSON, and for one that isn't read to its end yet. */
const [NO_JSON, PAUSED] = [-1, -2] as const;

/** Where a value ends, and its hash. */
interface KeptValue {
  readonly end: number;
  readonly high: number;
  readonly low: number;
  readonly exact: number;
}

/** Which parts of a value are compared. */
export interface PartChoice {
  /** Whether only some members are compared; then their order doesn't count. */
  readonly isOnly: boolean;
  readonly isLeftOut: boolean;
  /** The choice within a member, by {@link jsonNameKey}, or within an element, by its index. null if all of it is compared. */
  partOf(place: number, isMember: boolean): PartChoice | null;
  /** Takes the hash of a part that is left out. */
  leaveOut(hash: number): void;
}

/** Takes a part of a value: where it begins, and where the name of a member begins. It must not read the text. */
type Take = (start: number, name: number) => void;

/** An object or array that is being read. */
interface OpenValue {
  readonly start: number;
  readonly isObject: boolean;
  readonly choice: PartChoice | null;
  high: number;
  low: number;
  exact: number;
  /** The part that is being read: its index, where it begins, and its name. */
  index: number;
  part: number;
  name: number;
  nameHigh: number;
  nameLow: number;
  nameExact: number;
  /** The choice that leaves this part out. */
  leftOut: PartChoice | null;
}

/**
 * Reads JSON in place, without building its values: a file may have millions. Each value gets a hash that is the same with other
 * white space, and in `high` and `low` also with other spellings, and with the members of objects in another order.
 *
 * It checks the structure, also of ignored members: one or more objects or lists, without comments or trailing commas. It doesn't
 * validate scalars, and compares malformed ones as they are written. Beyond the standard, it accepts:
 * - a byte order mark, and a form feed or vertical tab as white space;
 * - a name that occurs twice;
 * - in strings, any escape, raw control characters, and bytes that aren't UTF-8;
 * - as a number, up to 4096 digits and `+ - . e E` in any order; `NaN`, `Infinity` and `-Infinity`.
 */
export class JsonText extends JsonScalars {
  /** The hash of the name that was read last, without its escapes; in `nameExact` with them. */
  nameHigh = 0;
  nameLow = 0;
  nameExact = 0;
  /** Whether it isn't read because it is nested too deep. */
  isTooDeep = false;
  private readonly linesBefore: number;
  /** The lines before the byte that was asked for last. */
  private counted = { offset: 0, lines: 0 };
  private readonly kept = new Map<number, KeptValue>();
  private readonly open: OpenValue[] = [];
  /** Where to go on. */
  private at = 0;
  private take: Take | null = null;
  /** The choice for the first value, and for the part that begins. */
  private first: PartChoice | null = null;
  private within: PartChoice | null = null;

  constructor(bytes: Uint8Array, linesBefore = 0) {
    super(bytes);
    this.linesBefore = linesBefore;
  }

  /** The number of the name that was read last: equal names have equal numbers, however they are escaped. */
  get nameKey(): number {
    return keyOf(this.nameHigh, this.nameLow);
  }

  /** Where the next text begins: the file may have one on each line. The end of the file if there is none. */
  next(from: number): number {
    return this.skipSpace(from === 0 && hasUtf8Mark(this.bytes) ? 3 : from);
  }

  isContainer(at: number): boolean {
    return this.bytes[at] === OPEN_OBJECT || this.bytes[at] === OPEN_ARRAY;
  }

  isObject(at: number): boolean {
    return this.bytes[at] === OPEN_OBJECT;
  }

  /**
   * Reads a value and leaves its hash, or passes its parts to `take` in order. Returns its end, or -1 if it is no JSON. `choice` leaves
   * parts out.
   */
  read(start: number, choice: PartChoice | null, take: Take | null = null): number {
    this.begin(start, choice, take);
    return this.run(Number.POSITIVE_INFINITY);
  }

  /** The same with pauses, for a value that may be large. */
  *reading(
    start: number,
    choice: PartChoice | null,
    take: Take | null,
    pieces: Pieces,
  ): Work<number> {
    this.begin(start, choice, take);
    for (;;) {
      const end = this.run(this.at + PIECE_BYTES);
      if (end !== PAUSED) return end;
      if (pieces.isFull(PIECE_BYTES >>> 4)) yield;
    }
  }

  private begin(start: number, choice: PartChoice | null, take: Take | null): void {
    this.at = start;
    this.take = take;
    this.open.length = 0;
    this.first = choice;
  }

  /** Reads on until the value ends, or until byte `until`. A loop, not a recursion: a text may be nested deep. */
  private run(until: number): number {
    const { bytes, open } = this;
    for (let { at } = this; ; ) {
      if (at >= until) {
        this.at = at;
        return PAUSED;
      }
      let end = this.readWhole(at);
      if (end === PAUSED) {
        if (!this.enter(at)) return NO_JSON;
        const next = this.skipSpace(at + 1);
        if (bytes[next] !== closing(bytes[at])) {
          at = this.beginPart(next);
          if (at < 0) return NO_JSON;
          continue;
        }
        end = this.leaveValue(next + 1);
      }
      for (;;) {
        if (end < 0 || open.length === 0) return end;
        this.endPart();
        const next = this.skipSpace(end);
        if (bytes[next] === COMMA) {
          at = this.beginPart(this.skipSpace(next + 1));
          if (at < 0) return NO_JSON;
          break;
        }
        if (bytes[next] !== closing(bytes[(open.at(-1) as OpenValue).start])) return NO_JSON;
        end = this.leaveValue(next + 1);
      }
    }
  }

  /** Reads a value that has no parts, or that is known. Returns its end, or PAUSED for others. */
  private readWhole(at: number): number {
    if (this.bytes[at] === QUOTE) return this.readText(at);
    if (!this.isContainer(at)) return this.readWord(at);
    if (this.bytes[at + 1] === closing(this.bytes[at]) && this.open.length > 0) {
      this.leave(spread(this.bytes[at] as number), EMPTY_LOW, EMPTY_EXACT);
      return at + 2;
    }
    // The parts of the first value are asked for.
    const kept = this.open.length === 0 && this.take !== null ? undefined : this.kept.get(at);
    if (kept === undefined) return PAUSED;
    this.leave(kept.high, kept.low, kept.exact);
    return kept.end;
  }

  /** Begins to read an object or an array. */
  private enter(start: number): boolean {
    const { open } = this;
    const above = open.at(-1);
    this.isTooDeep ||= open.length === MOST_LEVELS;
    if (this.isTooDeep) return false;
    open.push({
      start,
      isObject: this.isObject(start),
      choice: above === undefined ? this.first : above.leftOut === null ? this.within : null,
      high: this.bytes[start] as number,
      low: FIRST_LOW,
      exact: FIRST_EXACT,
      index: -1,
      part: 0,
      name: -1,
      nameHigh: 0,
      nameLow: 0,
      nameExact: 0,
      leftOut: null,
    });
    return true;
  }

  /** Reads the name of a member. Returns where its value begins, or that of an element; -1 if it is no JSON. */
  private beginPart(start: number): number {
    const value = this.open.at(-1) as OpenValue;
    value.index++;
    let at = start;
    if (value.isObject) {
      value.name = start;
      const end = this.bytes[start] === QUOTE ? this.readText(start) : NO_JSON;
      if (end < 0) return NO_JSON;
      value.nameHigh = this.high;
      value.nameLow = this.low;
      value.nameExact = this.exact;
      at = this.skipSpace(end);
      if (this.bytes[at] !== COLON) return NO_JSON;
      at = this.skipSpace(at + 1);
    }
    value.part = at;
    if (value.choice !== null) {
      const place = value.isObject ? keyOf(value.nameHigh, value.nameLow) : value.index;
      const part = value.choice.partOf(place, value.isObject);
      value.leftOut = part?.isLeftOut ? part : null;
      this.within = part;
    } else this.within = null;
    return at;
  }

  /** Adds the part that was read to the hash of its object or array. */
  private endPart(): void {
    const value = this.open.at(-1) as OpenValue;
    if (value.leftOut !== null) {
      this.leaveOut(value.leftOut);
      // An element that is left out still has its place.
      if (value.isObject) return;
    }
    this.nameHigh = value.nameHigh;
    this.nameLow = value.nameLow;
    this.nameExact = value.nameExact;
    if (this.take !== null && this.open.length === 1) {
      this.take(value.part, value.name);
      return;
    }
    if (!value.isObject) {
      value.high = Math.imul(turned(value.high) ^ this.high, 0x85ebca6b);
      value.low = Math.imul(turned(value.low) ^ this.low, 0xc2b2ae35);
      value.exact = Math.imul(turned(value.exact) ^ this.exact, 0x27d4eb2f);
      return;
    }
    // A sum doesn't depend on the order.
    value.high = (value.high + memberHash(value.nameHigh, this.high, value.nameLow)) | 0;
    value.low = (value.low + memberHash(value.nameLow, this.low, value.nameHigh)) | 0;
    const exact = memberHash(value.nameExact, this.exact, 0);
    value.exact = value.choice?.isOnly
      ? (value.exact + exact) | 0
      : Math.imul(turned(value.exact) ^ exact, 0x27d4eb2f);
  }

  /** Ends an object or an array, and leaves its hash. Returns its end. */
  private leaveValue(end: number): number {
    const { start, high, low, exact } = this.open.pop() as OpenValue;
    this.leave(spread(high), spread(low), spread(exact));
    if (end - start >= KEPT_BYTES && !(this.take !== null && this.open.length === 0)) {
      this.kept.set(start, { end, high: this.high, low: this.low, exact: this.exact });
    }
    return end;
  }

  /** Makes the value that was read last equal to all others that are left out. */
  leaveOut(by: PartChoice): void {
    by.leaveOut(this.exact);
    this.leave(1, 1, 1);
  }

  /** The bytes of a value as it is written. */
  valueAt(start: number): Uint8Array {
    return this.bytes.subarray(start, this.read(start, null));
  }

  /** The number of the line on which a byte stands, from 1. */
  lineAt(offset: number): number {
    if (offset < this.counted.offset) this.counted = { offset: 0, lines: 0 };
    const lines = this.counted.lines + countLines(this.bytes, this.counted.offset, offset);
    this.counted = { offset, lines };
    return this.linesBefore + 1 + lines;
  }
}

export function keyOf(high: number, low: number): number {
  return (high >>> 0) * 0x100000 + (low & 0xfffff);
}

/** {@link JsonText.nameKey} of a name. */
export function jsonNameKey(name: string): number {
  const text = new JsonText(new TextEncoder().encode(`"${name}"`));
  text.read(0, null);
  return keyOf(text.high, text.low);
}

/** The byte that closes an object or an array. */
function closing(open: number | undefined): number {
  return open === OPEN_OBJECT ? CLOSE_OBJECT : CLOSE_ARRAY;
}

const [EMPTY_LOW, EMPTY_EXACT] = [spread(FIRST_LOW), spread(FIRST_EXACT)];

function memberHash(name: number, value: number, more: number): number {
  return spread(Math.imul(turned(name) ^ value, 0x85ebca6b) ^ more);
}
