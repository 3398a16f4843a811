import type { Extent, Field, Kind, Layout, Structure } from "./model.ts";
import { unitOf } from "./write_values.ts";

interface FieldPosition {
  /** A path such as `units[3].hp`; null for bytes after the last field. */
  readonly path: string | null;
  /** The indexes from the root down to the field, for sorting fields in layout order. */
  readonly order: readonly number[];
  /** The reason why the field or an enclosing structure is ignored; null if it is compared. */
  readonly ignored: string | null;
  /** The reason why an enclosing structure is ignored. */
  readonly outerIgnored?: string | null;
  /** The type of the structure that has the field. */
  readonly holder: string;
  /** For unnamed bytes, the path of the enclosing structure. */
  readonly around?: string | null;
}

/** A parsed field without subfields. */
export interface Leaf extends FieldPosition {
  /** The field's type; null for unnamed bytes and fields that don't parse. */
  readonly kind: Kind | null;
  /** Hex digits, or binary digits for bit fields. Leaves are compared by this string. */
  readonly raw: string;
  /** Set for the padding bits between a bit field and the next byte. */
  readonly isUnused?: boolean;
  readonly start: number;
  readonly end: number;
  readonly value: bigint | number | string | Uint8Array | boolean;
}

export interface ParseResult {
  readonly leaves: readonly Leaf[];
  /** The path of the field that can't be read; null if all can. */
  readonly failedPath: string | null;
}

/** The ignore reason for bytes after a string's terminator. */
export const AFTER_TERMINATOR = "behind the end";

/** A copy of the file in which the ignored bytes after string terminators are zero. */
export function withoutLeftovers({ leaves }: ParseResult, file: Uint8Array): Uint8Array {
  const cleared = Uint8Array.from(file);
  for (const { ignored, start, end } of leaves)
    if (ignored === AFTER_TERMINATOR) cleared.fill(0, start, end);
  return cleared;
}

/** A structure's integer fields by id, for later counts, lengths and conditions. */
type IntegerFields = Map<string, number>;

class ParseError extends Error {
  readonly place: FieldPosition;

  constructor(place: FieldPosition) {
    super("this field doesn't fit");
    this.place = place;
  }
}

const TRAILING_BYTES: FieldPosition = {
  path: null,
  order: [Number.POSITIVE_INFINITY],
  ignored: null,
  holder: "",
};

/** Parses a file field by field. The first field that doesn't fit takes the rest of the file. */
export function readValues(layout: Layout, file: Uint8Array): ParseResult {
  const reader = new Reader(layout.areBitsLittle, file);
  let failedField: FieldPosition | null = null;
  try {
    reader.structure(layout.main, { path: "", order: [], ignored: null, holder: "" });
    reader.skipBits();
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    failedField = { ...error.place, ignored: null };
  }
  reader.rest(failedField);
  return { leaves: reader.leaves, failedPath: failedField?.path ?? null };
}

class Reader {
  readonly leaves: Leaf[] = [];
  private at = 0;
  private end: number;
  /** Bits of the last byte that no field has read. */
  private bits: number[] = [];
  private readonly areBitsLittle: boolean;
  private readonly file: Uint8Array;

  constructor(areBitsLittle: boolean, file: Uint8Array) {
    this.areBitsLittle = areBitsLittle;
    this.file = file;
    this.end = file.length;
  }

  structure({ name, fields }: Structure, outer: FieldPosition): void {
    const known: IntegerFields = new Map();
    for (const [i, field] of fields.entries()) {
      const { id, kind, onlyIf, repeat } = field;
      if (onlyIf !== null && known.get(onlyIf) !== 1) continue;
      const place = {
        path: outer.path === "" ? id : `${outer.path}.${id}`,
        order: [...outer.order, i],
        ignored: outer.ignored ?? field.ignored,
        outerIgnored: outer.ignored,
        holder: name,
      };
      if (repeat === null) this.value(kind, place, known);
      else this.list(kind, repeat, place, known);
    }
  }

  private list(
    kind: Kind,
    repeat: NonNullable<Field["repeat"]>,
    list: FieldPosition,
    known: IntegerFields,
  ): void {
    const isOver = (i: number): boolean => {
      if (repeat.by === "end") return this.at === this.end && this.bits.length === 0;
      return i === (repeat.by === "number" ? repeat.count : known.get(repeat.of));
    };
    for (let i = 0; !isOver(i); i++) {
      const place = { ...list, path: `${list.path}[${i}]`, order: [...list.order, i] };
      this.value(kind, place, known);
    }
  }

  private value(kind: Kind, place: FieldPosition, known: IntegerFields): void {
    if (kind.is !== "bits") this.skipBits();
    switch (kind.is) {
      case "whole": {
        const start = this.take(kind.bytes, place);
        let value = 0n;
        for (let i = 0; i < kind.bytes; i++) {
          const shift = 8 * (kind.isLittle ? i : kind.bytes - 1 - i);
          value |= BigInt(this.file[start + i] as number) << BigInt(shift);
        }
        if (kind.isSigned) value = BigInt.asIntN(8 * kind.bytes, value);
        known.set(place.path?.replace(/^.*\./, "") ?? "", Number(value));
        this.add(place, kind, start, value);
        break;
      }
      case "float": {
        const start = this.take(kind.bytes, place);
        const view = new DataView(this.file.slice(start, this.at).buffer);
        const value =
          kind.bytes === 4 ? view.getFloat32(0, kind.isLittle) : view.getFloat64(0, kind.isLittle);
        this.add(place, kind, start, value);
        break;
      }
      case "bits":
        this.readBits(kind, place);
        break;
      case "constant": {
        const start = this.take(kind.bytes.length, place);
        this.add(place, kind, start, this.file.slice(start, this.at));
        break;
      }
      case "bytes": {
        const [start, end] = this.extent(kind.extent, 0, place, known);
        this.add(place, kind, start, this.file.slice(start, end));
        break;
      }
      case "text": {
        const { extent, encoding } = kind;
        const [start, end] = this.extent(extent, unitOf(encoding), place, known);
        const value = new TextDecoder(encoding, { ignoreBOM: true }).decode(
          this.file.subarray(start, end),
        );
        const next = this.at;
        if (extent.by === "size" && extent.isRestIgnored)
          this.at = Math.min(next, end + unitOf(encoding));
        this.add(place, kind, start, value);
        // The layout ignores the bytes after the terminator.
        if (this.at < next) this.unnamed(next, { ...place, ignored: AFTER_TERMINATOR });
        break;
      }
      case "structure":
        if (kind.size === null) this.structure(kind.type, place);
        else this.part(kind.type, known.get(kind.size) as number, place);
        break;
      case "switch": {
        const type = kind.cases[known.get(kind.on) as number] ?? null;
        if (type !== null) this.structure(type, place);
      }
    }
  }

  /** Reads a structure that has an explicit size. */
  private part(type: Structure, size: number, place: FieldPosition): void {
    const start = this.take(size, place);
    const [next, outerEnd] = [this.at, this.end];
    [this.at, this.end] = [start, next];
    this.structure(type, place);
    this.skipBits();
    if (this.at < next) {
      const order = [...place.order, ...TRAILING_BYTES.order];
      this.unnamed(next, { ...TRAILING_BYTES, order, ignored: place.ignored, around: place.path });
    }
    this.end = outerEnd;
  }

  /**
   * Consumes a string or byte block and returns its range. `unit` is the size of a string's
   * terminator; 0 for bytes.
   */
  private extent(
    extent: Extent,
    unit: 0 | 1 | 2,
    place: FieldPosition,
    known: IntegerFields,
  ): [start: number, end: number] {
    const start = this.at;
    const zeroBefore = (until: number): number => {
      for (let at = start; unit > 0 && at + unit <= until; at += unit) {
        if (this.file.subarray(at, at + unit).every((byte) => byte === 0)) return at;
      }
      return -1;
    };
    switch (extent.by) {
      case "length":
        this.take(known.get(extent.of) as number, place);
        return [start, this.at];
      case "end":
        this.at = this.end;
        return [start, this.end];
      case "size": {
        this.take(extent.size, place);
        const zero = zeroBefore(this.at);
        return [start, zero < 0 ? this.at : zero];
      }
      case "zero": {
        const zero = zeroBefore(this.end);
        if (zero < 0) throw new ParseError(place);
        this.at = zero + unit;
        return [start, zero];
      }
    }
  }

  /** Consumes `size` bytes and returns their offset. */
  private take(size: number, place: FieldPosition): number {
    if (size < 0 || this.at + size > this.end) throw new ParseError(place);
    this.at += size;
    return this.at - size;
  }

  private add(place: FieldPosition, kind: Kind | null, start: number, value: Leaf["value"]): void {
    const bytes = Buffer.from(this.file.subarray(start, this.at)).toString("hex");
    const raw = place.ignored === AFTER_TERMINATOR ? bytes.replace(/^0+$/, "") : bytes;
    this.leaves.push({ ...place, kind, raw, start, end: this.at, value });
  }

  private readBits(kind: Extract<Kind, { is: "bits" }>, place: FieldPosition): void {
    const missing = Math.max(0, kind.bits - this.bits.length);
    const next = this.take(Math.ceil(missing / 8), place);
    const start = this.bits.length > 0 ? next - 1 : next;
    for (const byte of this.file.subarray(next, this.at)) {
      for (let i = 0; i < 8; i++) this.bits.push((byte >> (this.areBitsLittle ? i : 7 - i)) & 1);
    }
    const bits = this.bits.splice(0, kind.bits);
    const digits = this.areBitsLittle ? bits.toReversed() : bits;
    const number = BigInt(`0b${digits.join("")}`);
    const value = kind.bits === 1 ? number === 1n : number;
    this.leaves.push({ ...place, kind, raw: bits.join(""), start, end: this.at, value });
  }

  /** Adds the unused bits up to the next byte boundary as a leaf. */
  skipBits(): void {
    if (this.bits.length === 0) return;
    const { path, order, holder, outerIgnored = null } = this.leaves.at(-1) as Leaf;
    this.leaves.push({
      path: path?.replace(/(\w+)(\[\d+\])?$/, "unused_bits_after_$1") ?? null,
      order: [...order, Number.POSITIVE_INFINITY],
      ignored: outerIgnored,
      holder,
      isUnused: true,
      kind: { is: "bits", bits: this.bits.length },
      raw: this.bits.join(""),
      start: this.at - 1,
      end: this.at,
      value: `0b${(this.areBitsLittle ? this.bits.toReversed() : this.bits).join("")}`,
    });
    this.bits = [];
  }

  private unnamed(until: number, place: FieldPosition): void {
    const start = this.at;
    this.at = until;
    this.add(place, null, start, this.file.slice(start, until));
  }

  rest(failedField: FieldPosition | null): void {
    if (this.at < this.file.length || failedField !== null) {
      this.unnamed(this.file.length, failedField ?? TRAILING_BYTES);
    }
  }
}
