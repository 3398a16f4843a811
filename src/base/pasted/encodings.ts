/** The ways of writing bytes as text that `--as` takes. Their readers load on demand. */
export const ENCODINGS = ["hex", "base64", "numbers"] as const;

export type Encoding = (typeof ENCODINGS)[number];

/** Splits a value of `--as`: an encoding, a format, or both, as in `hex,cbor`. The format isn't checked. */
export function splitAs(as: string | undefined): {
  readonly encoding: Encoding | undefined;
  readonly format: string | undefined;
} {
  const encoding = ENCODINGS.find((name) => as === name || as?.startsWith(`${name},`));
  if (encoding === undefined) return { encoding, format: as };
  return { encoding, format: as === encoding ? undefined : as?.slice(encoding.length + 1) };
}
