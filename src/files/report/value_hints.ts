import { explainNumberDifference, INTEGER, isRounded } from "../../report/files/number_hints.ts";
import type { Report } from "../../report/schema.ts";
import { escapeIn } from "../diff/escaped_text.ts";
import type { FormatDiff } from "../diff/format_diff.ts";
import { type WrongValue, wrongWords } from "../diff/wrong_values.ts";

/** Like {@link explainNumberDifference}, for two lines that differ in one number. */
export function explainLineDifference(expected: string, actual: string): string {
  const [word, other] = wrongWords(expected, actual);
  return word === undefined || other ? "" : explainNumberDifference(word.expected, word.actual);
}

/**
 * The wrong values to base a hint on, and whether the list is complete. Null if expected and actual
 * values can't be paired.
 */
function evidenceOf(
  { files, first_divergence: first, differences, alignment }: Report,
  text: FormatDiff | null,
): { readonly list: readonly WrongValue[]; readonly isAll: boolean } | null {
  if (first === null || differences === null || files?.is_misfit || files?.order) return null;
  if (text !== null) {
    const { diff, values, start } = text;
    return diff.isGivenUp ? null : { list: values.list, isAll: values.isAll && start === null };
  }
  // Give up if bytes were inserted or lost, because the values are then misread.
  if (alignment !== null || !/^[usi]\d/.test(first.type ?? "")) return null;
  const list = differences.groups.flatMap(({ kind, fields }) =>
    fields.map((field) => ({
      name: kind,
      expected: `${field.expected_value}`,
      actual: `${field.actual_value}`,
    })),
  );
  return { list, isAll: list.length === differences.fields };
}

function isOffByOne({ expected, actual }: WrongValue): boolean {
  if (!INTEGER.test(expected) || !INTEGER.test(actual)) return false;
  const [right, wrong] = [BigInt(expected), BigInt(actual)];
  return (right - wrong) ** 2n === 1n && !isRounded(right, wrong);
}

/**
 * A hint if all wrong values, or all that share the first one's name, are integers that are off by
 * one; otherwise null.
 */
export function describeOffByOne(report: Report, text: FormatDiff | null): string | null {
  const { list = [], isAll = false } = evidenceOf(report, text) ?? {};
  const name = list.every(isOffByOne) ? null : list[0]?.name;
  const values =
    name === null ? list : list.filter((wrongValue) => name && wrongValue.name === name);
  const count = values.length;
  // Among other differences, a single number is too likely to be off by one by chance.
  if (count < (name === null ? 1 : 2) || !values.every(isOffByOne)) return null;
  const pairs = values.map(({ expected, actual }) => ({
    right: BigInt(expected),
    more: BigInt(actual) - BigInt(expected),
  }));
  const shownName = name && text ? escapeIn(text.contents, name) : name;
  const where = name ? ` ${name.endsWith("=") ? "after" : "in"} ${shownName}` : "";
  const numbers =
    count === 1
      ? `The ${isAll ? "only" : "first"} wrong number is`
      : `${isAll ? "The" : "At least"} ${count} wrong numbers${where} are`;
  const sign = pairs.some(({ right }) => right === -1n) ? "negative or 0, and" : "negative and";
  // Flooring and truncating division differ only for negative quotients.
  if (pairs.every(({ right, more }) => right < 0n && more > 0n)) {
    return `${numbers} ${sign} 1 too high. A division may round toward zero, as in C, Java, Go and Rust, instead of down, as in Python.`;
  }
  if (pairs.every(({ right, more }) => right <= 0n && more < 0n)) {
    return `${numbers} negative and 1 too low. A division may round down, as in Python, instead of toward zero, as in C, Java, Go and Rust.`;
  }
  return `${numbers} off by 1. The programs may round or count differently.`;
}
