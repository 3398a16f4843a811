import { existsSync } from "node:fs";
import { join } from "node:path";
import { OpenQuoteError, splitWords } from "../../../base/text/split_words.ts";
import { PATTERN_FILE } from "../../../custom_labs/lab_files.ts";
import { UsageError } from "../../arguments/usage.ts";
import { readTextFile } from "../../system/files.ts";
import { respellRanges } from "./number_notations.ts";

/** A part of a word: fixed text, or something that varies from run to run. */
export type PatternSegment =
  | { readonly kind: "fixed"; readonly text: string }
  | { readonly kind: "number"; readonly from: bigint; readonly to: bigint }
  /** A string of `from` to `to` characters. */
  | { readonly kind: "text"; readonly from: number; readonly to: number }
  | { readonly kind: "choice"; readonly options: readonly PatternWord[] };

export type PatternWord = readonly PatternSegment[];

/** A flag with its values, or a word that belongs to no flag. */
export interface FlagGroup {
  readonly words: readonly PatternWord[];
  /** Whether the group is in brackets: `[--snow]`. */
  readonly isOptional: boolean;
}

/** Describes all command lines that `assay random` may try. */
export type FlagPattern = readonly FlagGroup[];

/** The longest string that a pattern may ask for, so that it fits on a command line. */
const MAX_TEXT_LENGTH = 10_000;

/** Parses the pattern in `words`, or else in the lab's random.txt. */
export function readPatternOf(folder: string, words: readonly string[]): FlagPattern {
  if (words.length > 0) return readPattern(words);
  const file = join(folder, PATTERN_FILE);
  if (!existsSync(file)) {
    throw new UsageError(
      `missing flags; pass them after --, as in -- --days 1..400, or put them in ${file}`,
    );
  }
  return readPattern(wordsOfFile(file, readTextFile("random.txt", file, "expected flags")));
}

/**
 * Parses a pattern that a shell has split into words. `[--snow 1..5]` may be one word or several.
 */
export function readPattern(args: readonly string[]): FlagPattern {
  const groups: { words: PatternWord[]; isOptional: boolean }[] = [];
  let bracket: string | null = null;
  for (const typed of args.flatMap(splitBracketed)) {
    if (typed === "[]")
      throw new UsageError("[] is empty; expected an optional flag, such as [--snow]");
    let text = typed;
    const isFirst = bracket === null && text.startsWith("[");
    if (isFirst) {
      bracket = typed;
      text = text.slice(1);
    }
    const shouldStopAfter = bracket !== null && text.endsWith("]");
    if (shouldStopAfter) text = text.slice(0, -1);
    if (text !== "" || bracket === null) {
      const word = readWord(text);
      const isInside = bracket !== null && !isFirst;
      const isValue = bracket === null && !isFlag(text) && groups.at(-1)?.isOptional === false;
      if (isInside || isValue) groups.at(-1)?.words.push(word);
      else groups.push({ words: [word], isOptional: bracket !== null });
    }
    if (shouldStopAfter) bracket = null;
  }
  if (bracket !== null)
    throw new UsageError(`${bracket} has no closing bracket; expected [--flag VALUE]`);
  if (!groups.some(({ words, isOptional }) => isOptional || words.some(varies))) {
    throw new UsageError(
      "these flags never change; expected a range such as 1..400, alternatives such as none|late|early, or an optional flag such as [--snow]",
    );
  }
  return groups;
}

/** Splits `[--snow 1..5]`, which arrives as one word if it was quoted. */
function splitBracketed(word: string): string[] {
  return word.startsWith("[") && word.endsWith("]") ? word.split(/\s+/) : [word];
}

/** Whether a word is a flag, not a value such as `-5` or `-5..5`. */
function isFlag(word: string): boolean {
  return /^-(?![\d.])./.test(word);
}

function varies(word: PatternWord): boolean {
  return word.some(({ kind }) => kind !== "fixed");
}

/** Matches a value that is enclosed in one pair of brackets: `{a|b}`, but not `{a}|{b}`. */
const BRACKETED = /^(\{[^{}]*\}|\([^()]*\)|<[^<>]*>|\[[^[\]]*\])$/;

function readWord(text: string): PatternWord {
  // In --frost=none|late, only the value has alternatives.
  const [, start = "", rest = ""] = /^(-[^=|]*=)?(.*)$/su.exec(text) ?? [];
  const before: PatternWord = start === "" ? [] : [{ kind: "fixed", text: start }];
  const options = rest.split("|");
  if (options.length === 1) return [...before, ...readSegments(rest)];
  if (BRACKETED.test(rest)) {
    throw new UsageError(
      `${text} would pass its brackets to the program; write ${start}${rest.slice(1, -1)}`,
    );
  }
  if (options.includes("")) {
    throw new UsageError(`${text} has an empty alternative; for an optional flag, write [--flag]`);
  }
  return [...before, { kind: "choice", options: options.map(readSegments) }];
}

const RANGE = /(text:\d+\.\.\d+|-?\d+\.\.-?\d+)/;

/** Matches malformed ranges: `1...9`, `0.5..1.5`, `text:5`. */
const MALFORMED_RANGE = /^text:|\d\.\.|\.\.\d/;

function readSegments(text: string): PatternWord {
  const respelled = respellRanges(text);
  if (respelled !== text)
    throw new UsageError(`${text} has a bound that isn't in plain digits; write ${respelled}`);
  const parts = text.split(RANGE);
  const isCut = parts.some(
    (part, i) => i % 2 === 0 && /^\.\d|\d\.$/.test(part) && parts.length > 1,
  );
  if (isCut || parts.some((part, i) => i % 2 === 0 && MALFORMED_RANGE.test(part))) {
    throw new UsageError(
      `${text} is not a range; expected whole numbers, such as 1..9, or string lengths, such as text:0..20`,
    );
  }
  return parts.flatMap((part, i): PatternWord => {
    if (i % 2 === 0) return part === "" ? [] : [{ kind: "fixed", text: part }];
    if (part.startsWith("text:")) return [textSegment(part)];
    if (!startsWithHyphen(part, parts.slice(0, i).join(""))) return [numberSegment(part)];
    return [{ kind: "fixed", text: "-" }, numberSegment(part.slice(1))];
  });
}

/**
 * Whether a range's `-` belongs to the text before it, as in `2024-1..12` and `node-1..5`. It is a
 * minus sign in `UTC-12..14`, and after a single letter, which may be a flag or an exponent's `e`.
 */
function startsWithHyphen(range: string, before: string): boolean {
  if (!range.startsWith("-")) return false;
  const [from, to] = boundsOf(range.slice(1));
  if (/\d$/.test(before)) return from <= to;
  return /\p{L}\d*\p{L}$/u.test(before) && from <= 1n && to > 1n;
}

function boundsOf(range: string): [from: bigint, to: bigint] {
  return range.split("..").map(BigInt) as [bigint, bigint];
}

function numberSegment(range: string): PatternSegment {
  const [from, to] = boundsOf(range);
  if (from > to) throw new UsageError(`${range} is empty; put the smaller number first`);
  return { kind: "number", from, to };
}

function textSegment(range: string): PatternSegment {
  const [from, to] = range.slice("text:".length).split("..").map(Number) as [number, number];
  if (from > to) throw new UsageError(`${range} is empty; put the smaller length first`);
  if (to > MAX_TEXT_LENGTH) {
    throw new UsageError(`${range} is too long; expected at most ${MAX_TEXT_LENGTH} characters`);
  }
  return { kind: "text", from, to };
}

/** Splits `random.txt` into words, with shell-style quotes and `#` comments. */
export function wordsOfFile(file: string, text: string): string[] {
  return text.split("\n").flatMap((line, i) => {
    try {
      return splitWords(line, { hasComments: true });
    } catch (error) {
      if (!(error instanceof OpenQuoteError)) throw error;
      throw new UsageError(`${file}:${i + 1}: ${error.message}`);
    }
  });
}
