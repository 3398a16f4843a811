import { isTextType } from "../../dumps/layout/value.ts";
import { visible } from "./visible.ts";

/**
 * Formats a field's value for display. Text is quoted, and a missing or incomplete value is
 * described.
 */
export function formatFieldValue(
  type: string | null,
  value: string | number | null,
  hexBytes: string,
): string {
  if (hexBytes === "" && value === null) return "missing (the dump has ended)";
  // A `hex` field has no fixed size, so it can't be incomplete.
  if (value === null) return type === "hex" ? hexBytes : "incomplete";
  const isText = type === null || isTextType(type);
  return isText ? `"${visible(String(value))}"` : String(value);
}

/** Like {@link formatFieldValue}, but reads well after "expected" if there is no such field. */
export const formatExpectedValue: typeof formatFieldValue = (type, value, hexBytes) =>
  hexBytes === "" && value === null ? "nothing" : formatFieldValue(type, value, hexBytes);

/**
 * How many characters of a long value are shown, and how many of those precede the first
 * difference.
 */
export const MAX_SHOWN_LENGTH = 60;
const CONTEXT_LENGTH = 8;

/** Formats `is 0, expected 1`. Long values are truncated to the part that differs. */
export function describePair(actual: string, expected: string, verb = "is"): string {
  const [actualText, expectedText] = partsThatDiffer(actual, expected, MAX_SHOWN_LENGTH);
  return `${verb} ${actualText}, expected ${expectedText}`;
}

/** Truncates two values around their first difference, if either has more than `max` characters. */
export function partsThatDiffer(a: string, b: string, max: number): [string, string] {
  const [first, second] = [[...a], [...b]];
  const differing = first.findIndex((character, i) => character !== second[i]);
  const isLong = first.length > max || second.length > max;
  // If one value is a prefix of the other, they differ at its end.
  const at = differing < 0 ? first.length : differing;
  const from = isLong ? Math.max(0, at - CONTEXT_LENGTH) : 0;
  const part = (characters: readonly string[]): string => {
    const end = from + max < characters.length ? "..." : "";
    return `${from > 0 ? "..." : ""}${characters.slice(from, from + max).join("")}${end}`;
  };
  return [part(first), part(second)];
}
