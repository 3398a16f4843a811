import type { Change } from "../../../trees/edit_script.ts";

/**
 * A pattern that explains every differing byte of two files without a format. There are only three
 * on purpose: value boundaries are unknown, so further patterns would match by chance as often as
 * correctly.
 */
export type RawObservation = ByteOrder | LengthPrefixes | ZeroGaps;

export interface ByteOrder {
  readonly kind: "byte-order";
  /** The bytes in each reversed group; null if no single width fits all. */
  readonly width: number | null;
}

export interface ZeroGaps {
  readonly kind: "zeros";
  readonly added: number;
  readonly lost: number;
  /** The gaps as byte changes; null if there are too many to keep. */
  readonly changes: readonly Change[] | null;
}

/** One file has length prefixes that the other lacks. */
export interface LengthPrefixes {
  readonly kind: "length-prefix";
  readonly isAdded: boolean;
  /** The encoding of the prefixes, such as `u32le`. */
  readonly type: string;
  readonly count: number;
  readonly first: Prefix;
  /** The prefixes as byte changes; null if there are too many to keep. */
  readonly changes: readonly Change[] | null;
}

/** The `size` bytes at `offset` hold the number `length`. */
export interface Prefix {
  readonly offset: number;
  readonly size: number;
  readonly length: number;
}

/** The data looks like two digests, so the first difference's offset means nothing. */
export interface DigestPair {
  readonly kind: "digests";
  readonly bits: number;
}
