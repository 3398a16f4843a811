import type { ByteRange, LayoutValue, ParsedStruct } from "../expressions/layout_value.ts";
import type { LayoutField } from "../layout/field_type.ts";
import type { ParsedField } from "./parsed_field.ts";

/**
 * The position of a walk in one structure. Frames are reused, because a dump may have millions of
 * structures.
 */
export class WalkFrame {
  struct: ParsedStruct;
  fields: readonly LayoutField[];
  io: ByteRange;
  /**
   * If this frame reads an instance for an expression: the field to restore afterwards. Otherwise
   * null.
   */
  aside: ParsedField | null;

  /** `at` indexes `fields`, and `element` the current list, whose length is `count` if known. */
  at = 0;
  element = 0;
  count = 0;
  isEntered = false;
  /** Whether the current element was read, but not yet checked and stored. */
  isRead = false;
  /** The current element if it is a structure that was read; else null. */
  child: ParsedStruct | null = null;
  isStored = false;
  /** The values of the current list, if expressions may need them. */
  storedValues: LayoutValue[] | null = null;
  /** The first byte of the current element. */
  start = 0;
  /** Whether the last field was a bit field. */
  wereBits = false;

  constructor(
    struct: ParsedStruct,
    fields: readonly LayoutField[],
    io: ByteRange,
    aside: ParsedField | null,
  ) {
    this.struct = struct;
    this.fields = fields;
    this.io = io;
    this.aside = aside;
  }

  reuse(
    struct: ParsedStruct,
    fields: readonly LayoutField[],
    io: ByteRange,
    aside: ParsedField | null,
  ): void {
    this.struct = struct;
    this.fields = fields;
    this.io = io;
    this.aside = aside;
    this.at = 0;
    this.isEntered = false;
    this.isRead = false;
    this.child = null;
    this.wereBits = false;
  }

  leaveField(): void {
    this.at++;
    this.isEntered = false;
  }
}
