import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import type { LayoutType } from "../layout/field_type.ts";
import { findEnum } from "../layout/layout_names.ts";
import { bitsOfType, bytesOfFields, bytesOfStruct } from "../layout/size_of_type.ts";
import { decodeText, encodingNamed } from "../walk/decode_text.ts";
import type { ParseBudget } from "../walk/parse_budget.ts";
import {
  applyUnary,
  bytesIn,
  calculate,
  compareValues,
  describeLayoutValue,
  isIntegerValue,
  requireBoolean,
} from "./arithmetic.ts";
import {
  ByteRange,
  EnumValue,
  FloatValue,
  type LayoutValue,
  type ParsedStruct,
} from "./layout_value.ts";
import type { Expression } from "./parse_expression.ts";
import { memberOfText } from "./text_members.ts";

export interface ExpressionHost {
  readonly files: ReadonlyMap<string, LayoutType>;
  readonly budget: ParseBudget;
  member(of: ParsedStruct, name: string): LayoutValue;
  /** Evaluates the structure's computed byte order. */
  isLittleEndian(of: ParsedStruct): boolean;
}

export interface ExpressionScope {
  readonly self: ParsedStruct;
  /** The element that `repeat-until` or `valid` checks, and its index. */
  readonly item: LayoutValue;
  readonly index: number;
  readonly host: ExpressionHost;
}

export function evaluate(expression: Expression, scope: ExpressionScope): LayoutValue {
  scope.host.budget.spend(1);
  switch (expression.kind) {
    case "value":
      return expression.value;
    case "float":
      return new FloatValue(expression.value);
    case "name":
      return resolveName(expression.name, scope);
    case "member-of-enum":
      return memberOfEnum(expression.path, scope);
    case "list":
      return expression.items.map((item) => evaluate(item, scope));
    case "joined": {
      let text = "";
      for (const part of expression.parts) {
        text = calculate("+", text, textOfValue(evaluate(part, scope))) as string;
        spendOn(text, scope);
      }
      return text;
    }
    case "unary":
      return applyUnary(expression.operator, evaluate(expression.of, scope));
    case "binary":
      return binary(expression, scope);
    case "choice": {
      const { condition, yes, no } = expression;
      return evaluate(requireBoolean(evaluate(condition, scope)) ? yes : no, scope);
    }
    case "index":
      return element(evaluate(expression.of, scope), evaluate(expression.index, scope));
    case "cast": {
      const value = evaluate(expression.of, scope);
      if (expression.type !== "bytes") return value;
      spendOn(value, scope);
      return bytesIn(value) ?? value;
    }
    case "size-of-type": {
      const bits = bitsOfType(expression.type, scope.self.type, scope.host.files);
      return expression.inBits ? bits : Math.ceil(bits / 8);
    }
    case "member": {
      const size = expression.name === "_sizeof" ? sizeOfField(expression.of, scope) : null;
      if (size !== null) return size;
      const args = expression.args.map((argument) => evaluate(argument, scope));
      return memberOf(evaluate(expression.of, scope), expression.name, args, scope);
    }
  }
}

/** Charges the work budget for scanning a whole text, byte array or list. */
export function spendOn(value: LayoutValue, { host }: Pick<ExpressionScope, "host">): void {
  if (typeof value === "string" || value instanceof Uint8Array) {
    host.budget.spend(value.length >> 1);
  } else if (Array.isArray(value)) host.budget.spend(value.length);
}

function binary(
  { operator, left, right }: Extract<Expression, { kind: "binary" }>,
  scope: ExpressionScope,
): LayoutValue {
  const first = evaluate(left, scope);
  if (operator === "and") return requireBoolean(first) && requireBoolean(evaluate(right, scope));
  if (operator === "or") return requireBoolean(first) || requireBoolean(evaluate(right, scope));
  const second = evaluate(right, scope);
  spendOn(first, scope);
  spendOn(second, scope);
  switch (operator) {
    case "==":
      return compareValues(first, second) === 0;
    case "!=":
      return compareValues(first, second) !== 0;
    case "<":
      return compareValues(first, second) < 0;
    case "<=":
      return compareValues(first, second) <= 0;
    case ">":
      return compareValues(first, second) > 0;
    case ">=":
      return compareValues(first, second) >= 0;
    default:
      return calculate(operator, first, second);
  }
}

function resolveName(name: string, scope: ExpressionScope): LayoutValue {
  if (name === "_") return scope.item;
  if (name === "_index") return scope.index;
  return memberOfStruct(scope.self, name, scope);
}

function memberOfStruct(
  struct: ParsedStruct,
  name: string,
  { host }: ExpressionScope,
): LayoutValue {
  switch (name) {
    case "_io":
      return struct.io;
    case "_root":
      return { struct: struct.root ?? struct };
    case "_parent":
      return struct.parent && { struct: struct.parent };
    case "_sizeof":
      return struct.size ?? bytesOfStruct(struct.type, host.files);
    case "_is_le":
      return host.isLittleEndian(struct);
    default:
      return host.member(struct, name);
  }
}

/**
 * Evaluates `hp._sizeof` from the field's type alone. Returns null if `of` isn't a field, or is a
 * structure that was already read.
 */
function sizeOfField(of: Expression, scope: ExpressionScope): number | null {
  if (of.kind !== "name" && of.kind !== "member") return null;
  const holder = of.kind === "name" ? { struct: scope.self } : evaluate(of.of, scope);
  if (holder === null || typeof holder !== "object" || !("struct" in holder)) return null;
  const { type, values } = holder.struct;
  const field = type.fields.find(({ id }) => id === of.name);
  const isRead = field?.type.kind === "own" && values.has(field.id);
  return field === undefined || isRead ? null : bytesOfFields(type, [field], scope.host.files);
}

function memberOfEnum(path: readonly string[], { self, host }: ExpressionScope): LayoutValue {
  const of = findEnum(self.type, path.slice(0, -1), host.files);
  const value = of?.members.get(path.at(-1) ?? "");
  if (of === null || value === undefined) throw new Error(`unknown enum value ${path.join("::")}`);
  return new EnumValue(of, value);
}

function element(of: LayoutValue, index: LayoutValue): LayoutValue {
  if (typeof index !== "number")
    throw new Error(`can't use ${describeLayoutValue(index)} as an index`);
  const list = listOf(of);
  const selected = list?.[index];
  if (selected === undefined) {
    throw new Error(
      `no element ${index} in ${list === null ? describeLayoutValue(of) : `a list of ${list.length}`}`,
    );
  }
  return selected;
}

function listOf(value: LayoutValue): ArrayLike<LayoutValue> | null {
  return Array.isArray(value) || value instanceof Uint8Array ? value : null;
}

function memberOf(
  of: LayoutValue,
  name: string,
  args: readonly LayoutValue[],
  scope: ExpressionScope,
): LayoutValue {
  if (of !== null && typeof of === "object" && "struct" in of) {
    return memberOfStruct(of.struct, name, scope);
  }
  // `reverse` costs more, because it builds an array of characters.
  if (typeof of === "string") scope.host.budget.spend(of.length >> (name === "reverse" ? 0 : 2));
  const memberValue =
    of instanceof ByteRange
      ? memberOfRange(of, name)
      : typeof of === "string"
        ? memberOfText(of, name, args)
        : listOf(of) !== null
          ? memberOfList(of, name, args, scope)
          : memberOfNumber(of, name);
  if (memberValue === undefined) throw new Error(`${describeLayoutValue(of)} has no ${name}`);
  return memberValue;
}

function memberOfRange(range: ByteRange, name: string): LayoutValue | undefined {
  if (name === "pos") return range.at - range.start;
  if (name === "size") return range.end - range.start;
  return name === "eof" ? range.isAtEnd : undefined;
}

function memberOfNumber(of: LayoutValue, name: string): LayoutValue | undefined {
  if (name === "to_s") return textOfValue(of);
  if (name !== "to_i") return undefined;
  if (of instanceof EnumValue) return of.value;
  if (of instanceof FloatValue) {
    if (!Number.isFinite(of.value)) throw new Error(`${of.value} is not an integer`);
    return toNumberIfSafe(BigInt(of.value < 0 ? Math.ceil(of.value) : Math.floor(of.value)));
  }
  if (typeof of === "boolean") return of ? 1 : 0;
  return isIntegerValue(of) ? of : undefined;
}

function memberOfList(
  of: LayoutValue,
  name: string,
  [first]: readonly LayoutValue[],
  scope: ExpressionScope,
): LayoutValue | undefined {
  const list = listOf(of) as ArrayLike<LayoutValue>;
  if (name === "size" || name === "length") return list.length;
  if (name === "first" || name === "last")
    return element(of, name === "first" ? 0 : list.length - 1);
  if (name === "min" || name === "max") {
    scope.host.budget.spend(list.length);
    const sign = name === "min" ? 1 : -1;
    let best = element(of, 0);
    for (let i = 1; i < list.length; i++) {
      const other = list[i] as LayoutValue;
      spendOn(other, scope);
      if (sign * compareValues(other, best) < 0) best = other;
    }
    return best;
  }
  if (name !== "to_s") return undefined;
  spendOn(of, scope);
  const bytes = bytesIn(of);
  if (bytes === null) return undefined;
  const encoding = typeof first === "string" ? first : scope.self.type.encoding;
  if (encoding === null) throw new Error('to_s needs an encoding; write .to_s("UTF-8")');
  return decodeText(bytes, encodingNamed(encoding));
}

function textOfValue(value: LayoutValue): string {
  if (value instanceof FloatValue) return String(value.value);
  if (value instanceof EnumValue) return value.name ?? String(value.value);
  if (isIntegerValue(value) || typeof value === "string" || typeof value === "boolean") {
    return String(value);
  }
  throw new Error(`expected a string, not ${describeLayoutValue(value)}`);
}
