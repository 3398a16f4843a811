import { sequenceBytes, utf8Bytes } from "../utf8_bytes.ts";

const DECODER = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true });
/**
 * Matches the marker for an invalid UTF-8 byte. `\xff` would be ambiguous: programs print that too,
 * and quoting doubles its backslash.
 */
const BYTE = /‹0x([89a-f][\da-f])›/g;
const MARKER_OR_CHARACTER = new RegExp(String.raw`${BYTE.source}|[^\0-\x7f…]`, "gu");

const marked = (byte: number): string => `‹0x${byte.toString(16)}›`;

/**
 * Decodes UTF-8, writing an invalid byte as `‹0xff›`. Different bytes always give different
 * strings.
 */
export function losslessText(bytes: Uint8Array): string {
  // If the input itself contains a marker, escape its first character as byte markers.
  const read = (from: number, until: number) =>
    DECODER.decode(bytes.subarray(from, until)).replace(
      BYTE,
      (mark) => Array.from(utf8Bytes("‹"), marked).join("") + mark.slice(1),
    );
  let [text, from] = ["", 0];
  for (let at = 0; at < bytes.length;) {
    const size = sequenceBytes(bytes, at);
    if (size === 0) {
      text += read(from, at) + marked(bytes[at] as number);
      from = at + 1;
    }
    at += size || 1;
  }
  return text + read(from, bytes.length);
}

/**
 * Writes all non-ASCII characters in a result of {@link losslessText} as bytes. Keeps `…`, which
 * marks omitted text.
 */
export function escapeNonAscii(text: string): string {
  return text.replace(MARKER_OR_CHARACTER, (found, byte) =>
    byte === undefined ? Array.from(utf8Bytes(found), marked).join("") : found,
  );
}

/** The reverse of {@link losslessText}. */
export function losslessBytes(text: string): Uint8Array {
  const parts = text.split(BYTE);
  return Uint8Array.from(
    parts.flatMap((part, i) => (i % 2 === 0 ? [...utf8Bytes(part)] : Number.parseInt(part, 16))),
  );
}
