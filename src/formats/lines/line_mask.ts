import { AFTER_COLOUR, TIMESTAMP, TIMESTAMPS } from "./timestamps.ts";

/** The name of a word such as `pid=4033`, with its `=`. */
const WORD = String.raw`[A-Za-z_][\w.-]{0,63}=`;
/** Keeps `pid=` from covering `ppid=` and `parent.pid=`. */
const WORD_START = String.raw`(?:(?<![\w.\x80-\uffff-])|${AFTER_COLOUR})`;
/** A value ends at other punctuation, which may begin the next one. */
const VALUE = String.raw`(?:${TIMESTAMP}|[\w.+-]+)`;
const IS_WORD = new RegExp(`^${WORD}$`);
const WORDS = new RegExp(`${WORD_START}(${WORD})${VALUE}`, "g");

/** Reads a character for each byte, so that indexes are offsets. */
const DECODER = new TextDecoder("latin1");
/** Stands for a masked part: no line has a line feed in its text. */
const ANY = "\n";

/** Whether a name for --ignore stands for parts of lines: `timestamps`, or a word such as `pid=`. */
export function isMaskName(name: string): boolean {
  return name === TIMESTAMPS || IS_WORD.test(name);
}

/** The `name=value` words of a line, by their names. */
export function wordsIn(line: string): Map<string, string> {
  return new Map(Array.from(line.matchAll(WORDS), ([word, name = ""]) => [name, word]));
}

/** The parts of lines that vary from run to run: timestamps, and the values of words such as `pid=`. */
export class LineMask {
  readonly names: readonly string[];
  private readonly words: readonly string[];
  private readonly pattern: RegExp;

  /** The mask of those names that stand for parts of lines; null if none does. */
  static of(names: readonly string[]): LineMask | null {
    const own = new Set(names.filter(isMaskName));
    return own.size === 0 ? null : new LineMask([...own]);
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

  /** Replaces each masked part of a line with one byte. */
  over(line: Uint8Array): Uint8Array {
    const rest = new Uint8Array(line.length);
    let [from, to] = [0, 0];
    for (const { index, 0: one } of this.partsIn(line)) {
      while (from < index) rest[to++] = line[from++] as number;
      rest[to++] = ANY.charCodeAt(0);
      from += one.length;
    }
    while (from < line.length) rest[to++] = line[from++] as number;
    return rest.subarray(0, to);
  }

  /** A masked line for a reader. */
  shown(masked: string): string {
    return this.words
      .reduce((text, name) => text.replaceAll(name + ANY, `${name}<any>`), masked)
      .replaceAll(ANY, "<time>");
  }

  /** Where a line has the byte that is at `offset` in its masked form. */
  offsetIn(line: Uint8Array, offset: number): number {
    let at = offset;
    for (const { index, 0: one } of this.partsIn(line)) if (index < at) at += one.length - 1;
    return at;
  }

  /** Compares the masked parts of two lines by their order. Has the first that differ of each name. */
  differing(expected: Uint8Array, actual: Uint8Array): Map<string, readonly [string, string]> {
    const found = new Map<string, readonly [string, string]>();
    const theirs = this.partsIn(actual);
    for (const [one, word = ""] of this.partsIn(expected)) {
      const other = theirs.next().value?.[0] ?? one;
      const name = word || TIMESTAMPS;
      if (other !== one && !found.has(name)) found.set(name, [one, other]);
    }
    return found;
  }

  private *partsIn(line: Uint8Array): Generator<RegExpExecArray, undefined> {
    const text = DECODER.decode(line);
    for (let from = 0; ; ) {
      // Another search may have moved it meanwhile.
      this.pattern.lastIndex = from;
      const found = this.pattern.exec(text);
      if (found === null) return;
      from = this.pattern.lastIndex;
      yield found;
    }
  }
}
