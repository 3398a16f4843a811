import { bytesOfBase64, toBase64 } from "../../base/base64.ts";
import { areEqual } from "../../base/bytes.ts";
import { bytesOfHex, hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { HEX_AS_BASE64, type TransportCorruption, URL_ENCODED } from "./corruption_bugs.ts";
import { decodePrintedDump, MIN_PRINTED_BYTES } from "./printed_dump.ts";

/**
 * Recognises a dump that an HTTP client has wrapped in another encoding. This only identifies the
 * cause: a match still requires the raw bytes.
 */

/** Lists the encodings that could have produced these bytes. */
export function possibleWrappings(received: Uint8Array): TransportCorruption[] {
  const forms = dumpsInForm(received).map((restored) => ({
    bug: URL_ENCODED,
    matches: (dump: Uint8Array) => areEqual(dump, restored),
    restored,
  }));
  return [...forms, ...hexReadAsBase64(received)];
}

const ESCAPE = /%([0-9a-f]{2})/gi;

/**
 * Decodes the first form field that has escapes or is named `dump`. `curl --data-urlencode @FILE`
 * sends an unnamed one.
 */
function dumpsInForm(received: Uint8Array): Uint8Array[] {
  const text = new TextDecoder().decode(received).trimEnd();
  if (!/^[!-~]+$/.test(text)) return [];
  const field = text
    .split("&", LIMITS.submission_parts)
    .find((pair) => pair.startsWith("dump=") || pair.search(ESCAPE) >= 0);
  if (field === undefined) return [];
  const value = field.slice(field.indexOf("=") + 1);
  const characters = withoutEscapes(value.replaceAll("+", " "));
  if (characters.length < MIN_PRINTED_BYTES) return [];
  const bytes = new Uint8Array(characters.length).map((_, at) => characters.charCodeAt(at));
  // Also decode the value as a printed dump, keeping each +, because curl -d doesn't escape those
  // in base64.
  return [
    bytes,
    ...Array.from(decodePrintedDump(withoutEscapes(value)), (decoded) => decoded.bytes),
  ];
}

function withoutEscapes(text: string): string {
  return text.replace(ESCAPE, (_, digits) => String.fromCharCode(Number.parseInt(digits, 16)));
}

/** Detects hex text that was decoded as base64, which turns every four digits into three bytes. */
function hexReadAsBase64(received: Uint8Array): TransportCorruption[] {
  const digitsOf = (size: number) => toBase64(received.subarray(0, size - (size % 3)));
  const isHex = (digits: string) => /^[0-9a-f]+$/i.test(digits);
  // Test a short prefix first. It rules out nearly every dump without encoding all of it.
  if (received.length < MIN_PRINTED_BYTES || !isHex(digitsOf(MIN_PRINTED_BYTES))) return [];
  const digits = digitsOf(received.length);
  if (!isHex(digits)) return [];
  // If the dump's size is odd, its last byte is partly lost, so `restored` omits it.
  const restored = bytesOfHex(digits);
  const isDecodingOf = (text: string) => areEqual(bytesOfBase64(text) as Uint8Array, received);
  const matches = (dump: Uint8Array) =>
    areEqual(dump.subarray(0, restored.length), restored) &&
    [hex(dump), hex(dump).toUpperCase()].some(isDecodingOf);
  return [{ bug: HEX_AS_BASE64, matches, restored }];
}

/**
 * The bytes that FormData sends for a dump that isn't in a Blob: invalid UTF-8 is replaced, and
 * every line end becomes CR LF.
 */
export function asTextField(dump: Uint8Array): Uint8Array {
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(dump);
  return utf8Bytes(text.replace(/\r\n|\n|\r/g, "\r\n"));
}
