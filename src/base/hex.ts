/**
 * The largest input to encode with `+=`, which retains an object per byte until the string is read.
 */
export const HEX_CHUNK_BYTES = 1024;

const DECODER = new TextDecoder();

/** Looks up each byte in a table of ASCII strings, and joins the results. */
export function encodeWithTable(bytes: Uint8Array, table: readonly string[]): string {
  if (bytes.length <= HEX_CHUNK_BYTES) {
    let text = "";
    for (const byte of bytes) text += table[byte];
    return text;
  }
  // Size the buffer by byte 0, whose entry must be the table's longest.
  const codes = new Uint8Array(bytes.length * (table[0] as string).length);
  let size = 0;
  for (let at = 0; at < bytes.length; at++) {
    const part = table[bytes[at] as number] as string;
    for (let i = 0; i < part.length; i++) codes[size++] = part.charCodeAt(i);
  }
  return DECODER.decode(codes.subarray(0, size));
}

export const HEX_OF_BYTE = Array.from({ length: 256 }, (_, byte) =>
  byte.toString(16).padStart(2, "0"),
);

/** Encodes bytes as lower-case hex digits without separators. */
export function hex(bytes: Uint8Array): string {
  return encodeWithTable(bytes, HEX_OF_BYTE);
}

export function bytesOfHex(digits: string): Uint8Array<ArrayBuffer> {
  const pair = (i: number): string => digits.slice(2 * i, 2 * i + 2);
  return new Uint8Array(digits.length >> 1).map((_, i) => Number.parseInt(pair(i), 16));
}

/** Formats a byte offset as the runbooks do: `0x2d`. */
export function hexOffset(offset: number): string {
  return `0x${offset.toString(16).padStart(2, "0")}`;
}
