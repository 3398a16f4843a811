import { countLines, utf16Length } from "../../../base/text/input_text.ts";
import { escapeNonAscii, losslessText } from "../../../base/text/lossless_text.ts";
import { isUtf8Text } from "../../../base/utf8_bytes.ts";
import { afterString, isOpening, QUOTE } from "./json_scalars.ts";
import { firstToken, type JsonScan } from "./json_scan.ts";

export interface JsonParseError {
  readonly offset: number;
  /** The offset of the start of the error's line. */
  readonly start: number;
  /** Line and column count from 1. */
  readonly line: number;
  readonly column: number;
  /** The unexpected token; null if the text ends too early. */
  readonly found: string | null;
  /** The previous token; null if there is none nearby. */
  readonly before: string | null;
  /**
   * `isBegun`: the file begins with `{` or `[`. `isLines`: a complete JSON document comes before
   * the error.
   */
  readonly isBegun: boolean;
  readonly isLines: boolean;
}

/** A parse error in one of the two files, while the other is valid JSON. */
export interface BrokenJson extends JsonParseError {
  readonly file: "expected" | "actual";
}

/** How many bytes to search for a token on each side of the error. */
const CONTEXT_BYTES = 40;
const TOKEN = String.raw`("[^"\n]*"|[^\s,:"[\]{}]+|\S)`;
const [FIRST, LAST] = [new RegExp(`^${TOKEN}`, "u"), new RegExp(`${TOKEN}\\s*$`, "u")];

export function jsonParseError({ bytes, firstError }: JsonScan): JsonParseError {
  const first = firstToken(bytes);
  const { token: offset, text } = firstError ?? { token: first, text: first };
  const start = bytes.subarray(0, offset).lastIndexOf(0x0a) + 1;
  const isCut =
    offset >= bytes.length || (bytes[offset] === QUOTE && afterString(bytes, offset) < 0);
  return {
    offset,
    start,
    line: 1 + countLines(bytes, 0, offset),
    column: 1 + utf16Length(bytes.subarray(start, offset)),
    ...tokensAround(bytes.subarray(0, offset), bytes.subarray(offset), isCut),
    isBegun: isOpening(bytes[first]),
    isLines: text > first,
  };
}

/** Finds the tokens next to an error, given the text on each side of it. */
export function tokensAround(
  before: Uint8Array,
  after: Uint8Array,
  isCut: boolean,
): Pick<JsonParseError, "found" | "before"> {
  const isUtf8 = isUtf8Text(before) && isUtf8Text(after);
  const textOf = (part: Uint8Array) =>
    isUtf8
      ? new TextDecoder().decode(part).replace(/^\ufffd+|\ufffd$/g, "")
      : escapeNonAscii(losslessText(part));
  return {
    found: isCut ? null : (FIRST.exec(textOf(after.subarray(0, CONTEXT_BYTES)))?.[0] ?? "\ufffd"),
    before: LAST.exec(textOf(before.subarray(-CONTEXT_BYTES)))?.[1] ?? null,
  };
}
