import { areEqual, viewOf } from "../bytes.ts";
import { ENCODING_BYTES, encodingOf, hasUtf8Bom, utf16Length } from "../text/input_text.ts";
import { isUtf8Text } from "../utf8_bytes.ts";

/** The `--ignore` name that lets two texts differ in encoding or byte order mark. */
export const TEXT_ENCODING = "text encoding";

/** A file's decoded content. Formats read this, so they needn't handle encodings. */
export interface Content {
  /**
   * Text is UTF-8 without a byte order mark. Only UTF-16 is converted; other text is unchanged,
   * even if it is invalid UTF-8.
   */
  readonly bytes: Uint8Array;
  /** null for a binary file. */
  readonly encoding: "UTF-8" | "UTF-16LE" | "UTF-16BE" | null;
  readonly hasMark: boolean;
  /** Whether {@link bytes} are valid UTF-8. The first call reads them all. */
  readonly isUtf8: () => boolean;
  /** The first bytes of the file, which show its encoding. */
  readonly head: Uint8Array;
  /** Maps an offset in {@link bytes} to the offset in the original file. */
  readonly fileOffset: (offset: number) => number;
}

/** The two compared files. Either both are text, or both are binary. */
export type Contents = readonly [expected: Content, actual: Content];

type Files = readonly [Uint8Array, Uint8Array];

/**
 * Decodes two files as text, or leaves both binary. `areTexts` is the user's choice, and overrides
 * detection.
 */
export function contentsOf(files: Files, areTexts?: boolean): Contents {
  const binary = (bytes: Uint8Array): Content => ({
    bytes,
    encoding: null,
    hasMark: false,
    isUtf8: () => false,
    head: headOf(bytes),
    fileOffset: (at) => at,
  });
  const read = areTexts === false ? null : decodeTexts(files, areTexts === true);
  return read ?? [binary(files[0]), binary(files[1])];
}

export function haveSameEncoding([a, b]: Contents): boolean {
  return a.encoding === b.encoding && a.hasMark === b.hasMark;
}

function decodeTexts(files: Files, forceText: boolean): Contents | null {
  const [a, b] = files.map(
    (bytes) => decodeUtf16(bytes) ?? (forceText || isText(bytes) ? utf8Content(bytes) : null),
  );
  if (!a || !b) return null;
  if (forceText || a.encoding === "UTF-8" || b.encoding === "UTF-8") return [a, b];
  // Require byte order marks, because dumps of small numbers also look like UTF-16.
  if (!a.hasMark || !b.hasMark) return null;
  // If the texts differ only in byte order, a binary comparison is more useful.
  return a.encoding !== b.encoding && areEqual(a.bytes, b.bytes) ? null : [a, b];
}

function headOf(bytes: Uint8Array): Uint8Array {
  return bytes.subarray(0, ENCODING_BYTES);
}

function utf8Content(bytes: Uint8Array): Content {
  const hasMark = hasUtf8Bom(bytes);
  const mark = hasMark ? 3 : 0;
  let isUtf8: boolean | undefined;
  return {
    bytes: bytes.subarray(mark),
    encoding: "UTF-8",
    hasMark,
    isUtf8: () => (isUtf8 ??= isUtf8Text(bytes)),
    head: headOf(bytes),
    fileOffset: (at) => mark + at,
  };
}

/**
 * Decodes UTF-16 text. Returns null if it is invalid, so that different files never decode alike.
 */
function decodeUtf16(bytes: Uint8Array): Content | null {
  const name = encodingOf(bytes);
  if (name === "utf-8") return null;
  let utf8: Uint8Array;
  try {
    utf8 = new TextEncoder().encode(
      new TextDecoder(name, { fatal: true, ignoreBOM: true }).decode(bytes),
    );
  } catch {
    return null;
  }
  if (!isText(utf8)) return null;
  const { bytes: text, hasMark } = utf8Content(utf8);
  // Offsets are mostly requested in order, so resume counting from the previous one.
  let [counted, units] = [0, 0];
  const fileOffset = (at: number) => {
    units += utf16Length(text.subarray(counted, at)) - utf16Length(text.subarray(at, counted));
    counted = at;
    return 2 * (units + Number(hasMark));
  };
  return {
    bytes: text,
    encoding: name === "utf-16le" ? "UTF-16LE" : "UTF-16BE",
    hasMark,
    isUtf8: () => true,
    head: headOf(bytes),
    fileOffset,
  };
}

const [LINE_FEED, END_OF_DOS_FILE, ESCAPE] = [0x0a, 0x1a, 0x1b];
/** Control bytes that text occasionally has, such as bell, backspace and record separators. */
const RARE_CONTROL_BYTES = new Set([0x07, 0x08, END_OF_DOS_FILE, ESCAPE, 0x1c, 0x1d, 0x1e, 0x1f]);
/**
 * Any other control byte in the first CLEAN_BYTES makes a file binary. After that, one per
 * CLEAN_BYTES is allowed, since a crash may leave some in a log.
 */
const CLEAN_BYTES = 8000;

/**
 * Whether the bytes are text in UTF-8 or a single-byte encoding. Logs with ANSI colours count as
 * text.
 */
export function isText(bytes: Uint8Array): boolean {
  let [seldom, foreign] = [0, 0];
  const view = viewOf(bytes);
  for (let at = nextControl(view, 0); at < bytes.length; at = nextControl(view, at + 1)) {
    const byte = bytes[at] as number;
    const isColour = byte === ESCAPE && bytes[at + 1] === 0x5b;
    if ((byte >= 9 && byte <= 13) || isColour) continue;
    if (RARE_CONTROL_BYTES.has(byte)) seldom++;
    else if (at < CLEAN_BYTES || ++foreign * CLEAN_BYTES > bytes.length) return false;
  }
  if (seldom === 0) return true;
  // Rare control bytes also occur as tags in short binary messages, so a short file with them must
  // end with a line feed to count as text.
  const last = bytes.at(bytes.at(-1) === END_OF_DOS_FILE ? -2 : -1);
  return (last === LINE_FEED || bytes.length > CLEAN_BYTES) && 2 * (seldom + 1) < bytes.length;
}

function nextControl(view: DataView, from: number): number {
  const end = view.byteLength;
  let at = skipPrintableWords(view, from, end);
  while (at < end && view.getUint8(at) >= 0x20) at++;
  return at;
}

/**
 * Skips 4-byte words without control characters. Subtracting 0x20 sets a clear high bit only if a
 * byte is below 0x20.
 */
function skipPrintableWords(view: DataView, from: number, end: number): number {
  let at = from;
  for (; at + 4 <= end; at += 4) {
    const word = view.getInt32(at, true);
    if (((word - 0x20202020) & ~word & 0x80808080) !== 0) break;
  }
  return at;
}
