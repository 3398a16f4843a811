/** The text encodings of bytes that `--as` accepts. Their decoders load on demand. */
export const ENCODINGS = ["hex", "base64", "numbers"] as const;

export type Encoding = (typeof ENCODINGS)[number];

/**
 * Splits an `--as` value into an encoding and a format, as in `hex,cbor`. Either may be absent. The
 * format isn't validated.
 */
export function splitAs(as: string | undefined): {
  readonly encoding: Encoding | undefined;
  readonly format: string | undefined;
} {
  const encoding = ENCODINGS.find((name) => as === name || as?.startsWith(`${name},`));
  if (encoding === undefined) return { encoding, format: as };
  return { encoding, format: as === encoding ? undefined : as?.slice(encoding.length + 1) };
}
