/**
 * An interpreter for Kaitai layouts, which yields a dump's leaf fields one at a time.
 *
 * It keeps an explicit stack with a frame per open structure, so that it can pause after any step.
 * A step enters a field, reads one element, or stores and checks that element. If an expression
 * needs an instance with a `pos` that isn't read yet, it throws `UnreadInstance`; the walk reads
 * that instance on top of the stack (an "aside") and repeats the step. Bytes that the layout
 * doesn't describe are skipped.
 */

import {
  DumpExpressions,
  DumpLimitError,
  DumpParseError,
  parseErrorAt,
  UnreadInstance,
} from "../expressions/dump_expressions.ts";
import { type LayoutValue, type ParsedStruct, pathIn } from "../expressions/layout_value.ts";
import { type FieldType, type LayoutField, mayBe } from "../layout/field_type.ts";
import type { LayoutFile } from "../layout/read_layout.ts";
import { FIELD_UNITS, ParseBudget } from "./parse_budget.ts";
import { ParsedField } from "./parsed_field.ts";
import { PlacedInstances } from "./placed_instances.ts";
import { alignToByte } from "./read_bits.ts";
import { PlainReader, type TypeOverrides } from "./read_plain.ts";
import { rootStruct, StructReader } from "./read_struct.ts";
import { ValueFields, valueOfStruct } from "./value_fields.ts";
import { WalkFrame } from "./walk_frame.ts";

export interface LayoutViolation {
  readonly path: string;
  readonly offset: number;
  readonly rule: string;
}

/**
 * May advance a frame past the next elements of its list. Returns the number of rows added; 0 if
 * the frame didn't move.
 */
type Skip = (frame: WalkFrame, list: LayoutField) => number;

const MAX_VIOLATIONS = 10;
/** How many wrong occurrences of each constant to keep: more than a user ignores one by one. */
const MAX_WRONG_CONSTANTS = 100;
/** The cost of entering a field in work units, even if its condition is false or its list empty. */
const UNITS_PER_ENTERED_FIELD = 4;
/** The cost of a field that is read in a batch, in work units. */
const UNITS_PER_BATCHED_FIELD = 4;

export class DumpWalk {
  parsedField: ParsedField;
  readonly violations: LayoutViolation[] = [];
  /** Where each constant, such as a magic number, is wrong, unless the layout ignores it. */
  readonly wrongConstants = new Map<LayoutField, LayoutViolation[]>();
  readonly expressions: DumpExpressions;

  /** The stack of open structures, the innermost at `depth`. Deeper frames are kept for reuse. */
  private readonly frames: WalkFrame[];
  private depth = 0;
  /** How many open frames are asides. Their fields aren't returned to the caller. */
  private asides = 0;
  private error: unknown = null;

  private readonly layout: LayoutFile;
  private readonly dump: Uint8Array;
  private readonly plain: PlainReader;
  private readonly budget: ParseBudget;
  private readonly structs: StructReader;
  /**
   * The instances with a `pos` to read after all other fields; null unless {@link withInstances}
   * was called.
   */
  private placed: PlacedInstances | null = null;
  private values: ValueFields | null = null;
  private skip: Skip | null = null;

  /** `written` overrides number types with those that the program really wrote. */
  constructor(layout: LayoutFile, dump: Uint8Array, written: TypeOverrides = new Map()) {
    this.layout = layout;
    this.dump = dump;
    this.parsedField = new ParsedField(dump, layout.names);
    this.budget = new ParseBudget(dump.length, layout.max_steps, () => this.refuse());
    this.expressions = new DumpExpressions(layout.names, this.budget);
    this.plain = new PlainReader(dump, this.expressions, written);
    this.structs = new StructReader(layout, this.expressions, this.plain);
    const root = rootStruct(layout.main, dump);
    this.frames = [new WalkFrame(root, root.type.fields, root.io, null)];
  }

  /**
   * Reads a structure that stands for one value, such as a varint, as one field. Call this before
   * the first step.
   */
  withValues(): this {
    this.values = new ValueFields((dump) => new DumpWalk(this.layout, dump));
    return this;
  }

  /** Calls `skip` between the elements of each list that no expression needs. */
  withSkipping(skip: Skip): this {
    this.skip = skip;
    return this;
  }

  /**
   * Also reads every instance that has a `pos`, after the other fields, omitting fields whose bytes
   * were already read. Call this before the first step.
   */
  withInstances(): this {
    if (!this.layout.hasPlaced) return this;
    this.placed = new PlacedInstances(this.dump.length);
    this.placed.add((this.frames[0] as WalkFrame).struct);
    return this;
  }

  /** Whether the current field belongs to an instance added by {@link withInstances}. */
  get isInInstance(): boolean {
    return this.placed?.isBegun === true;
  }

  /**
   * Errors for unreadable instances. They aren't fatal, since an instance may apply only to other
   * files.
   */
  get unreadable(): readonly string[] {
    return this.placed?.parseErrors ?? [];
  }

  /** Restarts the walk at `struct`, reads that structure completely and returns it. */
  readAlone(struct: ParsedStruct): ParsedStruct {
    this.frames[0] = new WalkFrame(struct, struct.type.fields, struct.io, null);
    this.depth = 0;
    this.asides = 0;
    this.error = null;
    while (this.next()) {
      // `next` stores the values as a side effect.
    }
    struct.size = struct.io.at - struct.io.start;
    return struct;
  }

  valueOfStruct(struct: ParsedStruct): LayoutValue {
    return valueOfStruct(struct, this.expressions);
  }

  /**
   * Moves to the next field; false after the last one. Throws a DumpParseError if the dump can't be
   * read any further.
   */
  next(): boolean {
    for (;;) {
      const reached = this.step();
      if (reached !== "pause") return reached === "field";
    }
  }

  /** Like next(), but returns "pause" every few milliseconds, so that other requests can run. */
  step(): "field" | "end" | "pause" {
    if (this.error !== null) throw this.error;
    for (;;) {
      try {
        while (this.depth >= 0 || this.beginInstance()) {
          if (this.budget.isSliceOver()) return "pause";
          if (this.tryAdvance()) return "field";
        }
        return "end";
      } catch (error) {
        if (!this.recoverFromInstanceError(error)) {
          this.error = error;
          throw error;
        }
      }
    }
  }

  /** Begins the next instance with a `pos`; false after the last one. */
  private beginInstance(): boolean {
    const next = this.placed?.next(this.expressions) ?? null;
    if (next === null) return false;
    if (next instanceof UnreadInstance) this.readAside(next);
    else this.enterStruct(next.of, [next.field], next.range, null);
    return true;
  }

  /**
   * If the error affects only the current instance, records it, abandons the instance and returns
   * true.
   */
  private recoverFromInstanceError(error: unknown): boolean {
    if (!(error instanceof DumpParseError) || !this.isInInstance || this.budget.isSpent)
      return false;
    this.placed?.addParseError(error.message);
    this.depth = -1;
    this.asides = 0;
    this.parsedField = new ParsedField(this.dump, this.layout.names);
    return true;
  }

  /** Does one step. Returns true if it reached a leaf field. */
  private tryAdvance(): boolean {
    try {
      return this.advance();
    } catch (error) {
      if (!(error instanceof UnreadInstance)) throw error;
      // The step is safe to repeat once the instance has been read.
      this.readAside(error);
      return false;
    }
  }

  private advance(): boolean {
    const frame = this.frames[this.depth] as WalkFrame;
    const field = frame.fields[frame.at];
    if (field === undefined) this.endStruct(frame);
    else if (frame.isRead) this.endElement(frame, field);
    else if (frame.isEntered || this.enterField(frame, field)) {
      if (isFieldComplete(frame, field)) frame.leaveField();
      else if (!this.trySkip(frame, field)) return this.readElement(frame, field);
    }
    return false;
  }

  private trySkip(frame: WalkFrame, field: LayoutField): boolean {
    if (this.skip === null || frame.element === 0 || frame.isStored || this.asides > 0)
      return false;
    const fields = field.repeat?.kind === "until" ? 0 : this.skip(frame, field);
    this.budget.spend(fields * UNITS_PER_BATCHED_FIELD);
    return fields > 0;
  }

  /** Begins a field; false if its condition doesn't hold. */
  private enterField(frame: WalkFrame, field: LayoutField): boolean {
    this.budget.spend(UNITS_PER_ENTERED_FIELD);
    const { expressions } = this;
    const { struct, io } = frame;
    const { repeat, id } = field;
    const areBits = mayBe("bits", field.type);
    if (frame.wereBits && !areBits) alignToByte(io);
    frame.wereBits = areBits;
    frame.isStored = frame.aside !== null || this.layout.mentioned.has(id);
    if (field.condition !== null && !expressions.holds(field.condition, struct, field)) {
      if (frame.isStored) struct.values.set(id, null);
      frame.leaveField();
      return false;
    }
    frame.count = repeat?.kind === "count" ? expressions.number(repeat.rule, struct, field) : 1;
    frame.storedValues = frame.isStored && repeat !== null ? [] : null;
    if (frame.storedValues !== null) struct.values.set(id, frame.storedValues);
    frame.element = 0;
    frame.isEntered = true;
    return true;
  }

  /**
   * Reads a field or one list element. Returns true for a leaf to yield; for a structure, pushes a
   * frame and returns false.
   */
  private readElement(frame: WalkFrame, field: LayoutField): boolean {
    this.budget.spend(FIELD_UNITS);
    const { struct, io } = frame;
    const index = field.repeat === null ? -1 : frame.element;
    let type: FieldType | null = field.type;
    while (type?.kind === "switch")
      type = this.expressions.resolveSwitch(type, struct, field, index);
    frame.start = io.at;
    if (type?.kind === "own") {
      const child = this.structs.begin(struct, field, io, index, type);
      const value = this.values?.read(child, this.dump) ?? null;
      if (value !== null) {
        if (child.io === io) io.at += value.size;
        this.parsedField.enter(struct, field, index, value.type, frame.start, io.at);
        this.parsedField.whole = value.value;
        this.parsedField.valueStart = child.io === io ? frame.start : child.io.start;
        this.parsedField.valueEnd = this.parsedField.valueStart + value.size;
        frame.child = value.struct;
        frame.isRead = true;
        return this.isNewField();
      }
      this.enterStruct(child, child.type.fields, child.io, null);
      this.placed?.add(child);
      return false;
    }
    const error = this.plain.read(this.parsedField, struct, field, io, index, type);
    if (error !== null) this.addViolation(frame, field, error);
    frame.isRead = true;
    return this.isNewField();
  }

  /** Whether to return the current field to the caller. */
  private isNewField(): boolean {
    return this.asides === 0 && (this.placed === null || this.placed.isNew(this.parsedField));
  }

  private enterStruct(...frameArgs: ConstructorParameters<typeof WalkFrame>): void {
    this.depth++;
    const known = this.frames[this.depth];
    if (known === undefined) this.frames[this.depth] = new WalkFrame(...frameArgs);
    else known.reuse(...frameArgs);
  }

  private endStruct({ struct, aside }: WalkFrame): void {
    this.depth--;
    if (aside !== null) {
      this.asides--;
      this.parsedField = aside;
      return;
    }
    const outer = this.frames[this.depth];
    if (outer === undefined) return;
    struct.size = outer.io.at - outer.start;
    outer.child = struct;
    outer.isRead = true;
  }

  /** Stores and checks the element that was just read. */
  private endElement(frame: WalkFrame, field: LayoutField): void {
    const { repeat, id, valid } = field;
    const { struct, element, child, storedValues } = frame;
    if (frame.isStored || valid.length > 0 || repeat?.kind === "until") {
      const index = repeat === null ? -1 : element;
      const value = child === null ? this.valueOf(struct, field, index) : { struct: child };
      // Store the value first, because `valid` and `repeat-until` may refer to the field by name.
      if (storedValues !== null) storedValues[element] = value;
      else if (frame.isStored) struct.values.set(id, value);
      const isValid = valid.length === 0 || this.expressions.isValid(struct, field, index, value);
      const isLast =
        repeat?.kind === "until" &&
        this.expressions.holds(repeat.rule, struct, field, value, element);
      if (!isValid) this.addViolation(frame, field, "fails its valid check");
      if (isLast) frame.count = 0;
    }
    frame.isRead = false;
    frame.child = null;
    if (repeat === null || frame.count === 0) frame.leaveField();
    else frame.element++;
  }

  private valueOf(struct: ParsedStruct, field: LayoutField, index: number): LayoutValue {
    const { parsedField } = this;
    if (parsedField.type.label === "nothing") return null;
    if (parsedField.type.kind === "text")
      this.budget.spend((parsedField.end - parsedField.start) >> 2);
    return this.expressions.with(struct, field, index, null, () => parsedField.value());
  }

  /**
   * Starts reading an instance that an expression needs. The current field is restored afterwards.
   */
  private readAside({ of, field, range }: UnreadInstance): void {
    const readsSameInstance = ({ aside, struct, fields }: WalkFrame) =>
      aside !== null && struct === of && fields[0]?.id === field.id;
    if (this.frames.slice(0, this.depth + 1).some(readsSameInstance)) {
      throw parseErrorAt(of, field, -1, "can't be read: the instance depends on itself", range.at);
    }
    this.enterStruct(of, [field], range, this.parsedField);
    this.parsedField = new ParsedField(this.dump, this.layout.names);
    this.asides++;
  }

  private refuse(): never {
    const { parsedField, budget, layout } = this;
    const last =
      parsedField.field === null
        ? ""
        : `; stopped at ${parsedField.path()}, byte ${parsedField.start}`;
    throw new DumpLimitError(
      budget.isCapped
        ? `reading the dump exceeds this oracle's limit of ${layout.max_steps} steps (served_layout_steps)${last}`
        : `the layout needs too many steps for a dump of this size (layout_steps)${last}. Is a count read from the wrong place?`,
    );
  }

  private addViolation(
    { struct, start, element }: WalkFrame,
    field: LayoutField,
    rule: string,
  ): void {
    const earlier = this.wrongConstants.get(field) ?? [];
    const isKeptConstant =
      field.type.kind === "contents" &&
      earlier.length < MAX_WRONG_CONSTANTS &&
      !isIgnoredByLayout(struct, field);
    const isListed = this.violations.length < MAX_VIOLATIONS;
    if (!isListed && !isKeptConstant) return;
    const path = pathIn(struct, field.id, field.repeat === null ? -1 : element);
    if (isListed) this.violations.push({ path, offset: start, rule });
    if (isKeptConstant) this.wrongConstants.set(field, [...earlier, { path, offset: start, rule }]);
  }
}

function isIgnoredByLayout(struct: ParsedStruct, field: LayoutField): boolean {
  for (let outer: ParsedStruct | null = struct; outer !== null; outer = outer.holder)
    if (outer.field?.ignored != null) return true;
  return field.ignored !== null;
}

function isFieldComplete({ element, count, io }: WalkFrame, { repeat }: LayoutField): boolean {
  if (repeat === null || repeat.kind === "count") return element >= count;
  return repeat.kind === "to-end" && io.isAtEnd;
}
