import { LIMITS } from "../../../../base/limits.ts";
import { describeLayoutValue } from "../expressions/arithmetic.ts";
import {
  type DumpExpressions,
  DumpLimitError,
  parseErrorAt,
} from "../expressions/dump_expressions.ts";
import { evaluate } from "../expressions/evaluate.ts";
import { ByteRange, type LayoutValue, type ParsedStruct } from "../expressions/layout_value.ts";
import type { FieldType, LayoutField, LayoutType } from "../layout/field_type.ts";
import { mainOf } from "../layout/layout_names.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import type { PlainReader } from "./read_plain.ts";

type UserType = Extract<FieldType, { kind: "own" }>;

/** Shared by all structures whose values no expression uses. */
const NO_VALUES = new Map<string, LayoutValue>();

export function rootStruct(type: LayoutType, dump: Uint8Array): ParsedStruct {
  return {
    type,
    parent: null,
    root: null,
    io: new ByteRange(0, dump.length),
    holder: null,
    field: null,
    index: -1,
    depth: 0,
    size: null,
    values: new Map(),
  };
}

/**
 * Creates a `ParsedStruct` for a field whose type the layout defines. The walk then reads its
 * fields.
 */
export class StructReader {
  private readonly layout: LayoutFile;
  private readonly expressions: DumpExpressions;
  private readonly plain: PlainReader;
  /** Caches, per type, whether expressions may need any of its values. */
  private readonly keepsValues = new Map<LayoutType, boolean>();

  constructor(layout: LayoutFile, expressions: DumpExpressions, plain: PlainReader) {
    this.layout = layout;
    this.expressions = expressions;
    this.plain = plain;
  }

  begin(
    struct: ParsedStruct,
    field: LayoutField,
    io: ByteRange,
    index: number,
    { path, extent, args, parent: chosenParent }: UserType,
  ): ParsedStruct {
    const type = this.layout.names.typeOf(path, struct.type, field);
    if (struct.depth === LIMITS.layout_levels) {
      const reason = `is nested in more than ${LIMITS.layout_levels} structures (layout_levels)`;
      const { message, place } = parseErrorAt(struct, field, index, reason);
      throw new DumpLimitError(message, place);
    }
    const values = this.hasValues(type) ? new Map<string, LayoutValue>() : NO_VALUES;
    let parent: ParsedStruct | null = struct;
    const before = io.at;
    let inside = io;
    if (extent !== null) {
      const { start, end, next } = this.plain.measure(struct, field, io, index, extent);
      inside = new ByteRange(start, end);
      io.at = next;
    }
    if (type.params.length > 0 || chosenParent !== null) {
      try {
        this.expressions.with(struct, field, index, null, (scope) => {
          for (const [i, { id }] of type.params.entries()) {
            const argument = args[i];
            if (argument === undefined) throw new Error(`missing parameter ${id}`);
            values.set(id, evaluate(argument, scope));
          }
          if (chosenParent !== null) parent = structIn(evaluate(chosenParent, scope));
        });
      } catch (error) {
        io.at = before;
        throw error;
      }
    }
    return {
      type,
      parent,
      root: mainOf(type) === mainOf(struct.type) ? (struct.root ?? struct) : null,
      io: inside,
      holder: struct,
      field,
      index,
      depth: struct.depth + 1,
      size: null,
      values,
    };
  }

  private hasValues(type: LayoutType): boolean {
    const known = this.keepsValues.get(type);
    if (known !== undefined) return known;
    const { params, instances, endian, fields } = type;
    const hasOthers = params.length > 0 || instances.size > 0 || endian !== null;
    const has = hasOthers || fields.some(({ id }) => this.layout.mentioned.has(id));
    this.keepsValues.set(type, has);
    return has;
  }
}

function structIn(value: LayoutValue): ParsedStruct | null {
  if (value === false || value === null) return null;
  if (typeof value === "object" && "struct" in value) return value.struct;
  throw new Error(`parent is ${describeLayoutValue(value)}`);
}
