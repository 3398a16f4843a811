import { areEqual } from "../../../base/bytes.ts";
import { excerpt } from "../../../base/text/excerpt.ts";
import { countLines } from "../../../base/text/input_text.ts";
import { losslessText } from "../../../base/text/lossless_text.ts";
import { writeDecimal } from "../../../trees/decimal.ts";
import { decodeString } from "../../../trees/path.ts";
import { VALUE_SPELLING } from "../../../trees/selection.ts";
import {
  NO_NODE,
  type NodeInfo,
  type NodeSpan,
  type Region,
  type Shape,
  type Tree,
  type ValueSink,
} from "../../../trees/tree.ts";
import { collapseJson } from "./json_line.ts";
import {
  afterSpace,
  afterString,
  afterWord,
  BACKSLASH,
  CLOSE_ARRAY,
  CLOSE_OBJECT,
  COLON,
  COMMA,
  isOpening,
  isSpace,
  OPEN_ARRAY,
  OPEN_OBJECT,
  QUOTE,
  writeString,
} from "./json_scalars.ts";
import { type JsonScan, MIN_CACHED_BYTES } from "./json_scan.ts";

/** A JSON Lines file is modelled as a record with one list of this name. */
export const LINE = "line";
const [FILE, LINES] = [-2, -3];
/** A type tag, so that a plain text line never equals a JSON literal. */
const TEXT = -3;
/**
 * Caches recent member names by a hash of their bytes. All trees share it, because long JSON lines
 * files have a tree per line.
 */
const NAME_CACHE: (Name | undefined)[] = new Array(256).fill(undefined);
const CACHED_NAME_BYTES = 256;
const LINES_INFO: NodeInfo = { isNumbered: true };
const VALUE_INFO: NodeInfo = {};
const OPTIONAL_INFO: NodeInfo = { mayDiffer: "optional" };
const NO_FORMS: readonly string[] = [];

/** A JSON file, read in place. A node is the offset of a value. */
export class JsonTree implements Tree {
  readonly bytes: Uint8Array;
  readonly root: number;
  readonly parseError = null;
  readonly hasFreeGaps = true;
  private readonly scan: JsonScan;
  private readonly linesBefore: number;
  private lineNumbers: Int32Array | null = null;
  /**
   * The ends of plain text lines. A colon there must not be mistaken for the colon after a member's
   * name.
   */
  private readonly textEnds: ReadonlySet<number> | null;
  /**
   * Caches the start and end of recently scanned values, so that each level doesn't rescan those
   * below it. Sized for the contents of any value too short for the scan's own cache.
   */
  private readonly endCache: Int32Array;
  private readonly opened: number[] = [];
  private readonly optionalNodes: readonly number[] | undefined;

  /**
   * With `isLines`, each JSON document in the file is an element of the list `line`. The first
   * document's `optionalFields` may differ.
   */
  constructor(
    scan: JsonScan,
    isLines: boolean,
    linesBefore = 0,
    optionalFields?: readonly string[],
  ) {
    this.bytes = scan.bytes;
    this.scan = scan;
    this.root = isLines ? FILE : (scan.texts[0] as number);
    this.linesBefore = linesBefore;
    this.textEnds = scan.textLines.size === 0 ? null : new Set(scan.textLines.values());
    this.endCache = new Int32Array(
      scan.bytes.length < MIN_CACHED_BYTES ? 16 : 4 * MIN_CACHED_BYTES,
    ).fill(-1);
    const first = scan.texts[0] as number;
    if (optionalFields !== undefined && this.shape(first) === "record") {
      const parts = Array.from(this.parts(first));
      this.optionalNodes = parts.filter((part) => optionalFields.includes(this.name(part)));
    }
  }

  shape(node: number): Shape {
    if (node < 0) return node === FILE ? "record" : "list";
    const first = this.bytes[node];
    if (!isOpening(first) || this.isText(node) || this.isDeep(node)) return "value";
    return first === OPEN_OBJECT ? "record" : "list";
  }

  start(node: number): number {
    return Math.max(0, node);
  }

  end(node: number): number {
    const { bytes, endCache } = this;
    if (node < 0) return bytes.length;
    const slot = (2 * node) & (endCache.length - 1);
    if (endCache[slot] === node) return endCache[slot + 1] as number;
    if (this.isText(node)) return this.scan.textLines.get(node) as number;
    const first = bytes[node];
    if (isOpening(first)) return this.knownEnd(node) || this.scanToEnd(node);
    return this.remember(node, first === QUOTE ? afterString(bytes, node) : afterWord(bytes, node));
  }

  parts(node: number): ArrayLike<number> {
    const { bytes, scan } = this;
    if (node < 0) return node === FILE ? [LINES] : scan.texts;
    const cache = scan.cache.get(node);
    if (cache !== undefined) return cache.parts;
    const isObject = bytes[node] === OPEN_OBJECT;
    const parts: number[] = [];
    let at = afterSpace(bytes, node + 1);
    while (bytes[at] !== CLOSE_ARRAY && bytes[at] !== CLOSE_OBJECT) {
      if (isObject) at = afterName(bytes, at);
      parts.push(at);
      at = this.afterPart(at);
    }
    this.remember(node, at + 1);
    return parts;
  }

  partNamed(record: number, name: string): number {
    if (record === FILE) return name === LINE ? LINES : NO_NODE;
    const { bytes } = this;
    for (let at = afterSpace(bytes, record + 1); bytes[at] === QUOTE; at = this.afterPart(at)) {
      at = afterName(bytes, at);
      if (this.name(at) === name) return at;
    }
    return NO_NODE;
  }

  lead(part: number): number {
    const end = this.nameEnd(part);
    return end < 0 ? this.start(part) : this.nameStart(end);
  }

  name(part: number): string {
    if (part === LINES) return LINE;
    const { bytes } = this;
    const end = this.nameEnd(part);
    const start = this.nameStart(end);
    let hash = 0;
    for (let at = start + 1; at < end - 1; at++) hash = (31 * hash + (bytes[at] as number)) | 0;
    const slot = hash & (NAME_CACHE.length - 1);
    const known = NAME_CACHE[slot];
    if (known !== undefined && isAt(bytes, known.written, start + 1, end - 1)) return known.text;
    if (end - start > CACHED_NAME_BYTES) return unescaped(bytes.subarray(start + 1, end - 1));
    const written: string = Reflect.apply(
      String.fromCharCode,
      null,
      bytes.subarray(start + 1, end - 1),
    );
    const text = /[\\\x80-\xff]/.test(written)
      ? unescaped(bytes.subarray(start + 1, end - 1))
      : written;
    NAME_CACHE[slot] = { written, text };
    return text;
  }

  hasMadeUpName(part: number): boolean {
    return part === LINES;
  }

  about(node: number): NodeInfo {
    if (this.optionalNodes?.includes(node)) return OPTIONAL_INFO;
    return node === LINES ? LINES_INFO : VALUE_INFO;
  }

  index(list: number, i: number): number {
    if (list !== LINES) return i;
    let [line, counted] = [this.linesBefore + 1, 0];
    this.lineNumbers ??= this.scan.texts.map((start) => {
      line += countLines(this.bytes, counted, start);
      counted = start;
      return line;
    });
    return this.lineNumbers[i] as number;
  }

  value(node: number, into: ValueSink): void {
    const { bytes } = this;
    const end = this.end(node);
    if (this.isText(node)) {
      into.add(TEXT);
      into.addBytes(bytes, node, end);
    } else if (bytes[node] === QUOTE) {
      into.add(QUOTE);
      writeString(bytes, node + 1, end - 1, into);
    } else if (!writeDecimal(bytes, node, end, into)) {
      // A literal, or a value that is nested too deeply: write everything except whitespace.
      for (let at = node; at < end;) {
        const until = bytes[at] === QUOTE ? afterString(bytes, at) : at + 1;
        into.addBytes(bytes, at, until);
        at = afterSpace(bytes, until);
      }
    }
  }

  show(node: number, from = 0, written?: Uint8Array): string {
    const bytes = written ?? this.bytes.subarray(this.start(node), this.end(node));
    return excerpt(this.isText(node) ? bytes : collapseJson(bytes, from), from);
  }

  /**
   * Reports a spelling difference, except for whitespace after a name or inside a too deeply nested
   * value.
   */
  spelling(region: Region, expected: NodeSpan, actual: NodeSpan): readonly string[] {
    if (isOpening(this.bytes[expected.start])) return NO_FORMS;
    const nameOf = ({ tree: { bytes }, start }: NodeSpan) =>
      bytes.subarray(start, afterString(bytes, start));
    return region === "lead" && areEqual(nameOf(expected), nameOf(actual))
      ? NO_FORMS
      : [VALUE_SPELLING];
  }

  /** The offset of the next element or name, or of the closing bracket. */
  private afterPart(part: number): number {
    const { bytes } = this;
    const at = afterSpace(bytes, this.end(part));
    return bytes[at] === COMMA ? afterSpace(bytes, at + 1) : at;
  }

  private isText(node: number): boolean {
    return this.scan.textLines.size > 0 && this.scan.textLines.has(node);
  }

  isDeep(node: number): boolean {
    return this.scan.deep.size > 0 && this.scan.deep.has(node);
  }

  /** The cached end of an object or array; 0 if it isn't cached. */
  private knownEnd(node: number): number {
    const slot = (2 * node) & (this.endCache.length - 1);
    if (this.endCache[slot] === node) return this.endCache[slot + 1] as number;
    return this.scan.cache.get(node)?.end ?? 0;
  }

  private remember(node: number, end: number): number {
    const slot = (2 * node) & (this.endCache.length - 1);
    this.endCache[slot] = node;
    this.endCache[slot + 1] = end;
    return end;
  }

  private scanToEnd(node: number): number {
    const { bytes, opened } = this;
    opened.push(node);
    let at = node + 1;
    while (opened.length > 0) {
      const byte = bytes[at] as number;
      if (byte === QUOTE) at = afterString(bytes, at);
      else if (byte === OPEN_ARRAY || byte === OPEN_OBJECT) {
        const end = this.knownEnd(at);
        if (end === 0) opened.push(at);
        at = end || at + 1;
      } else {
        at++;
        if (byte !== CLOSE_ARRAY && byte !== CLOSE_OBJECT) continue;
        this.remember(opened.pop() as number, at);
      }
    }
    return at;
  }

  /** The end of the name before a value; -1 if the value isn't an object member. */
  private nameEnd(part: number): number {
    const { bytes } = this;
    let at = part - 1;
    while (at >= 0 && isSpace(bytes[at] as number)) at--;
    if (at < 0 || bytes[at] !== COLON || this.textEnds?.has(at + 1)) return -1;
    while (bytes[at] !== QUOTE) at--;
    return at + 1;
  }

  /** Scans back to a name's opening quote: the first one that doesn't follow a backslash. */
  private nameStart(end: number): number {
    const { bytes } = this;
    let at = end - 2;
    while (bytes[at] !== QUOTE || bytes[at - 1] === BACKSLASH) at--;
    return at;
  }
}

/** The offset of a member's value, given the offset of its name. */
function afterName(bytes: Uint8Array, start: number): number {
  return afterSpace(bytes, afterSpace(bytes, afterString(bytes, start)) + 1);
}

interface Name {
  /** The raw name, with one character per byte. */
  readonly written: string;
  readonly text: string;
}

/** Whether the bytes from `start` to `end` are those of the name. */
function isAt(bytes: Uint8Array, name: string, start: number, end: number): boolean {
  if (name.length !== end - start) return false;
  for (let i = 0; i < name.length; i++) if (name.charCodeAt(i) !== bytes[start + i]) return false;
  return true;
}

/** Decodes a name's escapes. A name with an invalid escape is left as written. */
function unescaped(bytes: Uint8Array): string {
  return decodeString(`"${losslessText(bytes)}"`);
}
