import { areEqual, firstDifference } from "../../base/bytes.ts";
import type { FieldMap } from "../../dumps/layout/field_map.ts";
import { fieldsOf } from "../../dumps/layout/fields.ts";

/** How well a suspected dump explains a submission that differs from it. */
export interface PartialMatch {
  /**
   * The numbers of matching and differing fields. If the submission is a prefix of the dump,
   * `agreeing` counts bytes.
   */
  readonly agreeing: number;
  readonly differing: number;
  /** The path of the first field that differs; null if the submission only ends early. */
  readonly first: string | null;
}

/** Compares two dumps field by field; null if one of them can't be read by `map`. */
function compareFields(map: FieldMap, a: Uint8Array, b: Uint8Array): PartialMatch | null {
  const [fieldsA, fieldsB] = [fieldsOf(map, a), fieldsOf(map, b)];
  if (fieldsA === null || fieldsB === null) return null;
  const expected = new Map(fieldsA.map(({ path, bytes }) => [path, bytes]));
  let agreeing = 0;
  let first: string | null = null;
  for (const { path, bytes } of fieldsB) {
    const other = expected.get(path);
    if (other !== undefined && areEqual(other, bytes)) agreeing++;
    else first ??= path;
  }
  // A field that only one of them has counts as a difference.
  const differing = Math.max(fieldsA.length, fieldsB.length) - agreeing;
  return { agreeing, differing, first: first ?? (fieldsA[fieldsB.length]?.path as string) };
}

/**
 * Scores suspected dumps that partly explain a submission. Such a dump must match a longer prefix
 * of the submission than the expected dump does. Unless the submission is merely truncated, it must
 * also halve the number of differing fields.
 */
export class DumpScorer {
  private readonly submission: Uint8Array;
  private readonly divergence: number;
  /**
   * The number of fields that differ from the expected dump; null if the correct layout can't read
   * the submission.
   */
  private readonly unexplained: number | null;

  constructor(map: FieldMap, expected: Uint8Array, submission: Uint8Array) {
    this.submission = submission;
    this.divergence = firstDifference(expected, submission);
    this.unexplained = compareFields(map, expected, submission)?.differing ?? null;
  }

  /**
   * Scores a dump, or returns null if it explains too little. `map` is the field map for its
   * encoding.
   */
  score(map: FieldMap, suspected: Uint8Array): PartialMatch | null {
    const agreeing = firstDifference(suspected, this.submission);
    if (agreeing <= this.divergence) return null;
    if (agreeing === this.submission.length) return { agreeing, differing: 0, first: null };
    const partialMatch = compareFields(map, suspected, this.submission);
    if (partialMatch === null || partialMatch.differing === 0) return null;
    const bound = this.unexplained ?? partialMatch.agreeing;
    return partialMatch.differing * 2 <= bound ? partialMatch : null;
  }
}
