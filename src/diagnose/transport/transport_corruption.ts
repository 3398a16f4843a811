import { areEqual, concatenated } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { encodingOf, InputText } from "../../base/text/input_text.ts";
import { replaceInvalidSequences } from "../../base/utf8_bytes.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import {
  CURL_FORM_DATA,
  CURL_OR_SHELL,
  GZIP_BUG,
  POWERSHELL,
  REENCODED,
  SHELL_VARIABLE,
  STRAY_TEXT,
  TEXT_FIELD,
  TEXT_MODE,
  type TransportCorruption,
} from "./corruption_bugs.ts";
import { decodePrintedDump } from "./printed_dump.ts";
import { strayTextMatcher, withoutLeadingText } from "./stray_text.ts";
import { asTextField, possibleWrappings } from "./wrappings.ts";

/** Infers from the received bytes alone which kinds of damage in transit are possible. */

const [NUL, LINE_FEED, CARRIAGE_RETURN, END_OF_TEXT] = [0x00, 0x0a, 0x0d, 0x1a];
/**
 * The character that replaces invalid text. The `utf8-replaced` bug (transports.ts) covers dumps
 * that contain it.
 */
const REPLACEMENT = "\ufffd";
const BYTE_ORDER_MARK = "\ufeff";

/**
 * Lists the kinds of damage that could have produced these bytes. The registry's magics locate a
 * dump after leading text.
 */
export async function possibleCorruptions(
  received: Uint8Array,
  registry?: Registry,
): Promise<TransportCorruption[]> {
  const magics = registry?.flatMap(({ magic }) => magic ?? []) ?? [];
  const isByShell = (dump: Uint8Array) => isKeptInVariable(dump, received);
  const isByCurl = (dump: Uint8Array) =>
    [false, true].some((isOlder) => isStripped(dump, received, isOlder));
  const corruptions: TransportCorruption[] = [
    { bug: CURL_FORM_DATA, matches: (dump) => !isByShell(dump) && isByCurl(dump), restored: null },
    { bug: CURL_OR_SHELL, matches: (dump) => isByShell(dump) && isByCurl(dump), restored: null },
    { bug: SHELL_VARIABLE, matches: (dump) => isByShell(dump) && !isByCurl(dump), restored: null },
    { bug: TEXT_MODE, matches: (dump) => isCopiedAsText(dump, received), restored: null },
    {
      bug: STRAY_TEXT,
      matches: strayTextMatcher(received),
      restored: withoutLeadingText(received, magics),
    },
    ...possibleWrappings(received),
  ];
  if (hasOnlyCrLf(received)) {
    corruptions.push({
      bug: TEXT_FIELD,
      matches: (dump) => isTextField(dump, received),
      restored: null,
    });
  }
  const addRestored = (by: Bug, bytes: Uint8Array | null): void => {
    if (bytes !== null && bytes.length > 0) {
      corruptions.push({ bug: by, matches: (dump) => areEqual(dump, bytes), restored: bytes });
    }
  };
  addRestored(GZIP_BUG, await gunzip(received));
  const isWide = encodingOf(received) !== "utf-8";
  if (!isWide && !hasCharactersBeyondAscii(received) && received.includes(NUL)) return corruptions;
  const { text, isUnicode } = new InputText(received);
  if (!isUnicode) return corruptions;
  for (const { bug, bytes } of decodePrintedDump(text)) addRestored(bug, bytes);
  const printed = isWide ? toAsciiBytes(text) : null;
  corruptions.push({
    bug: POWERSHELL,
    matches: (dump) => isPowerShellOutput(text, isWide, dump),
    restored: printed,
  });
  if (!isWide)
    corruptions.push({
      bug: REENCODED,
      matches: (dump) => isReencoded(text, dump),
      restored: null,
    });
  return corruptions;
}

/**
 * Whether `received` is the dump as $(...) keeps it: without any 00, and without final newlines,
 * of which echo adds one back. Requires a lost 00, since text often just lacks its final newline.
 */
function isKeptInVariable(dump: Uint8Array, received: Uint8Array): boolean {
  const end = dump.findLastIndex((byte) => byte !== NUL && byte !== LINE_FEED) + 1;
  let length = 0;
  for (let i = 0; i < end; i++) if (dump[i] !== NUL && dump[i] !== received[length++]) return false;
  if (received[length] === LINE_FEED) length++;
  return end > 0 && length === received.length && dump.includes(NUL);
}

/** Before version 8, curl reads a file line by line, in chunks of at most this size. */
const FORM_CHUNK_BYTES = 255;

/**
 * Whether `received` is the dump without the bytes that curl -d removes: each 00, 0A and 0D. Before
 * version 8 (`isOlder`), curl also removed the rest of the chunk after such a byte.
 */
function isStripped(dump: Uint8Array, received: Uint8Array, isOlder: boolean): boolean {
  let [length, end, isSkipping] = [0, 0, false];
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    if (i === end) {
      const line = dump.indexOf(LINE_FEED, i) + 1;
      end = Math.min(i + FORM_CHUNK_BYTES, line === 0 ? dump.length : line);
      isSkipping = false;
    }
    if (byte === NUL || byte === LINE_FEED || byte === CARRIAGE_RETURN) isSkipping = isOlder;
    else if (!isSkipping && byte !== received[length++]) return false;
  }
  return length === received.length && length < dump.length;
}

/** Whether `received` is the dump with converted line ends, in either direction. */
function isCopiedAsText(dump: Uint8Array, received: Uint8Array): boolean {
  return isWithoutReturns(dump, received) || isWithReturns(dump, received);
}

/** Whether each 0D before a 0A was removed. A text-mode copy may also stop at the first 1A. */
function isWithoutReturns(dump: Uint8Array, received: Uint8Array): boolean {
  let length = 0;
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    if (byte === CARRIAGE_RETURN && dump[i + 1] === LINE_FEED) continue;
    if (length === received.length) return byte === END_OF_TEXT && length < i;
    if (byte !== received[length++]) return false;
  }
  return length === received.length && length < dump.length;
}

/**
 * Whether a 0D was inserted before each lone 0A. Requires an existing 0D 0A pair; otherwise
 * `newline-translated` (transports.ts) applies.
 */
function isWithReturns(dump: Uint8Array, received: Uint8Array): boolean {
  let [length, pairs] = [0, 0];
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    const isPair = byte === LINE_FEED && dump[i - 1] === CARRIAGE_RETURN;
    if (isPair) pairs++;
    if (byte === LINE_FEED && !isPair && received[length++] !== CARRIAGE_RETURN) return false;
    if (byte !== received[length++]) return false;
  }
  return pairs > 0 && length === received.length && length > dump.length;
}

/** Whether the bytes contain a line ending, and all of them are 0D 0A. */
function hasOnlyCrLf(bytes: Uint8Array): boolean {
  return (
    bytes.includes(LINE_FEED) &&
    bytes.every((byte, i) => (byte === LINE_FEED) === (bytes[i - 1] === CARRIAGE_RETURN)) &&
    bytes.at(-1) !== CARRIAGE_RETURN
  );
}

/**
 * Whether `received` is the dump as a form's text field. Other bugs cover a dump in which only 0A
 * or only invalid UTF-8 changed.
 */
function isTextField(dump: Uint8Array, received: Uint8Array): boolean {
  if (received.length <= dump.length || !areEqual(asTextField(dump), received)) return false;
  const hasLoneReturn = dump.some(
    (byte, i) => byte === CARRIAGE_RETURN && dump[i + 1] !== LINE_FEED,
  );
  return hasLoneReturn || (!hasOnlyCrLf(dump) && !areEqual(replaceInvalidSequences(dump), dump));
}

/** Whether the text is the dump decoded with a single-byte code page. */
function isReencoded(text: string, dump: Uint8Array): boolean {
  if (text.includes(REPLACEMENT)) return false;
  const characters = new CodePage();
  const isSame = dump.every((byte, i) => characters.has(byte, text.charCodeAt(i)));
  return isSame && text.length === dump.length && characters.isUsed;
}

/** Whether the text is the dump as PowerShell prints it, with CR LF after every line. */
function isPowerShellOutput(text: string, isWide: boolean, dump: Uint8Array): boolean {
  const characters = new CodePage();
  let at = 0;
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    const isEnd = byte === LINE_FEED || byte === CARRIAGE_RETURN;
    if (isEnd && text.startsWith("\r\n", at)) {
      at += 2;
      if (byte === CARRIAGE_RETURN && dump[i + 1] === LINE_FEED) i++;
    } else if (!characters.has(byte, text.charCodeAt(at++))) return false;
  }
  const isEnded = text.slice(at) === "\r\n" || (isWide && at === text.length);
  return isEnded && (isWide || characters.isUsed);
}

/**
 * The file that PowerShell's > writes for a dump, to compare it with a submitted hash; null if it
 * depends on the code page.
 */
export function printedByPowerShell(dump: Uint8Array): Uint8Array | null {
  if (hasCharactersBeyondAscii(dump)) return null;
  const text = new TextDecoder().decode(dump).replace(/\r\n|\n|\r/g, "\r\n");
  const printed = `${BYTE_ORDER_MARK}${text}${text.endsWith("\r\n") ? "" : "\r\n"}`;
  const bytes = new Uint8Array(2 * printed.length);
  for (let i = 0; i < printed.length; i++) {
    const code = printed.charCodeAt(i);
    bytes[2 * i] = code & 0xff;
    bytes[2 * i + 1] = code >> 8;
  }
  return bytes;
}

/** Infers a code page: ASCII maps to itself, and every other byte to one fixed character. */
class CodePage {
  private readonly characters = new Map<number, number>();

  has(byte: number, character: number): boolean {
    if (byte < 0x80) return character === byte;
    const known = this.characters.get(byte);
    if (known !== undefined) return known === character;
    this.characters.set(byte, character);
    return character >= 0x80;
  }

  /** Whether a byte beyond ASCII has occurred. */
  get isUsed(): boolean {
    return this.characters.size > 0;
  }
}

/** Converts text to ASCII, with `?` for other characters. That is enough to recognise a dump. */
function toAsciiBytes(text: string): Uint8Array {
  const characters = text.replaceAll("\r\n", "\n").replace(/[^\0-\x7f]/g, "?");
  return Uint8Array.from(characters, (character) => character.charCodeAt(0));
}

function hasCharactersBeyondAscii(bytes: Uint8Array): boolean {
  return bytes.some((byte) => byte >= 0x80);
}

/** Decompresses a gzip file; null if it is invalid or too large to diagnose. */
async function gunzip(bytes: Uint8Array): Promise<Uint8Array | null> {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return null;
  // Limit the input too, because empty blocks cost time without producing output. No compressor
  // doubles a dump.
  if (bytes.length > 2 * LIMITS.diagnosed_dump_bytes) return null;
  const { Decompressor } = await import("../../base/decompressor.ts");
  const decompressor = new Decompressor("gzip");
  const chunks: Uint8Array[] = [];
  let size = 0;
  for (const chunk of decompressor.push(bytes)) {
    size += chunk.length;
    if (size > LIMITS.diagnosed_dump_bytes) return null;
    chunks.push(chunk.slice());
  }
  return decompressor.isComplete ? concatenated(chunks) : null;
}
