import type { DiffEvent } from "../../trees/difference.ts";
import { pathText, wildcardPath } from "../../trees/path.ts";
import { NO_NODE, type Tree } from "../../trees/tree.ts";

/** A differing value, as each file writes it; empty if absent or if it can't be a number. */
export interface WrongValue {
  /**
   * The name shared by all values of this kind, such as `units[].hp` or `hp=`; empty if they have
   * none.
   */
  readonly name: string;
  readonly expected: string;
  readonly actual: string;
}

/** Placeholder for a difference that isn't a pair of values. */
const NO_VALUE: WrongValue = { name: "", expected: "", actual: "" };

const MAX_VALUES = 1000;
/** Longer lines aren't searched for wrong numbers. */
const MAX_LINE_LENGTH = 1024;

/** Collects the first differing values, for hints about numbers. */
export class WrongValues {
  readonly list: WrongValue[] = [];
  /** Whether `list` has every wrong value. */
  isAll = true;

  /** Adds the values that `read` returns, without calling it if the list is full. */
  add(read: () => readonly WrongValue[]): void {
    const capacity = MAX_VALUES - this.list.length;
    const values = capacity === 0 ? [NO_VALUE] : read();
    this.list.push(...values.slice(0, capacity));
    this.isAll &&= values.length <= capacity;
  }

  /**
   * Returns a callback for the differ that collects wrong values or, with `areLines`, the wrong
   * words in them.
   */
  collector(inExpected: Tree, inActual: Tree, areLines = false): (event: DiffEvent) => void {
    const textOf = (tree: Tree, node: number) =>
      node !== NO_NODE && tree.shape(node) === "value" ? tree.show(node) : "";
    return ({ what, expected, actual, ignoredBy, path }) => {
      if (ignoredBy !== null || what === "moved" || what === "respelled") return;
      this.add(() => {
        const [expectedText, actualText] = [textOf(inExpected, expected), textOf(inActual, actual)];
        if (!areLines)
          return [
            { name: pathText(wildcardPath(path())), expected: expectedText, actual: actualText },
          ];
        const isShort = Math.max(expectedText.length, actualText.length) <= MAX_LINE_LENGTH;
        const words = isShort ? wrongWords(expectedText, actualText) : [];
        return words.length === 0 ? [NO_VALUE] : words;
      });
    };
  }
}

/**
 * A word, or a number with its sign. Fractions, exponents, dates, times and groups of thousands
 * stay one token.
 */
const WORD =
  /((?:(?<![\w)\]])-)?(?:(?<![,\d])\d{1,3}(?:,\d{3})+(?![,\d])|\.?\w+)(?:(?<=\d[eE]?)[-+.:/]\d\w*)*)/;

/**
 * The words that differ in two lines. Gives {@link NO_VALUE} if anything but words and surrounding
 * spaces differs.
 */
export function wrongWords(expected: string, actual: string): WrongValue[] {
  const [inExpected, inActual] = [expected.split(WORD), actual.split(WORD)];
  const isAlike = (part: string, i: number) => i % 2 === 1 || part.trim() === inActual[i]?.trim();
  if (inExpected.length !== inActual.length || !inExpected.every(isAlike)) return [NO_VALUE];
  return inExpected.flatMap((word, i) => {
    if (i % 2 === 0 || word === inActual[i]) return [];
    const name = i > 1 && inExpected[i - 1] === "=" ? `${inExpected[i - 2]}=` : "";
    return { name, expected: word, actual: inActual[i] as string };
  });
}
