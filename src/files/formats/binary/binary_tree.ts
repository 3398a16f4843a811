import { areEqual } from "../../../base/bytes.ts";
import { hex } from "../../../base/hex.ts";
import { excerpt, MAX_EXCERPT_BYTES } from "../../../base/text/excerpt.ts";
import { losslessText } from "../../../base/text/lossless_text.ts";
import { plural } from "../../../base/text/plural.ts";
import type { Work } from "../../../base/work.ts";
import { KEY_TYPES, MEMBER_ORDER, VALUE_SPELLING } from "../../../trees/selection.ts";
import type {
  NodeInfo,
  NodeSpan,
  ParseError,
  Region,
  Shape,
  Tree,
  ValueSink,
} from "../../../trees/tree.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { Cursor } from "./cursor.ts";
import { DecodeError, DecodeLimitError } from "./decode_error.ts";
import { BinaryNodeTable, TOP } from "./node_table.ts";
import type { PackedFile, Value } from "./node_type.ts";

/** Type tags, so that a literal, a string and a byte string never compare equal. */
const [LITERAL_TAG, TEXT_TAG, BYTES_TAG] = [-3, -4, -5];
/** The approximate number of characters shown for a record or list. */
const MAX_PREVIEW_LENGTH = 120;

export interface BinaryParseError extends ParseError {
  readonly isLimit: boolean;
}

export interface ParsedBinary {
  readonly table: BinaryNodeTable;
  readonly parseError: BinaryParseError | null;
}

export function* parseBinary(
  format: BinaryFormat,
  bytes: Uint8Array,
  prepared: unknown,
  maxNodes: number,
): Work<ParsedBinary> {
  const table = new BinaryNodeTable(bytes, maxNodes);
  let parseError: BinaryParseError | null = null;
  try {
    yield* format.read(new Cursor(bytes), table, prepared) ?? [];
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    parseError = toParseError(error, error.offset);
  }
  table.finish(parseError?.offset ?? bytes.length);
  return { table, parseError };
}

export function toParseError(error: DecodeError, offset: number): BinaryParseError {
  return { offset, message: error.message, isLimit: error instanceof DecodeLimitError };
}

/**
 * If every file has exactly one top-level value, that value is the root. Otherwise the root is the
 * list of top-level values.
 */
export function treesOf(files: readonly ParsedBinary[]): BinaryTree[] {
  const isSingle = files.every(({ table }) => table.parts(TOP, 2).length === 1);
  return files.map((file) => new BinaryTree(file, isSingle ? TOP + 1 : TOP));
}

export class BinaryTree implements Tree {
  readonly bytes: Uint8Array;
  readonly root: number;
  readonly parseError: BinaryParseError | null;
  /** Gaps needn't be compared, because a node's parts and style determine them. */
  readonly hasFreeGaps = true;
  private readonly table: BinaryNodeTable;

  constructor({ table, parseError }: ParsedBinary, root: number) {
    this.bytes = table.bytes;
    this.table = table;
    this.parseError = parseError;
    this.root = root;
  }

  shape(node: number): Shape {
    return this.table.type(node).shape ?? "value";
  }

  start(node: number): number {
    return this.table.start(node);
  }

  end(node: number): number {
    return this.table.end(node);
  }

  parts(node: number): number[] {
    return this.table.parts(node);
  }

  about(node: number): NodeInfo {
    return this.table.type(node);
  }

  lead(part: number): number {
    return this.start(this.keyOf(part));
  }

  name(part: number): string {
    const key = this.table.nameOf(part);
    if (typeof key === "string") return key;
    const value = this.table.valueOf(key);
    return value instanceof Uint8Array && this.table.type(key).isText
      ? losslessText(value)
      : this.wholeText(key);
  }

  hasMadeUpName(part: number): boolean {
    return this.table.hasMadeUpName(part);
  }

  hasTextKey(part: number): boolean {
    const key = this.table.nameOf(part);
    return typeof key === "string" || this.table.type(key).isText === true;
  }

  /** Formats a key without truncating or rounding, because members are paired by this text. */
  private wholeText(node: number): string {
    const { variant, isText, shape } = this.table.type(node);
    const before = variant === undefined ? "" : `${variant} `;
    const value = this.table.valueOf(node) as Exclude<Value, PackedFile> | null;
    if (value instanceof Uint8Array) {
      return before + (isText ? JSON.stringify(losslessText(value)) : hexText(value, 0, Infinity));
    }
    if (value !== null) return before + exactText(value);
    const parts = this.parts(node).map((part) => {
      if (shape === "list") return this.wholeText(part);
      const key = this.table.nameOf(part);
      return `${typeof key === "string" ? key : this.wholeText(key)}: ${this.wholeText(part)}`;
    });
    return before + (shape === "list" ? `[${parts.join(", ")}]` : `{${parts.join(", ")}}`);
  }

  /** The embedded file at this node, or null. */
  packed(node: number): PackedFile | null {
    const value = this.table.valueOf(node);
    return isPacked(value) ? value : null;
  }

  isPacked(node: number): boolean {
    return this.packed(node) !== null;
  }

  value(node: number, into: ValueSink): void {
    const value = this.table.valueOf(node) as Value;
    const { isText, isVerbatim, float, variant = "" } = this.table.type(node);
    // Include the variant, so that only elements of the same variant are paired.
    for (let i = 0; i < variant.length; i++) into.add(variant.charCodeAt(i));
    if (isVerbatim || isPacked(value)) {
      into.addBytes(this.bytes, this.start(node), this.end(node));
    } else if (value instanceof Uint8Array) {
      into.add(isText ? TEXT_TAG : BYTES_TAG);
      into.addBytes(value, 0, value.length);
    } else if (typeof value === "number" && into.wantsNumbers) {
      into.number(value, float ?? "integer");
    } else if (typeof value === "bigint" && into.wantsNumbers && Number.isFinite(Number(value))) {
      into.number(Number(value), "integer", String(value));
    } else {
      if (typeof value === "string") into.add(LITERAL_TAG);
      const text = exactText(value);
      for (let i = 0; i < text.length; i++) into.add(text.charCodeAt(i));
    }
  }

  show(node: number, from = 0): string {
    const { variant } = this.table.type(node);
    const text = this.shape(node) === "value" ? this.showValue(node, from) : this.showParts(node);
    return variant === undefined ? text : `${variant} ${text}`;
  }

  isReadAlike(node: number, other: this, otherNode: number): boolean {
    const [type, otherType] = [this.table.type(node), other.table.type(otherNode)];
    if (type.isScattered || otherType.isScattered) return false;
    if (
      type.shape !== otherType.shape ||
      type.style !== otherType.style ||
      type.variant !== otherType.variant
    )
      return false;
    const [value, otherValue] = [this.table.valueOf(node), other.table.valueOf(otherNode)];
    if (value instanceof Uint8Array && otherValue instanceof Uint8Array) {
      return type.isText === otherType.isText && areEqual(value, otherValue);
    }
    if (isPacked(value) && isPacked(otherValue)) {
      if (value.shared && otherValue.shared) return value.shared.equals(otherValue.shared);
      return value.check === otherValue.check;
    }
    return Object.is(value, otherValue);
  }

  spelling(region: Region, expected: NodeSpan, actual: NodeSpan): readonly string[] {
    // Report no spelling difference after a parse error: the style may depend on unread bytes.
    const isPartlyRead = this.isPacked(expected.node) || this.about(expected.node).isScattered;
    if (isPartlyRead && (this.parseError ?? actual.tree.parseError) !== null) return [];
    if (region !== "lead") return [this.table.type(expected.node).form ?? VALUE_SPELLING];
    const [expectedKey, actualKey] = [expected, actual].map(({ tree, node }) =>
      (tree as BinaryTree).wholeText(keyOf(tree, node)),
    );
    return [expectedKey === actualKey ? VALUE_SPELLING : KEY_TYPES];
  }

  styles(region: Region, expected: NodeSpan, actual: NodeSpan, form?: string): [string, string] {
    const both = (describe: (side: NodeSpan) => string): [string, string] => [
      describe(expected),
      describe(actual),
    ];
    if (form === MEMBER_ORDER) {
      return both(({ tree, node }) => tree.about?.(node).interleaving ?? "a list in one piece");
    }
    const styles = withoutCommonPhrases(
      both(
        ({ tree, node }) => tree.about?.(region === "lead" ? keyOf(tree, node) : node).style ?? "",
      ),
    );
    if (region === "value" && this.isPacked(expected.node)) {
      const [expectedStyle = "", actualStyle = ""] = both(({ tree, node }) => tree.show(node)).map(
        (size, i) => (styles[i] as string).replace(/(?=, |$)/, ` in ${size}`),
      );
      return [expectedStyle, expectedStyle === actualStyle ? "as many other bytes" : actualStyle];
    }
    const ways = [...(region === "lead" ? [both(formatKey)] : []), styles];
    return (
      ways.find(([a, b]) => a !== b && a !== "" && b !== "") ??
      both(({ tree, start, end }) => hexText(tree.bytes.subarray(start, end)))
    );
  }

  /** The node of a member's key; the member itself if it has no key node. */
  keyOf(part: number): number {
    const key = this.table.nameOf(part);
    return typeof key === "string" ? part : key;
  }

  private showValue(node: number, from: number): string {
    const value = this.table.valueOf(node) as Value;
    if (isPacked(value)) return plural(this.end(node) - this.start(node), "byte");
    if (!(value instanceof Uint8Array)) return numberText(value);
    const skipped = Math.max(
      0,
      from - Math.max(0, this.end(node) - this.start(node) - value.length),
    );
    if (!this.table.type(node).isText) return hexText(value, skipped);
    const text = excerpt(value, skipped);
    const quoted = JSON.stringify(text);
    return text.endsWith("…") && value.length > MAX_EXCERPT_BYTES ? quoted.slice(0, -1) : quoted;
  }

  private showParts(node: number, maxLength = MAX_PREVIEW_LENGTH): string {
    const isRecord = this.shape(node) === "record";
    let text = "";
    for (const part of this.table.parts(node, MAX_PREVIEW_LENGTH)) {
      if (text !== "") text += ", ";
      if (text.length > maxLength) break;
      if (isRecord) text += `${this.name(part)}: `;
      const isValue = this.shape(part) === "value";
      text += isValue ? this.show(part) : this.showParts(part, maxLength - text.length - 1);
    }
    const whole = isRecord ? `{${text}}` : `[${text}]`;
    return text.length > maxLength ? `${whole.slice(0, Math.max(1, maxLength))}…` : whole;
  }
}

/** Removes the phrases that both styles share, except the first, which the others qualify. */
function withoutCommonPhrases([a, b]: [string, string]): [string, string] {
  const without = (style: string, common: Set<string>) =>
    style
      .split(", ")
      .filter((phrase, i) => i === 0 || !common.has(phrase))
      .join(", ");
  return [without(a, new Set(b.split(", "))), without(b, new Set(a.split(", ")))];
}

function keyOf(tree: Tree, part: number): number {
  return (tree as BinaryTree).keyOf(part);
}

function formatKey({ tree, node }: NodeSpan): string {
  return tree.show(keyOf(tree, node));
}

function isPacked(value: Value | null): value is PackedFile {
  return typeof value === "object" && value !== null && "unpack" in value;
}

/** Prints all digits, so that a float equals the integer of the same value. */
function exactText(value: number | bigint | string): string {
  const isLarge = Number.isInteger(value) && !Number.isSafeInteger(value);
  return isLarge ? `${BigInt(value)}` : numberText(value);
}

function numberText(value: number | bigint | string): string {
  const text = Object.is(value, -0) ? "-0" : String(value);
  // Print the exact digits. JavaScript pads a large float with zeros, which looks like a different
  // integer.
  const isPadded = Number.isInteger(value) && !Number.isSafeInteger(value) && !text.includes("e");
  return isPadded ? String(BigInt(value)) : text;
}

/** An empty byte string, as paths and JSON reports show it. */
export const NO_BYTES = "no bytes";

/** Formats the bytes starting at `from` as `0x12ab`; `…` marks truncation. */
export function hexText(bytes: Uint8Array, from = 0, max = MAX_EXCERPT_BYTES / 2): string {
  if (bytes.length <= from) return from === 0 ? NO_BYTES : "no more bytes";
  const digits = hex(bytes.subarray(from, from + max));
  return `${from > 0 ? "…" : "0x"}${digits}${from + max < bytes.length ? "…" : ""}`;
}
