import { LIMITS } from "../../../../base/limits.ts";
import { LayoutError } from "../../../../base/yaml/layout_error.ts";
import type { FieldType, LayoutField, LayoutInstance, LayoutType } from "../layout/field_type.ts";
import type { LayoutNames } from "../layout/layout_names.ts";
import type { ParseBudget } from "../walk/parse_budget.ts";
import {
  compareValues,
  describeLayoutValue,
  isIntegerValue,
  requireBoolean,
} from "./arithmetic.ts";
import { type ExpressionHost, type ExpressionScope, evaluate, spendOn } from "./evaluate.ts";
import {
  ByteRange,
  EnumValue,
  type LayoutValue,
  type ParsedStruct,
  pathIn,
} from "./layout_value.ts";
import type { Expression } from "./parse_expression.ts";
import { isStackOverflow } from "./parse_expression.ts";

export class DumpParseError extends Error {
  /** The field that can't be read, or null. */
  readonly place: ParseErrorLocation | null;

  constructor(message: string, place: ParseErrorLocation | null = null) {
    super(message);
    this.place = place;
  }
}

/** The dump may be valid, but reading it exceeds a limit. */
export class DumpLimitError extends DumpParseError {}

interface ParseErrorLocation {
  readonly holder: ParsedStruct;
  readonly field: LayoutField;
  readonly index: number;
}

export function parseErrorAt(
  struct: ParsedStruct,
  field: LayoutField,
  index: number,
  reason: string,
  at = struct.io.at,
): DumpParseError {
  const path = pathIn(struct, field.id, index);
  const message = `${path} at byte ${at} ${reason} (${field.file}:${field.line})`;
  return new DumpParseError(message, { holder: struct, field, index });
}

/**
 * Thrown when an expression needs an instance with a `pos` that isn't read yet. The catcher reads
 * it, then evaluates the expression again.
 */
export class UnreadInstance {
  readonly of: ParsedStruct;
  readonly field: LayoutField;
  readonly range: ByteRange;

  constructor(of: ParsedStruct, field: LayoutField, range: ByteRange) {
    this.of = of;
    this.field = field;
    this.range = range;
  }
}

/** A placeholder for an instance that is being evaluated, to detect cycles. */
const IN_PROGRESS: LayoutValue = [];

/** The base cost of an expression in work units, on top of its operators. */
const UNITS_PER_EXPRESSION = 4;

export class DumpExpressions implements ExpressionHost {
  readonly files: ReadonlyMap<string, LayoutType>;
  readonly budget: ParseBudget;
  private readonly names: LayoutNames;
  private depth = 0;

  constructor(names: LayoutNames, budget: ParseBudget) {
    this.names = names;
    this.files = names.files;
    this.budget = budget;
  }

  /**
   * Runs `work` in the scope of a structure. Adds the field's path and offset to errors from
   * expressions.
   */
  with<Result>(
    struct: ParsedStruct,
    field: LayoutField,
    index: number,
    item: LayoutValue,
    work: (scope: ExpressionScope) => Result,
  ): Result {
    this.budget.beginExpression();
    try {
      this.budget.spend(UNITS_PER_EXPRESSION);
      return work({ self: struct, item, index, host: this });
    } catch (error) {
      const reason = expressionErrorMessage(error);
      if (reason === null) throw error;
      throw parseErrorAt(struct, field, index, `can't be read: ${reason}`);
    } finally {
      this.budget.endExpression();
    }
  }

  holds(
    rule: Expression,
    struct: ParsedStruct,
    field: LayoutField,
    item: LayoutValue = null,
    index = -1,
  ): boolean {
    return this.with(struct, field, index, item, (scope) => requireBoolean(evaluate(rule, scope)));
  }

  number(rule: Expression, struct: ParsedStruct, field: LayoutField, index = -1): number {
    const known = rule.kind === "name" ? struct.values.get(rule.name) : null;
    if (typeof known === "number") return known;
    if (rule.kind === "value" && typeof rule.value === "number") return rule.value;
    return this.with(struct, field, index, null, (scope) => {
      const value = evaluate(rule, scope);
      if (!isIntegerValue(value))
        throw new Error(`its count or size is ${describeLayoutValue(value)}`);
      return Number(value);
    });
  }

  /** The type that a switch chooses; null if no case matches and the field has no size. */
  resolveSwitch(
    { on, cases, other }: Extract<FieldType, { kind: "switch" }>,
    struct: ParsedStruct,
    field: LayoutField,
    index: number,
  ): FieldType | null {
    return this.with(struct, field, index, null, (scope) => {
      const value = evaluate(on, scope);
      const matchingCase = cases.find(([key]) => areSame(evaluate(key, scope), value, scope));
      return matchingCase === undefined ? other : matchingCase[1];
    });
  }

  isValid(struct: ParsedStruct, field: LayoutField, index: number, value: LayoutValue): boolean {
    return this.with(struct, field, index, value, (scope) => {
      const order = (rule: Expression) => {
        const other = evaluate(rule, scope);
        spendOn(value, scope);
        spendOn(other, scope);
        return compareValues(value, other);
      };
      return field.valid.every((rule) => {
        if (rule.kind === "in-enum") return value instanceof EnumValue && value.name !== null;
        if (rule.kind === "one-of") return rule.rules.some((allowed) => order(allowed) === 0);
        if (rule.kind === "holds") return requireBoolean(evaluate(rule.rule, scope));
        if (rule.kind === "equals") return order(rule.rule) === 0;
        return rule.kind === "at-least" ? order(rule.rule) >= 0 : order(rule.rule) <= 0;
      });
    });
  }

  /** Evaluates the computed byte order of the nearest structure that declares one. */
  isLittleEndian(of: ParsedStruct): boolean {
    const { endian } = of.type;
    if (endian === null) {
      if (of.holder === null) throw new Error(`${of.type.name} has no byte order`);
      return this.isLittleEndian(of.holder);
    }
    return this.once(of, "_is_le", () => {
      const scope = { self: of, item: null, index: -1, host: this };
      const value = evaluate(endian.on, scope);
      const matchingCase = endian.cases.find(
        ([key]) => key === null || areSame(evaluate(key, scope), value, scope),
      );
      if (matchingCase === undefined)
        throw new Error(`missing byte order for ${describeLayoutValue(value)}`);
      return matchingCase[1];
    }) as boolean;
  }

  /** A parameter, field or instance of a structure; null if its `if` is false. */
  member(of: ParsedStruct, name: string): LayoutValue {
    return this.once(of, name, () => this.instance(of, name));
  }

  /** Computes a structure's value on first use and caches it. Throws on a cycle. */
  private once(of: ParsedStruct, name: string, calculate: () => LayoutValue): LayoutValue {
    const { values } = of;
    const known = values.get(name);
    if (known === IN_PROGRESS) throw new Error(`instance ${name} depends on itself`);
    if (known !== undefined) return known;
    if (this.depth === LIMITS.layout_levels) {
      const max = LIMITS.layout_levels;
      throw new Error(`more than ${max} instances depend on each other (layout_levels)`);
    }
    this.depth++;
    values.set(name, IN_PROGRESS);
    try {
      const value = calculate();
      values.set(name, value);
      return value;
    } finally {
      this.depth--;
      if (values.get(name) === IN_PROGRESS) values.delete(name);
    }
  }

  private instance(of: ParsedStruct, name: string): LayoutValue {
    const scope = { self: of, item: null, index: -1, host: this };
    const instance = of.type.instances.get(name)?.();
    if (instance === undefined) {
      const argument = of.holder === null && of.type.params.find(({ id }) => id === name)?.value;
      if (argument) return evaluate(argument, scope);
      throw new Error(whyUnknown(of.type, name));
    }
    if (instance.condition !== null && !requireBoolean(evaluate(instance.condition, scope)))
      return null;
    if (instance.value !== null) {
      const value = evaluate(instance.value, scope);
      return instance.enum !== null && isIntegerValue(value)
        ? new EnumValue(this.names.enumOf(instance.enum, of.type, instance), value)
        : value;
    }
    throw new UnreadInstance(
      of,
      instance.field as LayoutField,
      resolveInstanceRange(instance, scope),
    );
  }
}

/** The message for an error that an expression caused; null for any other error. */
function expressionErrorMessage(error: unknown): string | null {
  if (error instanceof DumpParseError || !(error instanceof Error)) return null;
  if (error instanceof LayoutError || error.name === "Error") return error.message;
  return isStackOverflow(error) ? "operators and instances are nested too deeply" : null;
}

/** The stream that an instance reads from, positioned at its `pos`. */
export function resolveInstanceRange(instance: LayoutInstance, scope: ExpressionScope): ByteRange {
  const range = instance.io === null ? scope.self.io : evaluate(instance.io, scope);
  if (!(range instanceof ByteRange)) throw new Error(`io is ${describeLayoutValue(range)}`);
  const at = instance.pos === null ? range.at - range.start : evaluate(instance.pos, scope);
  if (typeof at !== "number" || at < 0) throw new Error(`pos is ${describeLayoutValue(at)}`);
  const aside = new ByteRange(range.start, range.end);
  aside.at = range.start + at;
  return aside;
}

function areSame(a: LayoutValue, b: LayoutValue, scope: ExpressionScope): boolean {
  spendOn(a, scope);
  spendOn(b, scope);
  return compareValues(a, b) === 0;
}

function whyUnknown({ fields, params }: LayoutType, name: string): string {
  if (params.some(({ id }) => id === name)) {
    return `param ${name} has no value; add -assay-value next to its id`;
  }
  const isField = fields.some(({ id }) => id === name);
  return isField ? `${name} is used before it is read` : `unknown name ${name}`;
}
