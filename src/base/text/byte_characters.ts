const DECODER = new TextDecoder("latin1");
/**
 * A reusable array for each short length. For short strings, both TextDecoder and concatenation are
 * slower.
 */
const CODES = Array.from({ length: 32 }, (_, length) => Array.from({ length }, () => 0));

/**
 * Decodes one character per byte, so that string indexes are byte offsets. Only ASCII characters
 * are meaningful.
 */
export function byteString(bytes: Uint8Array, start: number, end: number): string {
  const codes = CODES[end - start];
  if (codes === undefined) return DECODER.decode(bytes.subarray(start, end));
  for (let i = 0; i < codes.length; i++) codes[i] = bytes[start + i] as number;
  return String.fromCharCode(...codes);
}

/**
 * Decodes true Latin-1. TextDecoder's "latin1" is Windows-1252, which differs from 0x80 to 0x9F.
 */
export function latin1Text(bytes: Uint8Array): string {
  return DECODER.decode(bytes).replace(/[\u0100-\uffff]/g, (_, at) =>
    String.fromCharCode(bytes[at] as number),
  );
}
