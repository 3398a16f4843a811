const DECODER = new TextDecoder("latin1");
/** A reused array for each short length. There, the decoder and joining single characters both take longer. */
const CODES = Array.from({ length: 32 }, (_, length) => Array.from({ length }, () => 0));

/** A character for each byte, so that indexes count bytes. Only those of ASCII have a meaning. */
export function charactersOf(bytes: Uint8Array, start: number, end: number): string {
  const codes = CODES[end - start];
  if (codes === undefined) return DECODER.decode(bytes.subarray(start, end));
  for (let i = 0; i < codes.length; i++) codes[i] = bytes[start + i] as number;
  return String.fromCharCode(...codes);
}
