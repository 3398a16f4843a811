import { compareBytes } from "../../../../base/bytes.ts";
import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { EnumValue, FloatValue, type LayoutValue } from "./layout_value.ts";

/** Limits on computed values, because a chain of instances could keep doubling them. */
const MAX_MAGNITUDE = 1n << 256n;
const MAX_SHIFT = 256;
const MAX_TEXT_LENGTH = 1 << 24;

type Integer = number | bigint;

export function isIntegerValue(value: LayoutValue): value is Integer {
  return typeof value === "number" || typeof value === "bigint";
}

function checkMagnitude(value: bigint): Integer {
  if (value > MAX_MAGNITUDE || value < -MAX_MAGNITUDE)
    throw new Error("a number has more than 256 bits");
  return toNumberIfSafe(value);
}

export function calculate(operator: string, left: LayoutValue, right: LayoutValue): LayoutValue {
  if (isIntegerValue(left) && isIntegerValue(right))
    return calculateIntegers(operator, left, right);
  if (operator === "+" && typeof left === "string" && typeof right === "string") {
    if (left.length + right.length > MAX_TEXT_LENGTH) throw new Error("a string is too long");
    return left + right;
  }
  const [a, b] = [toFloat(left), toFloat(right)];
  if (a !== null && b !== null) {
    if (operator === "+") return new FloatValue(a + b);
    if (operator === "-") return new FloatValue(a - b);
    if (operator === "*") return new FloatValue(a * b);
    if (operator === "/") return new FloatValue(a / b);
    if (operator === "%") return new FloatValue(a - b * Math.floor(a / b));
  }
  throw new Error(
    `${operator} needs two numbers, not ${describeLayoutValue(left)} and ${describeLayoutValue(right)}`,
  );
}

function toFloat(value: LayoutValue): number | null {
  if (value instanceof FloatValue) return value.value;
  return isIntegerValue(value) ? Number(value) : null;
}

function calculateIntegers(operator: string, left: Integer, right: Integer): Integer {
  if (typeof left === "number" && typeof right === "number") {
    const quick = operator === "+" ? left + right : operator === "-" ? left - right : left * right;
    if ((operator === "+" || operator === "-" || operator === "*") && Number.isSafeInteger(quick)) {
      return quick === 0 ? 0 : quick;
    }
  }
  const [a, b] = [BigInt(left), BigInt(right)];
  switch (operator) {
    case "+":
      return checkMagnitude(a + b);
    case "-":
      return checkMagnitude(a - b);
    case "*":
      return checkMagnitude(a * b);
    case "/":
    case "%": {
      if (b === 0n) throw new Error("division by zero");
      const rest = ((a % b) + b) % b;
      return checkMagnitude(operator === "%" ? rest : (a - rest) / b);
    }
    case "&":
      return checkMagnitude(a & b);
    case "|":
      return checkMagnitude(a | b);
    case "^":
      return checkMagnitude(a ^ b);
    default:
      if (b < 0n || b > MAX_SHIFT) throw new Error(`can't shift by ${b} bits; expected 0 to 256`);
      return checkMagnitude(operator === "<<" ? a << b : a >> b);
  }
}

export function applyUnary(operator: string, value: LayoutValue): LayoutValue {
  if (operator === "not") return !requireBoolean(value);
  if (value instanceof FloatValue && operator !== "~") {
    return operator === "-" ? new FloatValue(-value.value) : value;
  }
  if (!isIntegerValue(value))
    throw new Error(`${operator} needs a number, not ${describeLayoutValue(value)}`);
  const whole = BigInt(value);
  return operator === "+" ? value : toNumberIfSafe(operator === "-" ? -whole : ~whole);
}

export function requireBoolean(value: LayoutValue): boolean {
  if (typeof value === "boolean") return value;
  const way = isIntegerValue(value) ? "; write … != 0" : "";
  throw new Error(`expected true or false, not ${describeLayoutValue(value)}${way}`);
}

/** Negative if `left` comes first, 0 if both are equal, NaN if they differ but have no order. */
export function compareValues(left: LayoutValue, right: LayoutValue): number {
  if (typeof left === "number" && typeof right === "number") return left - right;
  const a = left instanceof EnumValue ? left.value : left;
  const b = right instanceof EnumValue ? right.value : right;
  const [x, y] = [a instanceof FloatValue ? a.value : a, b instanceof FloatValue ? b.value : b];
  if (
    (isIntegerValue(x) && isIntegerValue(y)) ||
    (typeof x === "string" && typeof y === "string") ||
    (typeof x === "boolean" && typeof y === "boolean")
  ) {
    return x < y ? -1 : x > y ? 1 : x === y ? 0 : Number.NaN;
  }
  const [xBytes, yBytes] = [bytesIn(x), bytesIn(y)];
  if (xBytes !== null && yBytes !== null) return compareBytes(xBytes, yBytes);
  return x === y ? 0 : Number.NaN;
}

/** The bytes of a byte array or of a list of numbers from 0 to 255; null for other values. */
export function bytesIn(value: LayoutValue): Uint8Array | null {
  if (value instanceof Uint8Array) return value;
  if (!Array.isArray(value)) return null;
  const isBytes = value.every(
    (element) => typeof element === "number" && element >= 0 && element < 256,
  );
  return isBytes ? Uint8Array.from(value as number[]) : null;
}

export function describeLayoutValue(value: LayoutValue): string {
  if (value === null) return "an absent field";
  if (isIntegerValue(value)) return `the number ${value}`;
  if (typeof value === "string") return "a string";
  if (typeof value === "boolean") return String(value);
  if (value instanceof Uint8Array) return "bytes";
  if (value instanceof FloatValue) return "a float";
  if (value instanceof EnumValue) return "an enum value (use .to_i)";
  return Array.isArray(value) ? "a list" : "a structure";
}
