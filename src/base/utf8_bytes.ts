/**
 * UTF-8 encoding and validation (RFC 3629, section 4), and the corruption caused by decoding a dump
 * as UTF-8.
 */

const ENCODER = new TextEncoder();

/** Returns the length of the valid UTF-8 sequence at `index`, or 0 if there is none. */
export function sequenceBytes(bytes: Uint8Array, index: number): number {
  const lead = bytes[index] as number;
  if (lead < 0x80) return 1;
  if (lead < 0xc2 || lead > 0xf4) return 0;
  const size = lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
  for (let i = 1; i < size; i++) {
    const byte = bytes[index + i] ?? 0;
    const [lowest, highest] = i === 1 ? secondByte(lead) : [0x80, 0xbf];
    if (byte < lowest || byte > highest) return 0;
  }
  return size;
}

/** Whether the bytes are UTF-8. The last character may be cut off, as in a truncated file. */
export function isUtf8Text(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length;) {
    const size = sequenceBytes(bytes, at);
    if (size === 0) return isCutCharacter(bytes.subarray(at));
    at += size;
  }
  return true;
}

function isCutCharacter(rest: Uint8Array): boolean {
  return rest.length < 4 && rest.every((byte, i) => (i === 0 ? byte >= 0xc2 : byte >> 6 === 2));
}

/** Returns the second byte's valid range, excluding overlong forms and invalid code points. */
function secondByte(lead: number): readonly [lowest: number, highest: number] {
  switch (lead) {
    case 0xe0:
      return [0xa0, 0xbf];
    case 0xed:
      return [0x80, 0x9f];
    case 0xf0:
      return [0x90, 0xbf];
    case 0xf4:
      return [0x80, 0x8f];
    default:
      return [0x80, 0xbf];
  }
}

/** Encodes a string as UTF-8. A lone surrogate becomes U+FFFD. */
export function utf8Bytes(text: string): Uint8Array {
  return ENCODER.encode(text);
}

export function utf8Length(text: string): number {
  return /\P{ASCII}/u.test(text) ? ENCODER.encode(text).length : text.length;
}

/** U+FFFD, the replacement character. */
const REPLACEMENT = [0xef, 0xbf, 0xbd] as const;

/** Replaces every byte outside valid sequences by U+FFFD, as Go does. */
export function replaceInvalidBytes(bytes: Uint8Array): Uint8Array {
  const result = new Uint8Array(REPLACEMENT.length * bytes.length);
  let length = 0;
  for (let i = 0; i < bytes.length;) {
    const size = sequenceBytes(bytes, i);
    if (size === 0) {
      for (const byte of REPLACEMENT) result[length++] = byte;
    }
    for (let k = 0; k < size; k++) result[length++] = bytes[i + k] as number;
    i += Math.max(1, size);
  }
  return result.slice(0, length);
}

/**
 * Replaces every incomplete sequence by a single U+FFFD, as Rust, Python and the WHATWG decoder do.
 */
export function replaceInvalidSequences(bytes: Uint8Array): Uint8Array {
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(bytes);
  return utf8Bytes(text);
}
