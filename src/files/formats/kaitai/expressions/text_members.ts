import { toNumberIfSafe } from "../../../../base/safe_integer.ts";
import { wholeNumberOf } from "../../../../base/yaml/yaml_node.ts";
import type { LayoutValue } from "./layout_value.ts";

/** Evaluates a string method such as `length`; undefined if the name is unknown. */
export function memberOfText(
  text: string,
  name: string,
  [first = null, second = null]: readonly LayoutValue[],
): LayoutValue | undefined {
  switch (name) {
    case "length":
      return charactersIn(text);
    case "reverse":
      return [...text].reverse().join("");
    case "substring":
      return text.slice(indexOf(text, Number(first)), indexOf(text, Number(second)));
    case "to_i":
      return parseInteger(text.trim(), first === null ? 10 : Number(first));
    case "to_s":
      return text;
    default:
      return undefined;
  }
}

/** Counts characters, which may take two UTF-16 units. */
function charactersIn(text: string): number {
  let count = text.length;
  for (let i = 1; i < text.length; i++) if (isSecondUnit(text, i)) count--;
  return count;
}

/** Converts an index in characters to an index in UTF-16 units. */
function indexOf(text: string, character: number): number {
  let at = 0;
  for (let left = character; left > 0 && at < text.length; left--) {
    at += isSecondUnit(text, at + 1) ? 2 : 1;
  }
  return at;
}

function isSecondUnit(text: string, at: number): boolean {
  const isLow = (text.charCodeAt(at) & 0xfc00) === 0xdc00;
  return isLow && (text.charCodeAt(at - 1) & 0xfc00) === 0xd800;
}

const DIGITS = "0123456789abcdefghijklmnopqrstuvwxyz";
/** Enough for any 256-bit number, even in binary with a sign and some leading zeros. */
const MAX_DIGITS = 300;

function parseInteger(text: string, base: number): LayoutValue {
  if (text.length > MAX_DIGITS) throw new Error(`a number has more than ${MAX_DIGITS} digits`);
  const decimal = base === 10 ? wholeNumberOf(text) : null;
  if (decimal !== null) return toNumberIfSafe(decimal);
  let value = 0n;
  const digits = text.toLowerCase().replace(/^[-+]/, "");
  for (const digit of digits) {
    const place = DIGITS.indexOf(digit);
    if (place < 0 || place >= base) throw new Error(`${JSON.stringify(text)} is not a number`);
    value = value * BigInt(base) + BigInt(place);
  }
  if (digits === "") throw new Error("an empty string is not a number");
  return toNumberIfSafe(text.startsWith("-") ? -value : value);
}
