import { FieldIterator, type FieldSource } from "./field_source.ts";
import type { Layout } from "./layout.ts";
import { type IntegerType, readInteger } from "./numbers.ts";
import { compileWalk, type Instruction, type Leaf, NO_REGISTER, type WalkProgram } from "./walk.ts";

export type { Leaf } from "./walk.ts";

/** Thrown when bytes can't be read as a dump of the layout. */
export class LayoutMismatch extends Error {}

/** A field overruns the dump, because the dump was truncated or has a wrong length field. */
export class TruncatedDump extends LayoutMismatch {}

/** A compiled layout, which creates cursors over its dumps. */
export class FieldMap implements FieldSource {
  readonly leaves: readonly Leaf[];
  readonly walk: WalkProgram;

  constructor(layout: Layout<never>) {
    this.walk = compileWalk(layout);
    this.leaves = this.walk.leaves;
  }

  /** Whether dumps contain every length and count needed to parse them. */
  get isReadable(): boolean {
    return this.walk.isReadable;
  }

  /** A cursor before the first field of `dump`, which must be valid for this layout. */
  cursor(dump: Uint8Array): FieldCursor {
    return new FieldCursor(this.walk, dump);
  }
}

const maps = new WeakMap<Layout<never>, FieldMap>();

/** Returns the layout's field map, cached per layout. */
export function fieldMapOf(layout: Layout<never>): FieldMap {
  const known = maps.get(layout);
  if (known !== undefined) return known;
  const map = new FieldMap(layout);
  maps.set(layout, map);
  return map;
}

/** Iterates over a dump's fields by interpreting a compiled layout. */
export class FieldCursor extends FieldIterator {
  private instruction = 0;
  private readonly program: readonly Instruction[];
  private readonly dump: Uint8Array;
  private readonly view: DataView;
  private readonly registers: Float64Array;
  private readonly index: Int32Array;
  private readonly count: Float64Array;

  constructor({ program, registers, depth }: WalkProgram, dump: Uint8Array) {
    super();
    this.program = program;
    this.dump = dump;
    this.view = new DataView(dump.buffer, dump.byteOffset, dump.byteLength);
    this.registers = new Float64Array(registers);
    this.index = new Int32Array(depth);
    this.count = new Float64Array(depth);
  }

  /** Moves to the next field; false after the last one. Throws a LayoutMismatch if invalid. */
  next(): boolean {
    const start = this.offset + this.size;
    for (;;) {
      const step = this.program[this.instruction];
      if (step === undefined) return this.finish(start);
      if (step.op === "leaf") {
        this.enter(step, start);
        this.instruction++;
        return true;
      }
      if (step.op === "begin") {
        const count = step.count ?? (this.registers[step.register] as number);
        if (count < 0)
          throw new LayoutMismatch(`${step.kind} at byte ${start} has ${count} elements`);
        this.count[step.depth] = count;
        this.index[step.depth] = 0;
        this.instruction = count === 0 ? step.end : this.instruction + 1;
      } else {
        const index = (this.index[step.depth] as number) + 1;
        this.index[step.depth] = index;
        const isMore = index < (this.count[step.depth] as number);
        this.instruction = isMore ? step.body : this.instruction + 1;
      }
    }
  }

  path(): string {
    return this.pathOf((this.leaf as Leaf).kind);
  }

  /** Fills each `[]` in a path with the cursor's current index. */
  pathOf(kind: string): string {
    let depth = 0;
    return kind.replaceAll("[]", () => `[${this.index[depth++]}]`);
  }

  indexAt(depth: number): number {
    return this.index[depth] as number;
  }

  private enter(step: Extract<Instruction, { op: "leaf" }>, start: number): void {
    const size = step.leaf.size ?? (this.registers[step.length] as number);
    if (size < 0) throw new LayoutMismatch(`${step.leaf.kind} at byte ${start} has ${size} bytes`);
    if (start + size > this.dump.length) {
      throw new TruncatedDump(`${step.leaf.kind} at byte ${start} overruns the dump`);
    }
    this.offset = start;
    this.size = size;
    this.leaf = step.leaf;
    if (step.keep !== NO_REGISTER) {
      this.registers[step.keep] = readInteger(step.leaf.type as IntegerType, this.view, start);
    }
  }

  private finish(end: number): false {
    if (end !== this.dump.length) {
      throw new LayoutMismatch(
        `the dump has ${this.dump.length} bytes, but its fields end at ${end}`,
      );
    }
    return false;
  }
}
