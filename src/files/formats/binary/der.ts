import { concatenated } from "../../../base/bytes.ts";
import { plural } from "../../../base/text/plural.ts";
import type { BinaryFormat } from "./binary_format.ts";
import { Cursor } from "./cursor.ts";
import { DecodeError, DecodeLimitError } from "./decode_error.ts";
import { TYPE_NAMES, valueOfType } from "./der_values.ts";
import type { BinaryNodeTable } from "./node_table.ts";

/**
 * ASN.1 in DER, and in the other forms that BER allows (X.690). Nodes can't span the chunks of a
 * constructed string, so if any file has such a string, DER inside strings is left unparsed in all
 * files.
 */
export const DER: BinaryFormat<boolean> = {
  prepare: (files) => files.some(hasChunkedString),
  read(input, out, hasChunks) {
    // Reject PEM, whose dashes would parse as a tag and a length.
    if (input.bytes[0] === 0x2d && input.bytes[1] === 0x2d)
      throw new DecodeError(0, "it looks like PEM");
    do readItem(input, out, !hasChunks);
    while (!input.isAtEnd);
    out.evidence += FITTING_LENGTH;
  },
};

const [INTEGER, BIT_STRING, OCTET_STRING, SEQUENCE, SET] = [2, 3, 4, 16, 17];
const [CONSTRUCTED, LONG_TAG, INDEFINITE] = [0x20, 0x1f, 0x80];
const CLASSES = ["UNIVERSAL ", "APPLICATION ", "", "PRIVATE "];
/** Scores for {@link BinaryNodeTable.evidence}, in bits. */
const [FITTING_LENGTH, KNOWN_TAG] = [7, 3];

interface Head {
  readonly start: number;
  /** The tag number of a known universal type; otherwise -1. */
  readonly type: number;
  /** Such as `INTEGER` or `[0]`. */
  readonly name: string;
  readonly isConstructed: boolean;
  /** The content's length in bytes; null if indefinite. */
  readonly size: number | null;
  /** How the length is written; empty for its shortest form. */
  readonly form: string;
}

function readHead(input: Cursor): Head {
  const start = input.at;
  const first = input.byte();
  if (first === 0) throw new DecodeError(start, "invalid tag 0x00");
  const number = (first & LONG_TAG) === LONG_TAG ? readLongTag(input, start) : first & LONG_TAG;
  const known = first >> 6 === 0 ? TYPE_NAMES[number] : undefined;
  const isConstructed = (first & CONSTRUCTED) !== 0;
  const [type, name] = known ? [number, known] : [-1, `[${CLASSES[first >> 6]}${number}]`];
  const length = input.byte();
  if (length < INDEFINITE) return { start, type, name, isConstructed, size: length, form: "" };
  if (length === INDEFINITE) {
    if (!isConstructed) throw new DecodeError(start, "a primitive value has an indefinite length");
    return { start, type, name, isConstructed, size: null, form: " of indefinite length" };
  }
  const digits = input.take(length - INDEFINITE);
  const size = digits.reduce((sum, byte) => 256 * sum + byte, 0);
  if (!Number.isSafeInteger(size)) throw new DecodeError(start, "the length is too large");
  const isShortest = size >= INDEFINITE && digits[0] !== 0;
  const form = isShortest ? "" : ` with its length in ${1 + digits.length} bytes`;
  return { start, type, name, isConstructed, size, form };
}

function readLongTag(input: Cursor, start: number): number {
  let number = 0;
  for (let byte = 0x80; byte & 0x80;) {
    byte = input.byte();
    number = 128 * number + (byte & 0x7f);
    if (number === 0 || number > 2 ** 32) throw new DecodeError(start, "invalid tag number");
  }
  if (number < LONG_TAG) throw new DecodeError(start, "a tag below 31 must be one byte");
  return number;
}

function isChunked({ type, isConstructed }: Head): boolean {
  return (
    isConstructed && (type === BIT_STRING || type === OCTET_STRING || type === 12 || type > SET)
  );
}

function hasChunkedString(bytes: Uint8Array): boolean {
  try {
    for (const input = new Cursor(bytes); !input.isAtEnd;) {
      if (consumeEndMarker(input)) continue;
      const head = readHead(input);
      if (isChunked(head)) return true;
      if (!head.isConstructed) input.skip(head.size as number);
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return false;
}

/** Consumes the two zero bytes that end an indefinite-length value, if they come next. */
function consumeEndMarker(input: Cursor): boolean {
  const isEnd = input.bytes[input.at] === 0 && input.bytes[input.at + 1] === 0;
  if (isEnd) input.skip(2);
  return isEnd;
}

/**
 * Reads one value. With `isInString`, the DER is only a guess at the string's bytes, so a different
 * encoding or order counts as a different value.
 */
function readItem(
  input: Cursor,
  out: BinaryNodeTable,
  parseNested: boolean,
  isInString = false,
): void {
  const head = readHead(input);
  const { start, type, name, size, form } = head;
  if (type >= 0) out.evidence += KNOWN_TAG;
  if (head.isConstructed && !isChunked(head)) {
    const style = `${withArticle(name)}${form || " of definite length"}`;
    const kind = isInString ? name + form : name;
    const variant = kind === "SEQUENCE" ? {} : { variant: kind };
    out.open(
      {
        shape: "list",
        style,
        ...variant,
        ...(type === SET && !isInString && { isUnordered: true }),
      },
      start,
    );
    readParts(input, size, () => readItem(input, out, parseNested, isInString));
    out.close(input.at);
    if (size !== 0) out.evidence += FITTING_LENGTH;
    return;
  }
  const content = head.isConstructed ? readChunks(input, head) : input.take(size as number);
  if (parseNested && !(isInString && form) && tryReadNested(input, out, head, content)) return;
  const { value, spelling = "", ...about } = valueOfType(type, name, content);
  const style = `${withArticle(name)}${spelling}${head.isConstructed ? " in pieces" : ""}${form}`;
  out.value({ ...about, style, ...(isInString && { isVerbatim: true }) }, start, input.at, value);
}

/**
 * Reads a constructed value's children. If it is truncated, reads up to the end of the file before
 * throwing, so that the intact children can be compared.
 */
function readParts(input: Cursor, size: number | null, readPart: () => void): void {
  if (size === null) {
    while (!consumeEndMarker(input)) readPart();
    return;
  }
  const { at, end, bytes } = input;
  if (at + size > end && end < bytes.length) input.skip(size);
  input.end = Math.min(end, at + size);
  while (!input.isAtEnd) readPart();
  const lacking = at + size - input.end;
  if (lacking > 0)
    throw new DecodeError(input.at, `the file ends ${plural(lacking, "byte")} too early`);
  input.end = end;
}

/** Constructed strings usually nest one level deep, and OpenSSL allows five. */
const MAX_CHUNK_DEPTH = 8;

/**
 * Joins the chunks of a constructed string. Each chunk of a BIT STRING begins with the number of
 * its unused bits.
 */
function readChunks(input: Cursor, whole: Head): Uint8Array {
  const isBits = whole.type === BIT_STRING;
  // Concatenate in batches: there may be millions of chunks, too many to keep a view of each.
  const blocks: Uint8Array[] = [];
  let [chunks, unused] = [[] as Uint8Array[], 0];
  const readChunk = (depth: number) => {
    const { start, type, isConstructed, size } = readHead(input);
    const isValid = (type === whole.type || (!isBits && type === OCTET_STRING)) && unused === 0;
    if (!isValid || (isBits && size === 0 && !isConstructed))
      throw new DecodeError(start, "expected a string chunk");
    if (depth > MAX_CHUNK_DEPTH)
      throw new DecodeLimitError(
        start,
        `string chunks are nested more than ${MAX_CHUNK_DEPTH} deep`,
      );
    if (isConstructed) return readParts(input, size, () => readChunk(depth + 1));
    if (isBits) unused = input.byte();
    chunks.push(input.take((size as number) - Number(isBits)));
    if (chunks.length < 1024) return;
    blocks.push(concatenated(chunks));
    chunks = [];
  };
  readParts(input, whole.size, () => readChunk(1));
  return concatenated([...(isBits ? [Uint8Array.of(unused)] : []), ...blocks, ...chunks]);
}

/**
 * The tags that DER inside a string usually begins with. A BIT STRING allows fewer, because an
 * elliptic curve point begins with 4.
 */
const TAGS_IN_BIT_STRING = [INTEGER, CONSTRUCTED | SEQUENCE];
const TAGS_IN_OCTET_STRING = [
  ...TAGS_IN_BIT_STRING,
  BIT_STRING,
  OCTET_STRING,
  5,
  6,
  12,
  19,
  22,
  CONSTRUCTED | SET,
];

/**
 * Parses a string that holds exactly one DER value, as in keys and extensions, into a one-element
 * list. On failure, returns false and the string stays bytes, so no byte is parsed twice.
 */
function tryReadNested(
  outer: Cursor,
  out: BinaryNodeTable,
  head: Head,
  content: Uint8Array,
): boolean {
  const skipped = head.type === BIT_STRING ? 1 : 0;
  const isLikely =
    head.type === OCTET_STRING
      ? TAGS_IN_OCTET_STRING.includes(content[0] ?? 0)
      : skipped === 1 && content[0] === 0 && TAGS_IN_BIT_STRING.includes(content[1] ?? 0);
  if (!isLikely || head.isConstructed) return false;
  const input = new Cursor(outer.bytes, outer.at - content.length + skipped, outer.at);
  const rollBack = out.mark();
  try {
    const style = `${withArticle(head.name)}${head.form}`;
    out.open({ shape: "list", variant: head.name, style }, head.start);
    readItem(input, out, true, true);
    out.close(input.at);
    if (input.isAtEnd) return true;
  } catch (error) {
    if (!(error instanceof DecodeError) || error instanceof DecodeLimitError) throw error;
  }
  rollBack();
  return false;
}

function withArticle(name: string): string {
  return `${/^[EIO]/.test(name) ? "an" : "a"} ${name}`;
}
