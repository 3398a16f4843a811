import { requireBoolean } from "../expressions/arithmetic.ts";
import {
  DumpParseError,
  resolveInstanceRange,
  UnreadInstance,
} from "../expressions/dump_expressions.ts";
import { type ExpressionHost, evaluate } from "../expressions/evaluate.ts";
import { type ByteRange, type ParsedStruct, pathIn } from "../expressions/layout_value.ts";
import type { LayoutField } from "../layout/field_type.ts";
import { NamedBytes } from "../naming/named_bytes.ts";
import { FIELD_UNITS } from "./parse_budget.ts";
import type { ParsedField } from "./parsed_field.ts";

/** An instance with a `pos`, and the stream that it reads from. */
export interface PlacedInstance {
  readonly of: ParsedStruct;
  readonly field: LayoutField;
  readonly range: ByteRange;
}

const MAX_PARSE_ERRORS = 10;

/** Iterates over the instances with a `pos`, in all structures read so far. */
export class PlacedInstances {
  private readonly structs: ParsedStruct[] = [];
  /** The indexes of the next structure and of its next instance. */
  private at = 0;
  private instance = 0;
  /**
   * The offsets at which each instance was read, to avoid rereading: a directory may contain
   * itself, and many entries may share a string.
   */
  private readonly seen = new Map<LayoutField, Set<number>>();

  private readonly named: NamedBytes;
  /** Whether all bytes of the last field had been read before. */
  private isRepeated = false;
  /** The error messages of unreadable instances. */
  readonly parseErrors: string[] = [];
  isBegun = false;

  constructor(bytes: number) {
    this.named = new NamedBytes(bytes);
  }

  addParseError(message: string): void {
    if (this.parseErrors.length < MAX_PARSE_ERRORS) this.parseErrors.push(message);
  }

  /**
   * Marks a field's bytes as read. Returns false if the field is in an instance and all its bytes
   * were read before.
   */
  isNew({ start, end, firstBit, type }: ParsedField): boolean {
    // Bit fields share bytes and empty fields have none, so both reuse the previous result.
    const isLikeLast = start === end || (type.kind === "bits" && firstBit % 8 !== 0);
    if (!isLikeLast) this.isRepeated = this.isBegun && this.named.has(start, end);
    this.named.add(start, end);
    return !this.isRepeated;
  }

  add(struct: ParsedStruct): void {
    if (struct.type.placed.length > 0) this.structs.push(struct);
  }

  /** The next instance, or an unread instance that it depends on; null at the end. */
  next(host: ExpressionHost): PlacedInstance | UnreadInstance | null {
    this.isBegun = true;
    for (;;) {
      const of = this.structs[this.at];
      if (of === undefined) return null;
      const name = of.type.placed[this.instance];
      if (name === undefined) {
        this.at++;
        this.instance = 0;
        continue;
      }
      host.budget.beginExpression();
      try {
        const placed = this.locate(of, name, host);
        this.instance++;
        if (placed !== null) return placed;
      } catch (error) {
        // This instance is retried after its dependency has been read.
        if (error instanceof UnreadInstance) return error;
        this.instance++;
        if (error instanceof DumpParseError || !(error instanceof Error)) throw error;
        this.addParseError(`${pathIn(of, name, -1)} can't be read: ${error.message}`);
      } finally {
        host.budget.endExpression();
      }
    }
  }

  private locate(of: ParsedStruct, name: string, host: ExpressionHost): PlacedInstance | null {
    host.budget.spend(FIELD_UNITS);
    const instance = of.type.instances.get(name)?.();
    if (instance === undefined || instance.field === null) return null;
    const scope = { self: of, item: null, index: -1, host };
    if (instance.condition !== null && !requireBoolean(evaluate(instance.condition, scope)))
      return null;
    const range = resolveInstanceRange(instance, scope);
    const seenOffsets = this.seen.get(instance.field) ?? new Set();
    if (seenOffsets.has(range.at)) return null;
    this.seen.set(instance.field, seenOffsets.add(range.at));
    return { of, field: instance.field, range };
  }
}
