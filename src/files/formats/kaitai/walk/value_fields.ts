import { isIntegerValue } from "../expressions/arithmetic.ts";
import { DumpParseError, UnreadInstance } from "../expressions/dump_expressions.ts";
import { type ExpressionHost, evaluate } from "../expressions/evaluate.ts";
import { ByteRange, type LayoutValue, type ParsedStruct } from "../expressions/layout_value.ts";
import type { LayoutType, TemplatePart } from "../layout/field_type.ts";
import { formatLayoutValue } from "../naming/format_value.ts";
import { decodeText } from "./decode_text.ts";
import type { ValueType } from "./parsed_field.ts";
import { rootStruct } from "./read_struct.ts";

interface Walk {
  readAlone(struct: ParsedStruct): ParsedStruct;
  valueOfStruct(struct: ParsedStruct): LayoutValue;
}

interface ValueField {
  readonly type: ValueType;
  readonly struct: ParsedStruct;
  readonly value: LayoutValue;
  readonly size: number;
}

/** Reads single-value structures, such as varints, as one field each. */
export class ValueFields {
  private readonly walkOf: (dump: Uint8Array) => Walk;
  private walk: Walk | null = null;
  private readonly types = new Map<LayoutType, ValueType>();

  constructor(walkOf: (dump: Uint8Array) => Walk) {
    this.walkOf = walkOf;
  }

  /** Reads a structure as one value. Returns null if its fields must be read separately. */
  read(unreadStruct: ParsedStruct, dump: Uint8Array): ValueField | null {
    const { type, io } = unreadStruct;
    if (type.shown === null || type.params.length > 0 || io.bitsLeft > 0) return null;
    this.walk ??= this.walkOf(dump);
    // Allow one byte over the limit, to detect a structure that is too large.
    const part = new ByteRange(io.at, Math.min(io.end, io.at + MAX_BYTES + 1));
    const struct = tryReadValue(this.walk, { ...unreadStruct, io: part, values: new Map() });
    if (struct === null || struct.size === 0) return null;
    const value = this.walk.valueOfStruct(struct);
    return { type: this.typeOf(type), struct, value, size: struct.size as number };
  }

  private typeOf(type: LayoutType): ValueType {
    const known = this.types.get(type);
    if (known !== undefined) return known;
    const valueIn = (bytes: Uint8Array): LayoutValue => {
      const walk = this.walkOf(bytes);
      const struct = tryReadValue(walk, rootStruct(type, bytes));
      return struct === null ? bytes : walk.valueOfStruct(struct);
    };
    const made: ValueType = { kind: "value", label: type.name, valueIn };
    this.types.set(type, made);
    return made;
  }
}

/** Reads a structure; null if that fails or it doesn't represent a single value. */
function tryReadValue(walk: Walk, unreadStruct: ParsedStruct): ParsedStruct | null {
  try {
    const struct = walk.readAlone(unreadStruct);
    return walk.valueOfStruct(struct) === null ? null : struct;
  } catch (error) {
    if (error instanceof DumpParseError) return null;
    throw error;
  }
}

/** A larger structure is never treated as a single value, whatever its layout says. */
export const MAX_BYTES = 32;

/**
 * The value that a structure stands for, such as the number of a varint; null if it is more than
 * one value.
 */
export function valueOfStruct(struct: ParsedStruct, host: ExpressionHost): LayoutValue {
  const { shown } = struct.type;
  if (shown === null || struct.size === null || struct.size > MAX_BYTES) return null;
  const scope = { self: struct, item: null, index: -1, host };
  let text = "";
  try {
    for (const { text: words, value: rule, format } of shown) {
      const evaluated = rule === null ? words : evaluate(rule, scope);
      const isStruct = evaluated !== null && typeof evaluated === "object" && "struct" in evaluated;
      const value = isStruct ? valueOfStruct(evaluated.struct, host) : evaluated;
      if (value === null || Array.isArray(value)) return null;
      const part = formatted(value, format, text);
      if (shown.length === 1) return part;
      text += formatLayoutValue(part);
    }
    return text;
  } catch (error) {
    // Fall back to showing the structure's fields.
    if (error instanceof UnreadInstance || (error as Error).name === "Error") return null;
    throw error;
  }
}

/** Applies the format from the display template. `before` is the text so far. */
function formatted(
  value: LayoutValue,
  format: TemplatePart["format"],
  before: string,
): LayoutValue {
  if (format === "str" && value instanceof Uint8Array) return decodeText(value, "UTF-8");
  if (format !== "hex" || !isIntegerValue(value)) return value;
  const digits = value.toString(16);
  return before.endsWith("0x") ? digits : digits.replace(/^-?/, "$&0x");
}
