import { moduloU32 } from "../../base/u64.ts";

/** A wrong way to compute `random % divisor`, where random is the u64 hi * 2^32 + lo. */
export type Remainder = (hi: number, lo: number, divisor: number) => number;

const HIGHEST_BIT = 0x8000_0000;
const WORD = 0x1_0000_0000;

/** Computes the remainder as a signed 64-bit integer, so it may be negative. */
export const signedRemainder: Remainder = (hi, lo, divisor) => {
  if (hi >= 0 && hi < HIGHEST_BIT) return moduloU32(hi, lo, divisor);
  const rest = moduloU32(lo === 0 ? -hi : ~hi, -lo, divisor);
  return rest === 0 ? 0 : -rest;
};

function magnitude(value: number): number {
  return value < 0 ? -value : value;
}

/** Wrong remainders typical of languages without unsigned or 64-bit integers. None is negative. */
export const REMAINDERS: readonly (readonly [
  id: string,
  /** Completes "computed from the random number …". */
  how: string,
  remainder: Remainder,
])[] = [
  [
    "of-signed",
    "read as signed, ignoring the sign",
    (hi, lo, divisor) => magnitude(signedRemainder(hi, lo, divisor)),
  ],
  [
    "of-floored",
    "read as signed, using floorMod",
    (hi, lo, divisor) => (signedRemainder(hi, lo, divisor) + divisor) % divisor,
  ],
  [
    "of-63-bits",
    "without its highest bit",
    (hi, lo, divisor) => moduloU32(hi & ~HIGHEST_BIT, lo, divisor),
  ],
  ["of-lower-half", "truncated to 32 bits", (_, lo, divisor) => (lo >>> 0) % divisor],
  [
    "of-signed-half",
    "truncated to a signed 32-bit integer, ignoring the sign",
    (_, lo, divisor) => magnitude(lo | 0) % divisor,
  ],
  ["of-31-bits", "truncated to 31 bits", (_, lo, divisor) => (lo & ~HIGHEST_BIT) % divisor],
  ["of-upper-half", "shifted right by 32 bits", (hi, _, divisor) => (hi >>> 0) % divisor],
  [
    "of-double",
    "rounded to a double",
    (hi, lo, divisor) => ((hi >>> 0) * WORD + (lo >>> 0)) % divisor,
  ],
];
