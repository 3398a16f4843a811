import { areEqual, firstDifference } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { releaseLarge } from "../../base/memory.ts";
import { excerpt, excerpts } from "../../base/text/excerpt.ts";
import { countLines } from "../../base/text/given_text.ts";
import { Pieces, type Work } from "../../base/work.ts";
import { LineMask } from "../../formats/lines/line_mask.ts";
import { TIMESTAMPS } from "../../formats/lines/timestamps.ts";
import { type Change, ChangeList } from "../align/edit_script.ts";
import { GrowingRow, Numbering } from "../stream/numbering.ts";
import { differingPairs, pairItems } from "../stream/pairing.ts";
import { NO_VALUE, WrongValues, wrongWords } from "./wrong_values.ts";

const LINE_FEED = 0x0a;
const RETURN = 0x0d;
/** A report shows no more changes than this, and each takes some hundred bytes. */
const MOST_CHANGES = 1000;
/** Longer lines aren't searched for wrong numbers. */
const MOST_SEARCHED_BYTES = 1024;

/** How a line ends: `none` at the end of a file that doesn't end with a line feed. */
export type LineEnd = "LF" | "CR LF" | "none";

/** A line, with its number from 1, as it is written without its end. */
export interface ComparedLine {
  readonly number: number;
  readonly text: string;
  readonly end: LineEnd;
}

/** Lines that differ, or that only one file has. */
export interface LineDifference {
  readonly what: "changed" | "inserted" | "missing" | "end" | "varying";
  /** The first of them in each file; null if the file lacks it. */
  readonly expected: ComparedLine | null;
  readonly actual: ComparedLine | null;
  /** Where it begins in the actual file, or would stand. */
  readonly start: number;
  /** The first byte that differs in it. */
  readonly offset: number;
  /** The number of such lines: inserted or missing ones follow each other, while those with another end or varying parts may stand anywhere. */
  count: number;
  /** With a mask, what differs: both changed lines without the masked parts, or the grouped parts. */
  readonly apart?: readonly [expected: string, actual: string];
}

/** Lines in another order. */
export interface MovedLines {
  /** The number of the first, and how many the actual and the expected file have. */
  readonly first: number;
  readonly count: number;
  readonly expected_count: number;
  /** Where the first begins, and the first byte that differs. */
  readonly start: number;
  readonly offset: number;
}

/** The lines that have the same text but for their masked parts. */
interface VaryingLines {
  readonly mask: LineMask;
  /** The names of the parts that aren't ignored. */
  readonly grouped: readonly string[];
  /** By name, how many lines differ in such a part. */
  readonly counts: Map<string, number>;
  /** How many lines differ in a grouped part, and whether they end alike. */
  lines: number;
  isOnly: boolean;
}

/** How the lines of two texts differ. */
export interface LineDifferences {
  /** The first of them, in the order of the actual file. */
  readonly differences: readonly LineDifference[];
  readonly total: number;
  /** The words that differ in changed lines. If no line is changed, the grouped words that differ. */
  readonly wrong: WrongValues;
  /** The numbers of the ignored lines that differ. One that the other file lacks is among the differences instead. */
  readonly ignored: readonly number[];
  /** Lines in another order: the number of the first, and how many there are; null if there are none. */
  readonly moved: MovedLines | null;
  /** null if no parts of lines are masked or grouped. */
  readonly varying: Readonly<VaryingLines> | null;
  /** Whether too much differs to find all inserted and missing lines. */
  readonly isGivenUp: boolean;
  /** The bytes that differ, in order; null if lines are in another order, or if there are too many. */
  readonly changes: readonly Change[] | null;
}

/** The lines of a part of a file. */
interface Lines {
  readonly bytes: Uint8Array;
  /** The number of the first line, minus 1. */
  readonly before: number;
  /** Where each line begins, and at last where the part ends. */
  readonly starts: Int32Array;
  /** Equal numbers mean equal texts, whatever their ends are. */
  readonly numbers: Int32Array;
}

/** How lines are compared. */
export interface LineRules {
  /** The numbers of lines that may differ. */
  readonly ignored?: ReadonlySet<number>;
  /** Names of parts of lines that may differ, such as `timestamps` or `pid=`. */
  readonly masked?: readonly string[];
  /** More such names. All lines that differ only in these parts are one difference together. */
  readonly grouped?: readonly string[];
  /** The most differences to list. */
  readonly listed?: number | undefined;
  /** How many lines come before the texts. */
  readonly before?: number;
}

/** Compares two texts line by line. `prefix` and `suffix` are the sizes of their equal ends. */
export function* lineDifferences(
  expected: Uint8Array,
  actual: Uint8Array,
  { prefix, suffix }: { readonly prefix: number; readonly suffix: number },
  rules: LineRules = {},
  pieces = new Pieces(),
): Work<LineDifferences> {
  const { ignored, masked = [], grouped = [] } = rules;
  const mask = LineMask.of([...masked, ...grouped]);
  const start = prefix === 0 ? 0 : expected.lastIndexOf(LINE_FEED, prefix - 1) + 1;
  const before = (rules.before ?? 0) + countLines(expected.subarray(0, start));
  const numbering = new Numbering();
  // The equal end may begin inside a line.
  const ends = [expected, actual].map(({ length }) => length - suffix) as [number, number];
  const isLine = (bytes: Uint8Array, at: number) => at <= start || bytes[at - 1] === LINE_FEED;
  const isAtLine = isLine(expected, ends[0]) && isLine(actual, ends[1]);
  const next = isAtLine ? ends[0] : expected.indexOf(LINE_FEED, ends[0]) + 1;
  const rest = next === 0 ? suffix : next - ends[0];
  const lines: Lines[] = [];
  for (const [i, bytes] of [expected, actual].entries()) {
    const part = bytes.subarray(0, (ends[i] as number) + rest);
    lines.push(yield* readLines(part, start, before, ignored, mask, numbering, pieces));
  }
  numbering.release();
  const [ours, theirs] = lines as [Lines, Lines];
  const pairing = yield* pairItems(ours.numbers, theirs.numbers, numbering.size, true, pieces);
  const varying = mask && { mask, grouped, counts: new Map(), lines: 0, isOnly: true };
  const found = new Found(ours, theirs, pairing.isMoved, varying, rules.listed);
  const isIgnored = (i: number, j: number) =>
    i >= 0 && ours.numbers[i] === theirs.numbers[j] && ignored?.has(before + i + 1);
  const isSame = (i: number, j: number) =>
    ours.numbers[i] === theirs.numbers[j] &&
    endOf(ours, i) === endOf(theirs, j) &&
    !isIgnored(i, j) &&
    (mask === null || areEqual(textOf(ours, i), textOf(theirs, j)));
  const hidden: number[] = [];
  for (const [i, j, next] of differingPairs(pairing, theirs.numbers.length, isSame)) {
    if (pieces.isFull(1)) yield;
    // The bytes of ignored lines shift those after them.
    found.change(i, j, next);
    if (!isIgnored(i, j)) found.add(i, j, next);
    else if (!areEqual(bytesOf(ours, i), bytesOf(theirs, j))) hidden.push(before + i + 1);
  }
  const { differences, total, wrong, changes } = found;
  const [one] = differences;
  // The files differ before an inserted line ends, if it begins like the one after it.
  const isFirst = !ignored?.size && mask === null;
  if (one !== undefined && isFirst) differences[0] = { ...one, offset: prefix };
  // Lines with other masked parts may come before the first that has moved.
  const same = mask === null ? 0 : ours.numbers.findIndex((one, i) => one !== theirs.numbers[i]);
  const movedFrom = theirs.starts[same] as number;
  const moved = {
    first: before + same + 1,
    count: theirs.numbers.length - same,
    expected_count: ours.numbers.length - same,
    start: movedFrom,
    offset: Math.max(prefix, movedFrom),
  };
  releaseLarge(pairing.partners, ours.starts, ours.numbers, theirs.starts, theirs.numbers);
  return {
    differences,
    total,
    wrong: wrong.list.length > 0 ? wrong : found.ofGrouped,
    ignored: hidden,
    moved: pairing.isMoved ? moved : null,
    varying,
    isGivenUp: pairing.isGivenUp,
    changes,
  };
}

function* readLines(
  bytes: Uint8Array,
  start: number,
  before: number,
  ignored: LineRules["ignored"],
  mask: LineMask | null,
  numbering: Numbering,
  pieces: Pieces,
): Work<Lines> {
  const [starts, numbers] = [new GrowingRow(), new GrowingRow()];
  const hash = new LineHash(bytes);
  for (let at = start; at < bytes.length; ) {
    const first = at;
    at = hash.read(first);
    starts.push(first);
    if (mask !== null) hash.take(mask.over(bytes.subarray(first, hash.end)));
    const isIgnored = ignored?.has(before + starts.size);
    numbers.push(isIgnored ? numbering.numberOf(0, 0) : numbering.numberOf(hash.high, hash.low));
    if (pieces.isFull(1 + ((at - first) >>> (mask === null ? 6 : 3)))) yield;
  }
  starts.push(bytes.length);
  return { bytes, before, starts: starts.values, numbers: numbers.values };
}

/** The hash of a line without its end. */
class LineHash {
  high = 0;
  low = 0;
  /** Where the text of the line ends. */
  end = 0;
  private readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Reads the line that begins at `start`, and returns where the next one begins. */
  read(start: number): number {
    const { bytes } = this;
    let at = start;
    while (at < bytes.length && bytes[at] !== LINE_FEED) at++;
    this.end = at < bytes.length && at > start && bytes[at - 1] === RETURN ? at - 1 : at;
    this.take(bytes, start, this.end);
    return at + 1;
  }

  /** Hashes a text. */
  take(bytes: Uint8Array, from = 0, until = bytes.length): void {
    let high = 0x811c9dc5;
    let low = 0x2545f491;
    for (let at = from; at < until; at++) {
      const byte = bytes[at] as number;
      high = Math.imul(high ^ byte, 0x01000193);
      low = Math.imul(((low << 5) | (low >>> 27)) ^ byte, 0xc2b2ae35);
    }
    this.high = high ^ (high >>> 15);
    this.low = low;
  }
}

/** Where the text of a line ends. */
function textEnd({ bytes, starts }: Lines, index: number): number {
  const end = starts[index + 1] as number;
  if (bytes[end - 1] !== LINE_FEED) return end;
  const isReturn = end - 2 >= (starts[index] as number) && bytes[end - 2] === RETURN;
  return end - (isReturn ? 2 : 1);
}

function endOf(lines: Lines, index: number): LineEnd {
  const size = (lines.starts[index + 1] as number) - textEnd(lines, index);
  return size === 0 ? "none" : size === 1 ? "LF" : "CR LF";
}

/** The text of a line without its end. */
function textOf(lines: Lines, index: number): Uint8Array {
  return lines.bytes.subarray(lines.starts[index], textEnd(lines, index));
}

function lineOf(lines: Lines, index: number, text: string): ComparedLine {
  return { number: lines.before + index + 1, text, end: endOf(lines, index) };
}

/** Collects differences. Joins lines that were inserted or lost together. */
class Found {
  readonly differences: LineDifference[] = [];
  readonly wrong = new WrongValues();
  readonly ofGrouped = new WrongValues();
  total = 0;
  private readonly varying: VaryingLines | null;
  /** The mask without the grouped words. */
  private readonly narrow: LineMask | null;
  private readonly listed: number;
  private readonly ours: Lines;
  private readonly theirs: Lines;
  private readonly list = new ChangeList(0, 0);
  /** Where the changes found so far end in the actual file; -1 if there are too many of them. */
  private done: number;
  /** The last lines that were inserted or are missing; `listed` is null if they are only counted. */
  private run = { what: "", index: -1, listed: null as LineDifference | null };
  /** The differences that stand for many lines; null if they are only counted. */
  private readonly groups: { end?: LineDifference | null; varying?: LineDifference | null } = {};

  constructor(
    ours: Lines,
    theirs: Lines,
    isMoved: boolean,
    varying: VaryingLines | null,
    listed: number = LIMITS.listed_elements,
  ) {
    this.varying = varying;
    const isKept = (name: string) => name === TIMESTAMPS || !varying?.grouped.includes(name);
    this.narrow = LineMask.of(varying?.mask.names.filter(isKept) ?? []);
    this.listed = listed;
    this.ours = ours;
    this.theirs = theirs;
    this.done = isMoved ? -1 : 0;
  }

  get changes(): readonly Change[] | null {
    return this.done < 0 ? null : this.list.list;
  }

  /** Takes a pair of lines that differ. -1 stands for a line that a file lacks, `next` for the one after it. */
  add(i: number, j: number, next: number): void {
    const isPair = i >= 0 && j >= 0;
    if (isPair && this.ours.numbers[i] === this.theirs.numbers[j]) {
      this.addAlike(i, j);
      return;
    }
    this.wrong.add(() => (isPair ? this.wordsOf(i, j, this.varying?.mask) : [NO_VALUE]));
    if (isPair) {
      this.note("changed", i, j, j);
      return;
    }
    const what = i < 0 ? "inserted" : "missing";
    const index = Math.max(i, j);
    const { run } = this;
    const isNext = run.what === what && run.index === index - 1;
    if (isNext && run.listed !== null) run.listed.count++;
    const listed = isNext ? run.listed : this.note(what, i, j, j < 0 ? next : j);
    this.run = { what, index, listed };
  }

  /** The words that differ in two lines, apart from masked ones. */
  private wordsOf(i: number, j: number, mask?: LineMask | null) {
    const lines = [textOf(this.ours, i), textOf(this.theirs, j)];
    if (lines.some(({ length }) => length > MOST_SEARCHED_BYTES)) return [NO_VALUE];
    const [one = "", other = ""] = lines.map((line) => excerpt(mask?.over(line) ?? line));
    const words = wrongWords(one, other);
    return words.length === 0 ? [NO_VALUE] : words;
  }

  /** Takes two lines that differ only in their ends or masked parts. */
  private addAlike(i: number, j: number): void {
    const { ours, theirs, varying } = this;
    const isEnd = endOf(ours, i) !== endOf(theirs, j);
    if (varying !== null) {
      const { mask, grouped, counts } = varying;
      const parts = mask.differing(textOf(ours, i), textOf(theirs, j));
      for (const name of parts.keys()) counts.set(name, (counts.get(name) ?? 0) + 1);
      if (grouped.some((name) => parts.has(name))) {
        varying.lines++;
        varying.isOnly &&= !isEnd;
        this.group("varying", i, j);
      }
      if (grouped.some((name) => name !== TIMESTAMPS && parts.has(name))) {
        this.ofGrouped.add(() => this.wordsOf(i, j, this.narrow));
      }
    }
    if (isEnd) this.group("end", i, j);
  }

  private group(what: "end" | "varying", i: number, j: number): void {
    const known = this.groups[what];
    if (known === undefined) this.groups[what] = this.note(what, i, j, j);
    else if (known !== null) known.count++;
  }

  /** Lists a difference, or counts it if there are too many. */
  private note(what: LineDifference["what"], i: number, j: number, at: number) {
    this.total++;
    if (this.differences.length === this.listed) return null;
    const { ours, theirs } = this;
    const start = theirs.starts[at] as number;
    const none = new Uint8Array(0);
    const [one, other] = [i < 0 ? none : textOf(ours, i), j < 0 ? none : textOf(theirs, j)];
    const { texts, equal } = excerpts(one, other);
    const difference: LineDifference = {
      what,
      expected: i < 0 ? null : lineOf(ours, i, texts[0]),
      actual: j < 0 ? null : lineOf(theirs, j, texts[1]),
      start,
      offset: start + equal,
      count: 1,
      ...(this.varying !== null && setApart(this.varying, what, one, other, start)),
    };
    this.differences.push(difference);
    return difference;
  }

  /** Adds the bytes that differ in two lines. */
  change(i: number, j: number, next: number): void {
    if (this.done < 0) return;
    const [one, other] = [bytesOf(this.ours, i), bytesOf(this.theirs, j)];
    const start = this.theirs.starts[j < 0 ? next : j] as number;
    this.list.skip(start - this.done);
    this.list.replace(one, other);
    this.done = this.list.list.length > MOST_CHANGES ? -1 : start + other.length;
  }
}

/** What differs in two lines if their masked parts are set apart. The actual line begins at `start`. */
function setApart(
  { mask, grouped }: VaryingLines,
  what: LineDifference["what"],
  one: Uint8Array,
  other: Uint8Array,
  start: number,
): Partial<Pick<LineDifference, "apart" | "offset">> {
  if (what === "varying") {
    const parts = [...mask.differing(one, other)].filter(([name]) => grouped.includes(name));
    const side = (i: 0 | 1) => parts.map(([, both]) => both[i]).join(" ");
    const apart = [side(0), side(1)] as const;
    const ignored = LineMask.of(mask.names.filter((name) => !grouped.includes(name)));
    if (ignored === null) return { apart };
    const equal = firstDifference(ignored.over(one), ignored.over(other));
    return { apart, offset: start + ignored.offsetIn(other, equal) };
  }
  if (what === "end") return { offset: start + other.length };
  if (what !== "changed") return {};
  const { texts, equal } = excerpts(mask.over(one), mask.over(other));
  const apart = [mask.shown(texts[0]), mask.shown(texts[1])] as const;
  return { apart, offset: start + mask.offsetIn(other, equal) };
}

function bytesOf({ bytes, starts }: Lines, index: number): Uint8Array {
  return index < 0 ? new Uint8Array(0) : bytes.subarray(starts[index], starts[index + 1]);
}
