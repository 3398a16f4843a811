import type { Expression } from "../expressions/parse_expression.ts";
import type { FieldKind } from "../layout/field_kinds.ts";
import type { FieldType, LayoutField } from "../layout/field_type.ts";

/** Stands for an element that must be read in full: its size takes more to find, or it may break a rule. */
const UNKNOWN = -1;

/** Gives the offset after a field that begins at `at`; UNKNOWN if that is beyond `end`. */
type Pass = (at: number, end: number) => number;

/** A field as it is passed over. */
interface PassedField {
  readonly kind: FieldKind;
  /** The last value, if a size or count needs it. */
  value: number;
  isNeeded: boolean;
  /** How often it was passed. */
  count: number;
}

/** Deeper structures are read in full: a type may contain itself. */
const MOST_LEVELS = 8;

/**
 * Finds where the elements of a list end without reading their values, which takes a fraction of a walk's time. It knows numbers,
 * constants, texts, bytes, structures and lists whose sizes and counts are constants or earlier numbers of the same structure.
 */
export class ElementSizes {
  private readonly dump: Uint8Array;
  private readonly counts: readonly number[];
  private readonly fields: PassedField[] = [];
  private readonly pass: Pass | null;

  /** It only passes over kinds of fields that were read in this dump before, by their `counts`. */
  constructor(dump: Uint8Array, element: FieldKind, counts: readonly number[]) {
    this.counts = counts;
    this.dump = dump;
    this.pass = this.passOf(element, new Map(), 0);
  }

  /**
   * Passes over at most `most` elements from `start` on that end by `end`, and leaves the last of them to be read. `take` gets the number
   * of fields of each kind in them.
   */
  skip(start: number, end: number, most: number, take: (kind: FieldKind, count: number) => void) {
    const { pass, fields } = this;
    if (pass === null) return { count: 0, end: start };
    let [at, last, count] = [start, start, 0];
    for (const field of fields) field.count = 0;
    while (count < most) {
      const next = pass(at, end);
      // Empty elements are for the walk, which bounds their number.
      if (next <= at) break;
      last = at;
      at = next;
      count++;
    }
    if (count < 2) return { count: 0, end: start };
    // The fields of the last element, and of one that didn't fit, were counted too.
    const counted = fields.map((field) => field.count);
    for (const field of fields) field.count = 0;
    pass(last, end);
    if (count < most) pass(at, end);
    for (const [i, field] of fields.entries())
      take(field.kind, (counted[i] as number) - field.count);
    return { count: count - 1, end: last };
  }

  /** `numbers` has the earlier whole numbers of the structure, by name. */
  private passOf(kind: FieldKind, numbers: Map<string, PassedField>, level: number): Pass | null {
    const { type } = kind;
    const field = kind.field as LayoutField;
    if (field.valid.length > 0 || field.type.kind === "switch") return null;
    const passed = { kind, value: 0, isNeeded: false, count: 0 };
    this.fields.push(passed);
    if ("fields" in type) {
      const isPlain = field.type.kind === "own" && field.type.extent === null;
      const isAlone = type.params.length === 0 && type.endian === null && level < MOST_LEVELS;
      return isPlain && isAlone ? this.structPass(passed, type.fields, level) : null;
    }
    if (type.kind === "value" || type.kind === "bits") return null;
    const isSize = type.kind === "integer" && field.repeat === null && field.enum === null;
    if (isSize) numbers.set(field.id, passed);
    return this.plainPass(passed, type, numbers);
  }

  private structPass(
    struct: PassedField,
    fields: readonly LayoutField[],
    level: number,
  ): Pass | null {
    const numbers = new Map<string, PassedField>();
    const passes: Pass[] = [];
    for (const field of fields) {
      const [kind, other] = struct.kind.inner.get(field) ?? [];
      if (other !== undefined || field.condition !== null) return null;
      // A list may have been empty so far.
      const isNew = kind === undefined || !this.counts[kind.id];
      const one = isNew ? () => UNKNOWN : this.passOf(kind, numbers, level + 1);
      const pass = one === null || field.repeat === null ? one : listPass(field, one, numbers);
      if (pass === null) return null;
      passes.push(pass);
    }
    return (start, end) => {
      let at = start;
      for (let i = 0; i < passes.length && at !== UNKNOWN; i++) at = (passes[i] as Pass)(at, end);
      struct.count++;
      return at;
    };
  }

  private plainPass(
    passed: PassedField,
    type: Exclude<FieldType, { kind: "own" | "switch" | "bits" }>,
    numbers: ReadonlyMap<string, PassedField>,
  ): Pass | null {
    const { dump } = this;
    if (type.kind === "contents") {
      const { expected } = type;
      return (at, end) => {
        passed.count++;
        for (let i = 0; i < expected.length; i++) if (dump[at + i] !== expected[i]) return UNKNOWN;
        return at + expected.length > end ? UNKNOWN : at + expected.length;
      };
    }
    if ("bytes" in type) {
      const { bytes, isLittleEndian, isSigned } = type;
      return (at, end) => {
        passed.count++;
        if (at + bytes > end) return UNKNOWN;
        if (!passed.isNeeded) return at + bytes;
        let value = 0;
        for (let i = 0; i < bytes; i++) {
          value = 256 * value + (dump[isLittleEndian ? at + bytes - 1 - i : at + i] as number);
        }
        passed.value = value;
        return isSigned && value >= 2 ** (8 * bytes - 1) ? UNKNOWN : at + bytes;
      };
    }
    const { size: rule, isToEnd, terminator, consume } = type.extent;
    if (rule !== null) {
      const size = numberOf(rule, numbers);
      if (size === null) return null;
      return (at, end) => {
        passed.count++;
        return at + size.value > end ? UNKNOWN : at + size.value;
      };
    }
    if (isToEnd || terminator?.length !== 1 || !consume) return null;
    const [last] = terminator;
    return (start, end) => {
      passed.count++;
      for (let at = start; at < end; at++) if (dump[at] === last) return at + 1;
      return UNKNOWN;
    };
  }
}

function listPass(
  { repeat }: LayoutField,
  element: Pass,
  numbers: ReadonlyMap<string, PassedField>,
): Pass | null {
  const count = repeat?.kind === "count" ? numberOf(repeat.rule, numbers) : null;
  if (count === null) return null;
  return (start, end) => {
    let at = start;
    for (let left = count.value; left > 0; left--) {
      const next = element(at, end);
      if (next <= at) return UNKNOWN;
      at = next;
    }
    return at;
  };
}

/** Where the value of a size or count will be; null unless it is a constant or one of the `numbers`. */
function numberOf(
  rule: Expression,
  numbers: ReadonlyMap<string, PassedField>,
): { readonly value: number } | null {
  if (rule.kind === "value") return typeof rule.value === "number" ? { value: rule.value } : null;
  const number = rule.kind === "name" ? numbers.get(rule.name) : undefined;
  if (number === undefined) return null;
  number.isNeeded = true;
  return number;
}
