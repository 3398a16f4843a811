import { enlarged, releaseLarge } from "../../../../base/memory.ts";
import { binarySearch } from "../../../../base/search.ts";
import type { FieldKind } from "../layout/field_kinds.ts";

const INITIAL_CAPACITY = 1024;
/** Each block of 16 rows stores its positions relative to one base. */
const BLOCK_BITS = 4;
/** Marks a distance that overflows its column and is stored in `overflows`. */
const OVERFLOW = 0xffff;
/** A row stores the low 7 bits of its index, and a flag for structures in the eighth. */
const LOW_BITS = 0x7f;
const STRUCT = 0x80;

/**
 * The upper bits of one kind's indexes, run-length encoded: the rows at which they change, and the
 * new values.
 */
interface UpperBits {
  readonly rows: number[];
  readonly values: number[];
}

export interface BatchRows {
  /** The `FieldKind.id` of each row. */
  readonly ids: Uint32Array;
  readonly indexes: Int32Array;
  /** The first bit of a field or structure. */
  readonly starts: Uint32Array;
  /** The number of rows of a structure. */
  readonly sizes: Uint32Array;
}

/**
 * The table of a dump's fields and structures: each row has a kind, an index and a position. A dump
 * may have many millions, so a row takes only four bytes, with numbers stored relative to a nearby
 * base.
 */
export class FieldRows {
  size = 0;
  private readonly kinds: readonly FieldKind[];
  private ids: Uint8Array | Uint32Array = new Uint8Array(INITIAL_CAPACITY);
  /** Per row: the low 7 bits of (index + 1), and the STRUCT flag. */
  private indexes = new Uint8Array(INITIAL_CAPACITY);
  /** Indexed by `FieldKind.id`. */
  private readonly uppers: (UpperBits | undefined)[] = [];
  /**
   * A field stores how many bits after its block's base it begins. A structure stores its number of
   * rows.
   */
  private distances = new Uint16Array(INITIAL_CAPACITY);
  private bases = new Uint32Array(INITIAL_CAPACITY >> BLOCK_BITS);
  private readonly overflows = new Map<number, number>();
  /** Where the last field ends. */
  private endBit = 0;

  constructor(kinds: readonly FieldKind[]) {
    this.kinds = kinds;
  }

  kind(at: number): FieldKind {
    return this.kinds[this.ids[at] as number] as FieldKind;
  }

  index(at: number): number {
    const low = ((this.indexes[at] as number) & LOW_BITS) - 1;
    const upper = this.uppers[this.kind(at).origin.id];
    if (upper === undefined) return low;
    const { rows, values } = upper;
    return (values[binarySearch(rows.length, (i) => (rows[i] as number) > at) - 1] ?? 0) + low;
  }

  next(at: number): number {
    return at + (this.isStruct(at) ? this.distance(at) : 1);
  }

  start(at: number): number {
    for (let first = at; first < this.size; first++) {
      if (this.isStruct(first)) continue;
      return (this.bases[first >> BLOCK_BITS] as number) + this.distance(first);
    }
    return this.endBit;
  }

  /** Adds a row and returns its number. For a structure, call {@link close} later. */
  add(kind: FieldKind, index: number, bit: number): number {
    this.ensureCapacity(1);
    const at = this.size++;
    this.ids[at] = kind.id;
    this.write(at, kind, index, bit, 0);
    return at;
  }

  addAll({ ids, indexes, starts, sizes }: BatchRows, count: number): void {
    this.ensureCapacity(count);
    const { size, kinds } = this;
    this.ids.set(ids.subarray(0, count), size);
    for (let i = 0; i < count; i++) {
      const kind = kinds[ids[i] as number] as FieldKind;
      this.write(size + i, kind, indexes[i] as number, starts[i] as number, sizes[i] as number);
    }
    this.size += count;
  }

  /** Records that the structure at row `at` ends before row `next`. */
  close(at: number, next: number): void {
    this.setDistance(at, next - at);
  }

  finish(endBit: number): void {
    this.endBit = endBit;
  }

  /** The new kind must have the same `origin` as the old one. */
  setKind(at: number, { id }: FieldKind): void {
    this.ensureCapacity(0);
    this.ids[at] = id;
  }

  release(): void {
    releaseLarge(this.ids, this.indexes, this.distances, this.bases);
  }

  private write(at: number, kind: FieldKind, index: number, bit: number, rows: number): void {
    const isStruct = kind.leaf === null;
    const block = at >> BLOCK_BITS;
    this.indexes[at] = ((index + 1) & LOW_BITS) | (isStruct ? STRUCT : 0);
    if (index >= 0) this.setUpper(at, kind, (index + 1) & ~LOW_BITS);
    if (at === block << BLOCK_BITS) this.bases[block] = bit;
    this.setDistance(at, isStruct ? rows : bit - (this.bases[block] as number));
  }

  private isStruct(at: number): boolean {
    return (this.indexes[at] as number) >= STRUCT;
  }

  private distance(at: number): number {
    const distance = this.distances[at] as number;
    return distance === OVERFLOW ? (this.overflows.get(at) as number) : distance;
  }

  private setDistance(at: number, distance: number): void {
    const fits = distance >= 0 && distance < OVERFLOW;
    this.distances[at] = fits ? distance : OVERFLOW;
    if (!fits) this.overflows.set(at, distance);
  }

  private setUpper(at: number, { id }: FieldKind, value: number): void {
    const upper = this.uppers[id];
    if (value === (upper === undefined ? 0 : upper.values[upper.values.length - 1])) return;
    if (upper === undefined) this.uppers[id] = { rows: [at], values: [value] };
    else {
      upper.rows.push(at);
      upper.values.push(value);
    }
  }

  /** Grows the columns for `rows` more rows, and widens `ids` once there are over 256 kinds. */
  private ensureCapacity(rows: number): void {
    if (this.kinds.length > 0x100 && this.ids instanceof Uint8Array) {
      this.ids = new Uint32Array(this.ids);
    }
    let size = this.ids.length;
    if (this.size + rows <= size) return;
    while (size < this.size + rows) size *= 2;
    this.ids = enlarged(this.ids, size);
    this.indexes = enlarged(this.indexes, size);
    this.distances = enlarged(this.distances, size);
    this.bases = enlarged(this.bases, size >> BLOCK_BITS);
  }
}
