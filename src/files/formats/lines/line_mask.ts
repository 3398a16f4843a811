import { byteString } from "../../../base/text/byte_characters.ts";
import { AFTER_COLOUR, TIMESTAMP, TIMESTAMPS } from "./timestamps.ts";

/** The key of a pair such as `pid=4033`, with its `=`. */
const WORD = String.raw`[A-Za-z_][\w.-]{0,63}=`;
/** Keeps `pid=` from covering `ppid=` and `parent.pid=`. */
const WORD_START = String.raw`(?:(?<![\w.\x80-\uffff-])|${AFTER_COLOUR})`;
/** A value ends at any punctuation except `_.+-`, since the next pair may start there. */
const VALUE = String.raw`(?:${TIMESTAMP}|[\w.+-]+)`;
const IS_WORD = new RegExp(`^${WORD}$`);
const WORDS = new RegExp(`${WORD_START}(${WORD})${VALUE}`, "g");

/** The placeholder for a masked part. A line's text never contains a line feed. */
const PLACEHOLDER = "\n";

/** Whether a value of --ignore masks parts of lines: `timestamps`, or a key such as `pid=`. */
export function isMaskName(name: string): boolean {
  return name === TIMESTAMPS || IS_WORD.test(name);
}

export function keyValuePairsIn(line: string): Map<string, string> {
  return new Map(Array.from(line.matchAll(WORDS), ([word, name = ""]) => [name, word]));
}

/**
 * The table entries per masked part: its start, its end, and a number for {@link LineMask.nameOf}.
 */
export const PART_SIZE = 3;

/** The masked parts of one line or cell: entries `from`..`until` of a table that may be shared. */
export interface MaskedParts {
  readonly table: Int32Array;
  readonly from: number;
  readonly until: number;
}

export const NO_PARTS: MaskedParts = { table: new Int32Array(0), from: 0, until: 0 };

/** Each file of a folder needs the same mask, whose pattern is slow to build. */
let latest: LineMask | undefined;

/**
 * Masks the parts of lines that vary from run to run: timestamps, and the values of keys such as
 * `pid=`.
 */
export class LineMask {
  readonly names: readonly string[];
  private readonly words: readonly string[];
  private readonly pattern: RegExp;

  /** Builds a mask from the names that pass {@link isMaskName}; null if none does. */
  static of(names: readonly string[]): LineMask | null {
    const maskNames = [...new Set(names.filter(isMaskName))];
    if (maskNames.length === 0) return null;
    if (latest?.names.join() !== maskNames.join()) latest = new LineMask(maskNames);
    return latest;
  }

  private constructor(names: readonly string[]) {
    this.names = names;
    this.words = names.filter((name) => name !== TIMESTAMPS);
    const words = this.words.join("|").replaceAll(".", "\\.");
    const parts = [
      ...(words === "" ? [] : [`(?<==)(?<=${WORD_START}(${words}))${VALUE}`]),
      ...(names.includes(TIMESTAMPS) ? [TIMESTAMP] : []),
    ];
    this.pattern = new RegExp(parts.join("|"), "g");
  }

  /** Finds the masked parts in a byte range, which may cover many lines. */
  search(bytes: Uint8Array, start: number, end: number): MaskedParts {
    const { pattern, words } = this;
    const text = byteString(bytes, start, end);
    const table: number[] = [];
    pattern.lastIndex = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const name = words.length === 0 ? 0 : words.indexOf(match[1] ?? "") + 1;
      table.push(start + match.index, start + pattern.lastIndex, name);
    }
    return table.length === 0
      ? NO_PARTS
      : { table: new Int32Array(table), from: 0, until: table.length };
  }

  nameOf(number: number): string {
    return number === 0 ? TIMESTAMPS : (this.words[number - 1] as string);
  }

  /** Replaces each masked part of a line with one byte. */
  apply(line: Uint8Array): Uint8Array {
    const rest = new Uint8Array(line.length);
    let [from, to] = [0, 0];
    for (const { index, 0: part } of this.partsIn(line)) {
      while (from < index) rest[to++] = line[from++] as number;
      rest[to++] = PLACEHOLDER.charCodeAt(0);
      from += part.length;
    }
    while (from < line.length) rest[to++] = line[from++] as number;
    return rest.subarray(0, to);
  }

  /** Replaces the placeholders in a masked line with `<any>` or `<time>`, for display. */
  shown(masked: string): string {
    return this.words
      .reduce((text, name) => text.replaceAll(name + PLACEHOLDER, `${name}<any>`), masked)
      .replaceAll(PLACEHOLDER, "<time>");
  }

  /** Maps an offset in the masked line to the offset in the original line. */
  offsetIn(line: Uint8Array, offset: number): number {
    let at = offset;
    for (const { index, 0: part } of this.partsIn(line)) if (index < at) at += part.length - 1;
    return at;
  }

  /**
   * Compares the masked parts of two lines in order. Returns the first differing pair for each mask
   * name.
   */
  differing(expected: Uint8Array, actual: Uint8Array): Map<string, readonly [string, string]> {
    const pairsByMask = new Map<string, readonly [string, string]>();
    const actualParts = this.partsIn(actual);
    for (const [expectedPart, word = ""] of this.partsIn(expected)) {
      const actualPart = actualParts.next().value?.[0] ?? expectedPart;
      const name = word || TIMESTAMPS;
      if (actualPart !== expectedPart && !pairsByMask.has(name))
        pairsByMask.set(name, [expectedPart, actualPart]);
    }
    return pairsByMask;
  }

  private *partsIn(line: Uint8Array): Generator<RegExpExecArray, undefined> {
    const text = byteString(line, 0, line.length);
    for (let from = 0; ;) {
      // Another search may have changed `lastIndex` since the last yield.
      this.pattern.lastIndex = from;
      const match = this.pattern.exec(text);
      if (match === null) return;
      from = this.pattern.lastIndex;
      yield match;
    }
  }
}
