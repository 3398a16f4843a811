import { areEqual, isPrintableAscii } from "../../../../base/bytes.ts";
import { hex } from "../../../../base/hex.ts";
import { ascii } from "../../../../dumps/layout/value.ts";
import { type DumpExpressions, parseErrorAt } from "../expressions/dump_expressions.ts";
import type { ByteRange, ParsedStruct } from "../expressions/layout_value.ts";
import type { FieldExtent, LayoutField } from "../layout/field_type.ts";
import { type FieldBounds, measure } from "./measure.ts";
import type { ParseBudget } from "./parse_budget.ts";
import type { ElementaryType, ParsedField, PlainType } from "./parsed_field.ts";
import { readBits } from "./read_bits.ts";

/** Maps types in the layout to the types that a program wrote instead. */
export type TypeOverrides = ReadonlyMap<PlainType, ElementaryType>;

export class PlainReader {
  private readonly dump: Uint8Array;
  private readonly expressions: DumpExpressions;
  private readonly budget: ParseBudget;
  private readonly written: TypeOverrides;

  constructor(dump: Uint8Array, expressions: DumpExpressions, written: TypeOverrides) {
    this.dump = dump;
    this.expressions = expressions;
    this.budget = expressions.budget;
    this.written = written;
  }

  /**
   * Reads a field into `parsedField`. Returns an error message if a constant has the wrong bytes,
   * else null.
   */
  read(
    parsedField: ParsedField,
    struct: ParsedStruct,
    field: LayoutField,
    io: ByteRange,
    index: number,
    declaredType: ElementaryType | null,
  ): string | null {
    const type =
      declaredType === null || this.written.size === 0
        ? declaredType
        : (this.written.get(declaredType) ?? declaredType);
    if (type?.kind === "bits") {
      const isBegun = io.bitsLeft > 0 && io.lowFirst === type.isLittleEndian;
      const start = isBegun ? io.at - 1 : io.at;
      const size = Math.ceil((type.bits - (isBegun ? io.bitsLeft : 0)) / 8);
      this.requireBytes(struct, field, io, index, size);
      parsedField.firstBit = 8 * start + (isBegun ? 8 - io.bitsLeft : 0);
      parsedField.bits = readBits(io, this.dump, type.bits, type.isLittleEndian);
      parsedField.enter(struct, field, index, type, start, io.at);
      return null;
    }
    // After bit fields, other fields begin at the next whole byte.
    io.bitsLeft = 0;
    if (type === null) {
      parsedField.enter(struct, field, index, type, io.at, io.at);
      return null;
    }
    if ("extent" in type) {
      const { start, end, next } = this.measure(struct, field, io, index, type.extent);
      parsedField.enter(struct, field, index, type, io.at, next);
      parsedField.valueStart = start;
      parsedField.valueEnd = end;
      io.at = next;
      return null;
    }
    const size = type.kind === "contents" ? type.expected.length : type.bytes;
    this.requireBytes(struct, field, io, index, size);
    parsedField.enter(struct, field, index, type, io.at, io.at + size);
    io.at += size;
    return type.kind === "contents" ? this.wrongConstant(parsedField, type.expected) : null;
  }

  /** Finds the end of a field or structure. */
  measure(
    struct: ParsedStruct,
    field: LayoutField,
    io: ByteRange,
    index: number,
    extent: FieldExtent,
  ): FieldBounds {
    const { size: rule } = extent;
    const size = rule === null ? null : this.expressions.number(rule, struct, field, index);
    if (size !== null) this.requireBytes(struct, field, io, index, size);
    const bounds = measure(this.dump, io, extent, size);
    if (bounds === null) {
      throw parseErrorAt(struct, field, index, "is missing its terminator", io.at);
    }
    this.budget.spend((bounds.next - io.at) >> 5);
    return bounds;
  }

  private requireBytes(
    struct: ParsedStruct,
    field: LayoutField,
    io: ByteRange,
    index: number,
    size: number,
  ): void {
    const left = Math.max(0, io.end - io.at);
    if (size >= 0 && size <= left) return;
    const where = io.end < this.dump.length ? "in its substream" : "in the dump";
    const reason =
      size < 0
        ? `has negative size ${size}`
        : `needs ${size} ${size === 1 ? "byte" : "bytes"}, but ${left} ${left === 1 ? "is" : "are"} left ${where}`;
    throw parseErrorAt(struct, field, index, reason, io.at);
  }

  private wrongConstant({ start, end, field }: ParsedField, expected: Uint8Array): string | null {
    this.budget.spend((end - start) >> 3);
    const bytes = this.dump.subarray(start, end);
    if (areEqual(bytes, expected)) return null;
    const areTexts = isPrintableAscii(bytes) && isPrintableAscii(expected);
    const [actual, constant] = [bytes, expected].map((content) =>
      areTexts ? `"${ascii(content)}"` : hex(content),
    );
    return `is ${actual}, expected ${constant} (${field?.file}:${field?.line})`;
  }
}
