import { characterStart } from "../../base/text/excerpt.ts";
import { equalEnds } from "../align/edit_script.ts";

/** For each of two lines, the offsets at which its changed parts begin and end, in turn. */
type Edges = readonly number[][];

/**
 * A word, a number with its sign and fraction, or any other character, in bytes of UTF-8. Characters of two bytes count as letters. Longer
 * ones stand alone, because Chinese and Japanese have no spaces.
 */
const WORD =
  /(?:(?<!\w)[-+](?=\d))?(?:\w|[\xc3-\xdf][\x80-\xbf]|(?<=\d)\.(?=\d)|(?<=\d[eE])[-+](?=\d))+|.[\x80-\xbf]{0,3}/gs;
/** In a long line, a change is widened by at most this many bytes on each side. */
const LONGEST_WORD = 64;

const wordsOf = (bytes: Uint8Array): string[] => String.fromCharCode(...bytes).match(WORD) ?? [];
const sizeOf = (words: readonly string[]): number => words.join("").length;

/** The whole words that differ in two short lines. If one has more words, all from the first difference to the last are one part. */
export function changedWords(one: Uint8Array, other: Uint8Array): Edges {
  const both = [wordsOf(one), wordsOf(other)] as const;
  const [ours, theirs] = both;
  if (ours.length !== theirs.length) {
    const [before, after] = equalWords(ours, theirs);
    return both.map((words) =>
      [before, words.length - after].map((n) => sizeOf(words.slice(0, n))),
    );
  }
  const differs = (i: number) => ours[i] !== theirs[i];
  const isMarked = (i: number) =>
    differs(i) || (ours[i] === " " && differs(i - 1) && differs(i + 1));
  const edges = [...ours.keys(), ours.length].filter((i) => isMarked(i) !== isMarked(i - 1));
  return both.map((words) => edges.map((i) => sizeOf(words.slice(0, i))));
}

/** How many words two lists share at their start, and how many others at their end. */
export function equalWords(ours: readonly string[], theirs: readonly string[]): [number, number] {
  const most = Math.min(ours.length, theirs.length);
  let [before, after] = [0, 0];
  while (before < most && ours[before] === theirs[before]) before++;
  while (before + after < most && ours.at(-1 - after) === theirs.at(-1 - after)) after++;
  return [before, after];
}

/** The one part from the first difference to the last, for lines of any length. */
export function changedPart(one: Uint8Array, other: Uint8Array): Edges {
  const { prefix, suffix } = equalEnds(one, other);
  const both = [one, other];
  const from = Math.min(...both.map((line) => wordAround(line, prefix)[0]));
  const rests = both.map((line) => line.length - wordAround(line, line.length - suffix)[1]);
  return both.map(({ length }) => [from, length - Math.min(...rests)]);
}

/** The start and end of the word at an offset. If the word is very long, those of the character. */
function wordAround(line: Uint8Array, offset: number): [from: number, until: number] {
  let from = characterStart(line, Math.max(0, offset - 2 * LONGEST_WORD));
  for (const { length } of wordsOf(line.subarray(from, offset + 2 * LONGEST_WORD))) {
    if (from + length > offset && length > LONGEST_WORD) break;
    if (from + length > offset) return [from, from === offset ? from : from + length];
    from += length;
  }
  const start = characterStart(line, offset);
  return [start, start === offset ? start : start + Math.clz32(~((line[start] ?? 0) << 24))];
}
