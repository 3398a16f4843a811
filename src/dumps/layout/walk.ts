import type { EntryNaming, Field, Layout } from "./layout.ts";
import { integerText, sizeOfNumber } from "./numbers.ts";

/** A field without subfields. One leaf describes that field in every element of a repeat. */
export interface Leaf {
  /** The position among the layout's leaves. */
  readonly index: number;
  /** The path without indexes: `nodes[].history[].zxid.counter`. */
  readonly kind: string;
  /** A number type (numbers.ts), `bytes` for ASCII, `utf8`, or `hex` for binary data. */
  readonly type: string;
  /** In bytes; null if an earlier field holds the length. */
  readonly size: number | null;
  /** The field that holds the length, if there is one: `payload_len`. */
  readonly sizeFrom: string | null;
  readonly names: readonly string[] | null;
  /** The integer that means "none", in decimal digits; null if there is no such sentinel. */
  readonly none: string | null;
  readonly note: string;
  /** Whether the field belongs to a cluster node. */
  readonly inNode: boolean;
  /**
   * The path, without indexes, of the enclosing element's key field; null if elements are
   * identified by index.
   */
  readonly keyKind: string | null;
  /** The surrounding repeats by path, outermost first: `nodes`, `nodes[].history`. */
  readonly repeats: readonly string[];
  /** The type's name as written in the user's layout, if any. */
  readonly label?: string;
  /** Builds the path from the field's offset, for fields without a name, such as `line 7`. */
  readonly place?: (offset: number) => string;
  /** Formats the value, if the type alone doesn't say how. */
  readonly shown?: (bytes: Uint8Array) => string;
  /**
   * If this leaf is a slice of a large byte field, that field. The path's last index is then an
   * offset into it.
   */
  readonly whole?: Leaf;
}

/** Creates a top-level leaf with default properties. */
export function plainLeaf(index: number, kind: string, type: string): Leaf {
  return {
    index,
    kind,
    type,
    size: null,
    sizeFrom: null,
    names: null,
    none: null,
    note: "",
    inNode: false,
    keyKind: null,
    repeats: [],
  };
}

/**
 * One step in parsing a dump. A register stores a length or count for later steps; `keep` is
 * the register that a leaf's value is stored in.
 */
export type Instruction =
  | { readonly op: "leaf"; readonly leaf: Leaf; keep: number; readonly length: number }
  | {
      readonly op: "begin";
      readonly depth: number;
      readonly kind: string;
      /** Overrides the number of elements in `register`. */
      readonly count?: number;
      readonly register: number;
      readonly naming?: EntryNaming | undefined;
      end: number;
    }
  | { readonly op: "next"; readonly depth: number; readonly body: number };

type LeafInstruction = Extract<Instruction, { op: "leaf" }>;

/** Used when an integer isn't needed later, or when a step reads no register. */
export const NO_REGISTER = -1;

/** A layout compiled for parsing: its leaves, and a flat list of instructions. */
export interface WalkProgram {
  readonly leaves: readonly Leaf[];
  readonly program: readonly Instruction[];
  readonly registers: number;
  readonly depth: number;
  /** Whether the dump holds every length and count before it is needed. */
  readonly isReadable: boolean;
}

export function compileWalk(layout: Layout<never>): WalkProgram {
  const compiler = new Compiler();
  const context = { inNode: false, keyKind: null, repeats: [] };
  compiler.fields(layout, "", context);
  return compiler;
}

type LeafContext = Pick<Leaf, "inNode" | "keyKind" | "repeats">;

class Compiler implements WalkProgram {
  readonly leaves: Leaf[] = [];
  readonly program: Instruction[] = [];
  registers = 0;
  depth = 0;
  isReadable = true;

  fields(fields: readonly Field<never>[], prefix: string, context: LeafContext): void {
    const earlier = new Map<string, LeafInstruction>();
    for (const field of fields) {
      const kind = prefix + field.name;
      switch (field.kind) {
        case "integer": {
          const { type, names = null } = field;
          const none = field.none === undefined ? null : integerText(type, field.none);
          const size = sizeOfNumber(type);
          earlier.set(field.name, this.leaf(kind, field, context, { type, size, names, none }));
          break;
        }
        case "float":
          this.leaf(kind, field, context, { type: field.type, size: sizeOfNumber(field.type) });
          break;
        case "text": {
          const { type, length } = field;
          if (typeof length === "number") this.leaf(kind, field, context, { type, size: length });
          else {
            const shape = { type, size: null, sizeFrom: length };
            this.leaf(kind, field, context, shape, this.register(earlier.get(length)));
          }
          break;
        }
        case "group":
          this.fields(field.fields, `${kind}.`, context);
          break;
        case "repeat":
          this.repeat(kind, field, context, this.register(earlier.get(field.count)));
          break;
      }
    }
  }

  private repeat(
    kind: string,
    { fields, isNode, key, naming }: Extract<Field<never>, { kind: "repeat" }>,
    context: LeafContext,
    register: number,
  ): void {
    const depth = context.repeats.length;
    this.depth = Math.max(this.depth, depth + 1);
    const begin = { op: "begin" as const, depth, kind, register, naming, end: 0 };
    this.program.push(begin);
    const body = this.program.length;
    this.fields(fields as readonly Field<never>[], `${kind}[].`, {
      inNode: context.inNode || isNode,
      keyKind: key === null ? null : `${kind}[].${key}`,
      repeats: [...context.repeats, kind],
    });
    this.program.push({ op: "next", depth, body });
    begin.end = this.program.length;
  }

  private leaf(
    kind: string,
    { note }: { readonly note: string },
    context: LeafContext,
    shape: Pick<Leaf, "type" | "size"> & Partial<Leaf>,
    length = NO_REGISTER,
  ): LeafInstruction {
    const leaf = { ...plainLeaf(this.leaves.length, kind, shape.type), note, ...shape, ...context };
    this.leaves.push(leaf);
    const instruction = { op: "leaf" as const, leaf, keep: NO_REGISTER, length };
    this.program.push(instruction);
    return instruction;
  }

  /** Returns the register that will hold an earlier integer, allocating it on first use. */
  private register(integer: LeafInstruction | undefined): number {
    if (integer === undefined) {
      this.isReadable = false;
      return NO_REGISTER;
    }
    if (integer.keep === NO_REGISTER) integer.keep = this.registers++;
    return integer.keep;
  }
}
