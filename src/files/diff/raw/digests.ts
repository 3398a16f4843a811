import { lineAt } from "../../../dumps/compare/raw_fields.ts";
import type { TwoFiles } from "../files_findings.ts";
import type { DigestPair } from "./observation.ts";

/** The digest sizes of MD5, SHA-1 and SHA-2, in bytes. */
export const DIGEST_BYTES = [16, 20, 28, 32, 48, 64];
/** A digest alone, or as sha256sum, openssl and container tools print it. */
const DIGEST_LINE = /^(?:[\w-]* ?\(.*\) ?= |(?:sha|md)\d+:|0x)?((?:[\da-f]{2})+)(?: [ *].+)?$/i;
/** In random bytes of these sizes, nearly always more than this percentage is distinct. */
const MIN_DISTINCT_PERCENT = 70;

/** Checks whether the lines that begin at `offsets` both hold a hex digest. */
export function findDigestLines(files: TwoFiles, offsets: readonly number[]): DigestPair | null {
  const digestIn = (side: 0 | 1) => {
    const line = new TextDecoder().decode(lineAt(files[side], offsets[side] ?? 0));
    const pairs = DIGEST_LINE.exec(line.trim())?.[1]?.match(/../g) ?? [];
    // A long decimal number is valid hex too.
    const isHex = pairs.some((pair) => /\D/.test(pair));
    return Uint8Array.from(isHex ? pairs : [], (pair) => Number.parseInt(pair, 16));
  };
  return findDigests([digestIn(0), digestIn(1)]);
}

/** Detects two digests: both have a digest's size and look random, and so does their XOR. */
export function findDigests([expected, actual]: TwoFiles): DigestPair | null {
  const { length } = expected;
  if (actual.length !== length || !DIGEST_BYTES.includes(length)) return null;
  const flipped = expected.map((byte, i) => byte ^ (actual[i] as number));
  const looksRandom = (bytes: Uint8Array) =>
    100 * new Set(bytes).size > MIN_DISTINCT_PERCENT * length && bytes.some((byte) => byte >= 0x80);
  return [expected, actual, flipped].every(looksRandom)
    ? { kind: "digests", bits: 8 * length }
    : null;
}
