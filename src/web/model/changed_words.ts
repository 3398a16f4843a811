import { commonAffixLengths } from "../../files/report/disambiguate.ts";

/**
 * A word, a signed decimal number, or any other single character. Chinese and Japanese have no
 * spaces, so they split by character.
 */
const WORD =
  /(?:(?<!\w)[-+](?=\d))?(?:[\w\u00c0-\u07ff]|(?<=\d)\.(?=\d)|(?<=\d[eE])[-+](?=\d))+|./gsu;

/**
 * Splits two strings into alternating equal and differing parts. If their word counts differ,
 * everything from the first difference to the last is one part.
 */
export function changedWords(a: string, b: string): [string[], string[]] {
  const [wordsA, wordsB] = [a.match(WORD) ?? [], b.match(WORD) ?? []];
  const [before, after] = commonAffixLengths(wordsA, wordsB);
  const differs = (i: number) => wordsA[i] !== wordsB[i];
  const isMarked = (i: number) =>
    differs(i) || (wordsA[i] === " " && differs(i - 1) && differs(i + 1));
  const partsOf = (words: readonly string[]) => {
    const edges =
      wordsA.length === wordsB.length
        ? [...words.keys(), words.length].filter((i) => isMarked(i) !== isMarked(i - 1))
        : [before, words.length - after];
    return [0, ...edges].map((from, i) => words.slice(from, edges[i]).join(""));
  };
  return [partsOf(wordsA), partsOf(wordsB)];
}
