import { alignmentOf, alignmentOfStruct, membersOf } from "./c_structs.ts";
import type {
  Encoding,
  Extent,
  Field,
  IntegerKind,
  Kind,
  Layout,
  Structure,
  Value,
  Values,
} from "./model.ts";

/** Encoding mistakes that a program makes throughout its dump. */
export interface WriterQuirks {
  /** How many NULs follow a length-prefixed string, and whether the length includes them. */
  readonly zeros: 0 | 1;
  readonly areCounted: boolean;
  /** Whether lengths count characters instead of bytes. */
  readonly countsCharacters: boolean;
  /** Types that are written as C structs, with their padding. */
  readonly padded: readonly string[];
}

export const NO_QUIRKS: WriterQuirks = {
  zeros: 0,
  areCounted: false,
  countsCharacters: false,
  padded: [],
};

/** Writes the dump of a program whose state is `values`, field by field. */
export function writeValues(layout: Layout, values: Values, quirks = NO_QUIRKS): Uint8Array {
  return Uint8Array.from(writePattern(layout, values, quirks), (byte) => byte ?? 0);
}

/** Like {@link writeValues}, but with `areHidden`, ignored bytes and padding are null. */
export function writePattern(
  layout: Layout,
  values: Values,
  quirks: WriterQuirks,
  areHidden = false,
): (number | null)[] {
  const writer = new Writer(layout.areBitsLittle, quirks, areHidden);
  writer.structure(layout.main, values);
  writer.fillByte();
  return writer.bytes;
}

class Writer {
  readonly bytes: (number | null)[] = [];
  private readonly areBitsLittle: boolean;
  private readonly areHidden: boolean;
  /** Whether the current field is ignored, and so written as null. */
  private isHidden = false;
  /** Bits that don't fill a byte yet, in the order in which they were written. */
  private bits: (number | null)[] = [];

  private readonly quirks: WriterQuirks;
  /** Where the outermost C struct around the current field begins; null outside of C structs. */
  private base: number | null = null;

  constructor(areBitsLittle: boolean, quirks: WriterQuirks, areHidden: boolean) {
    this.areBitsLittle = areBitsLittle;
    this.quirks = quirks;
    this.areHidden = areHidden;
  }

  structure(structure: Structure, values: Values): void {
    const { name, fields } = structure;
    const written = new Map<string, bigint>();
    const members = membersOf(structure).length;
    const isOutermost = this.base === null && this.quirks.padded.includes(name);
    if (isOutermost) {
      this.fillByte();
      this.base = this.bytes.length;
    }
    this.align(alignmentOfStruct(structure));
    for (const [i, field] of fields.entries()) {
      const { id, kind, onlyIf, repeat } = field;
      if (i === members) this.endStruct(structure, isOutermost);
      this.align(alignmentOf(field) ?? 1);
      if (onlyIf !== null && written.get(onlyIf) !== 1n) continue;
      const value = values[id] ?? this.counted(fields, values, kind as IntegerKind);
      if (kind.is === "whole" && repeat === null) written.set(id, value as bigint);
      const all = repeat === null ? [value] : (value as readonly Value[]);
      const wasHidden = this.isHidden;
      this.isHidden ||= this.areHidden && field.ignored !== null;
      for (const element of all) this.value(kind, element, written);
      this.isHidden = wasHidden;
    }
    if (members === fields.length) this.endStruct(structure, isOutermost);
  }

  private endStruct(structure: Structure, isOutermost: boolean): void {
    this.align(alignmentOfStruct(structure));
    if (isOutermost) this.base = null;
  }

  private align(alignment: number): void {
    while (this.base !== null && (this.bytes.length - this.base) % alignment !== 0) {
      // C programs leave arbitrary bytes in padding.
      this.bytes.push(this.areHidden ? null : 0);
    }
  }

  private add(bytes: Iterable<number>): void {
    for (const byte of bytes) this.bytes.push(this.isHidden ? null : byte);
  }

  /** The correct value of a count or length field. */
  private counted(fields: readonly Field[], values: Values, { counts }: IntegerKind): bigint {
    const field = fields.find(({ id }) => id === counts) as Field;
    const value = values[field.id] as Value;
    if (field.repeat !== null) return BigInt((value as readonly Value[]).length);
    const { zeros, areCounted, countsCharacters } = this.quirks;
    if (countsCharacters && typeof value === "string") return BigInt([...value].length);
    const inner = new Writer(this.areBitsLittle, this.quirks, this.areHidden);
    inner.value(field.kind, value, new Map());
    inner.fillByte();
    const isFree = field.kind.is === "text" && !areCounted;
    return BigInt(inner.bytes.length - (isFree ? zeros : 0));
  }

  private value(kind: Kind, value: Value, written: ReadonlyMap<string, bigint>): void {
    if (kind.is !== "bits") this.fillByte();
    switch (kind.is) {
      case "whole":
        this.add(encodeInteger(kind, value as bigint));
        break;
      case "float":
        this.add(encodeFloat(kind, value as number));
        break;
      case "bits":
        this.writeBits(kind.bits, value as bigint);
        break;
      case "text":
        this.add(terminate(kind.extent, encodeText(value as string, kind.encoding), kind));
        if (kind.extent.by === "length" && this.quirks.zeros > 0) this.add([0]);
        break;
      case "bytes":
        this.add(terminate(kind.extent, [...(value as Uint8Array)], kind));
        break;
      case "constant":
        this.add(value as Uint8Array);
        break;
      case "structure":
        this.structure(kind.type, value as Values);
        if (kind.size !== null) this.fillByte();
        break;
      case "switch": {
        const chosen = Number(written.get(kind.on));
        const type = kind.cases[chosen] ?? null;
        if (type !== null) this.structure(type, (value as readonly Values[])[chosen] as Values);
      }
    }
  }

  private writeBits(count: number, value: bigint): void {
    for (let i = 0; i < count; i++) {
      const place = this.areBitsLittle ? i : count - 1 - i;
      this.bits.push(this.isHidden ? null : Number((value >> BigInt(place)) & 1n));
      if (this.bits.length === 8) this.fillByte();
    }
  }

  fillByte(): void {
    if (this.bits.length === 0) return;
    let byte = 0;
    for (const [i, bit] of this.bits.entries()) {
      byte |= (bit ?? 0) << (this.areBitsLittle ? i : 7 - i);
    }
    this.bytes.push(this.bits.includes(null) ? null : byte);
    this.bits = [];
  }
}

export function encodeInteger(
  { bytes, isLittle }: { readonly bytes: number; readonly isLittle: boolean },
  value: bigint,
): number[] {
  const little = Array.from({ length: bytes }, (_, i) => Number((value >> BigInt(8 * i)) & 0xffn));
  return isLittle ? little : little.reverse();
}

export function encodeFloat(
  { bytes, isLittle }: { readonly bytes: 4 | 8; readonly isLittle: boolean },
  value: number,
): number[] {
  const view = new DataView(new ArrayBuffer(bytes));
  if (bytes === 4) view.setFloat32(0, value, isLittle);
  else view.setFloat64(0, value, isLittle);
  return [...new Uint8Array(view.buffer)];
}

/** The byte size of a code unit, and so of a NUL terminator. */
export function unitOf(encoding: Encoding): 1 | 2 {
  return encoding.startsWith("UTF-16") ? 2 : 1;
}

export function encodeText(text: string, encoding: Encoding): number[] {
  if (unitOf(encoding) === 1) return [...new TextEncoder().encode(text)];
  const isLittle = encoding === "UTF-16LE";
  return Array.from({ length: text.length }, (_, i) =>
    encodeInteger({ bytes: 2, isLittle }, BigInt(text.charCodeAt(i))),
  ).flat();
}

/** Appends the terminator to a string or byte block, or pads it with zeros to its fixed size. */
function terminate(extent: Extent, bytes: number[], kind: Kind): number[] {
  const unit = kind.is === "text" ? unitOf(kind.encoding) : 1;
  if (extent.by === "zero") return [...bytes, ...new Array<number>(unit).fill(0)];
  if (extent.by !== "size") return bytes;
  return Array.from({ length: extent.size }, (_, i) => bytes[i] ?? 0);
}
