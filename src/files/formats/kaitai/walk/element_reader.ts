import type { FieldKind } from "../layout/field_kinds.ts";
import { unusedBitsAfter, unusedBitsType } from "../layout/unused_bits.ts";
import type { ElementPlans, FieldPlan, TypePlan } from "./element_plan.ts";
import type { BatchRows } from "./field_rows.ts";

/**
 * Returned instead of a position if `DumpWalk` must read the element, because it is new, unusual or
 * invalid.
 */
const NEEDS_WALK = -1;

const MAX_ROWS = 8192;
/** The maximum width of a field that can serve as a cache key. */
const KEY_BITS = 48;

/** The last batch's rows. All readers share this buffer, so consume it before the next batch. */
export const BATCH: BatchRows = {
  ids: new Uint32Array(MAX_ROWS),
  indexes: new Int32Array(MAX_ROWS),
  starts: new Uint32Array(MAX_ROWS),
  sizes: new Uint32Array(MAX_ROWS),
};

/**
 * Counts the first `rows` rows of {@link BATCH} by kind. `counts` must have an entry for every
 * kind.
 */
export function countRows(rows: number, counts: number[]): void {
  const { ids } = BATCH;
  for (let row = 0; row < rows; row++) (counts[ids[row] as number] as number)++;
}

/** Describes the elements that are now in {@link BATCH}. */
export interface Batch {
  readonly count: number;
  readonly rows: number;
  /** The byte offset after the last element. */
  readonly end: number;
}

/**
 * Reads list elements several times as fast as `DumpWalk`, because it builds no structures or
 * values. It leaves invalid elements to the walk, which explains the error. Positions are in bits.
 */
export class ElementReader {
  private readonly dump: Uint8Array;
  private readonly plans: ElementPlans;
  private readonly unnamed: FieldKind;
  private rows = 0;
  /** The plan of the last bit field read. */
  private bits: TypePlan | null = null;
  /**
   * Whether the last structure ended inside a byte. The rest of that byte was recorded as unused,
   * so a following bit field needs the walk.
   */
  private isInByte = false;
  /** Whether the current end is that of a structure with an explicit `size`. */
  private isSized = false;

  constructor(dump: Uint8Array, plans: ElementPlans, unnamed: FieldKind) {
    this.dump = dump;
    this.plans = plans;
    this.unnamed = unnamed;
  }

  /**
   * Reads at most `max` elements between the bytes `start` and `end`, numbered from `index`. The
   * last one is left to the walk, so that the walk ends up in the same state as without batching.
   */
  read(start: number, end: number, index: number, max: number, isInByte: boolean): Batch {
    const { element } = this.plans;
    this.rows = 0;
    this.isInByte = isInByte;
    this.isSized = false;
    let [at, count, last, lastRow] = [8 * start, 0, 8 * start, 0];
    while (element !== null && count < max) {
      const { rows } = this;
      const next = this.readElement(element, index + count, at, 8 * end);
      // Leave empty elements to the walk, which limits their number.
      if (next <= at) break;
      last = at;
      lastRow = rows;
      at = next;
      count++;
    }
    return { count: Math.max(0, count - 1), rows: lastRow, end: last / 8 };
  }

  private readField(plan: FieldPlan, start: number, end: number): number {
    const { condition, count, field } = plan;
    const isThere = condition === null || condition.get();
    if (isThere !== true) {
      plan.key = null;
      return isThere === false ? start : NEEDS_WALK;
    }
    if (field.repeat === null) return this.readElement(plan, -1, start, end);
    const size = count === null ? Infinity : (count.get() ?? NEEDS_WALK);
    if (size < 0 || (count === null && !this.isSized)) return NEEDS_WALK;
    let at = start;
    for (let index = 0; index < size; index++) {
      if (count === null && at === end) return this.isInByte ? NEEDS_WALK : at;
      const next = this.readElement(plan, index, at, end);
      if (next <= at) return NEEDS_WALK;
      at = next;
    }
    return at;
  }

  private readElement(plan: FieldPlan, index: number, start: number, end: number): number {
    const chosen = plan.choice === null ? plan.field.type : plan.choice.get();
    const type = chosen === undefined ? null : this.plans.planForType(plan, chosen);
    if (type === null) return NEEDS_WALK;
    const next = this.readType(plan, type, index, start, end);
    return next === NEEDS_WALK || plan.valid === null || plan.valid.get() === true
      ? next
      : NEEDS_WALK;
  }

  private readType(
    plan: FieldPlan,
    type: TypePlan,
    index: number,
    start: number,
    end: number,
  ): number {
    const row = this.rows;
    if (!this.add(type.kind, index, start)) return NEEDS_WALK;
    if (type.form === "struct") {
      const next =
        type.size === null ? this.readParts(type, start, end) : this.readSized(type, start, end);
      // Drop the row of a structure that has no fields.
      if (this.rows === row + 1) this.rows = row;
      BATCH.sizes[row] = this.rows - row;
      return next;
    }
    const next = type.form === "fixed" ? start + 8 * type.number : this.endOf(type, start, end);
    if (next < start || next > end) return NEEDS_WALK;
    this.isInByte = false;
    if (plan.isNeeded) this.storeInput(plan, type, start, next);
    return next;
  }

  private readParts({ kind, parts }: TypePlan, start: number, end: number): number {
    let at = start;
    for (let i = 0; i < parts.length && at !== NEEDS_WALK; i++) {
      const part = parts[i] as FieldPlan;
      if ((at & 7) !== 0 && !part.isBitField) at = this.addUnused(kind, at);
      if (at === NEEDS_WALK) break;
      const { simple } = part;
      at =
        simple === null ? this.readField(part, at, end) : this.readType(part, simple, -1, at, end);
    }
    if (at === NEEDS_WALK || (at & 7) === 0) return at;
    this.isInByte = true;
    return this.addUnused(kind, at);
  }

  private readSized(type: TypePlan, start: number, end: number): number {
    const next = start + 8 * (type.size?.get() ?? NEEDS_WALK);
    if (next < start || next > end || this.isInByte) return NEEDS_WALK;
    const { isSized, rows } = this;
    this.isSized = true;
    const at = this.readParts(type, start, next);
    this.isSized = isSized;
    this.isInByte = false;
    if (at === NEEDS_WALK || this.rows === rows) return NEEDS_WALK;
    return at === next || this.add(this.unnamed, -1, at) ? next : NEEDS_WALK;
  }

  private endOf(type: TypePlan, start: number, end: number): number {
    const { dump } = this;
    switch (type.form) {
      case "sized":
        return start + 8 * (type.size?.get() ?? NEEDS_WALK);
      case "terminated":
        for (let at = start >>> 3; 8 * at < end; at++)
          if (dump[at] === type.number) return 8 * at + 8;
        return NEEDS_WALK;
      case "bits": {
        const changesBitOrder =
          (start & 7) !== 0 && this.bits?.isLittleEndian !== type.isLittleEndian;
        this.bits = type;
        return this.isInByte || changesBitOrder ? NEEDS_WALK : start + type.number;
      }
      case "constant": {
        const { expected } = type.kind.type as { readonly expected: Uint8Array };
        const at = start >>> 3;
        for (let i = 0; i < expected.length; i++)
          if (dump[at + i] !== expected[i]) return NEEDS_WALK;
        return start + 8 * expected.length;
      }
      default:
        return this.isSized ? end : NEEDS_WALK;
    }
  }

  /** Stores a field's position and cache key in its plan, for expressions. */
  private storeInput(plan: FieldPlan, type: TypePlan, start: number, end: number): void {
    const { dump } = this;
    const { form, isLittleEndian } = type;
    plan.kind = type.kind;
    plan.start = start;
    plan.end = end;
    // A leading 1 tells values of different lengths apart.
    let key = form === "fixed" ? 0 : 1;
    if (form === "bits") {
      for (let bit = start; bit < end; bit++) {
        key =
          2 * key + (((dump[bit >>> 3] as number) >> (isLittleEndian ? bit & 7 : ~bit & 7)) & 1);
      }
    } else if (isLittleEndian) {
      for (let at = (end >>> 3) - 1; 8 * at >= start; at--) key = 256 * key + (dump[at] as number);
    } else {
      for (let at = start >>> 3; 8 * at < end && key < 2 ** KEY_BITS; at++) {
        key = 256 * key + (dump[at] as number);
      }
    }
    plan.key = key < 2 ** KEY_BITS ? key : undefined;
  }

  /** Adds the rest of the byte after a bit field, and returns its end. */
  private addUnused(outer: FieldKind, at: number): number {
    const { kind, isLittleEndian } = this.bits as TypePlan;
    const type = unusedBitsType(-at & 7, isLittleEndian);
    const kinds = kind.field && outer.inner.get(unusedBitsAfter(kind.field));
    const unused = kinds?.find((candidate) => candidate.type === type);
    return unused !== undefined && this.add(unused, -1, at) ? at + (-at & 7) : NEEDS_WALK;
  }

  /** Returns false if the batch is full. */
  private add({ id }: FieldKind, index: number, start: number): boolean {
    const row = this.rows;
    if (row === MAX_ROWS) return false;
    BATCH.ids[row] = id;
    BATCH.indexes[row] = index;
    BATCH.starts[row] = start;
    this.rows++;
    return true;
  }
}
