import type { Work } from "../../../base/work.ts";
import type { FieldKind } from "../../formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { findCharacterCountCause, mayBeMiscounted } from "./causes/counted_characters.ts";
import { countTypes } from "./causes/counted_types.ts";
import { findByteOrder, findEncodingMistake } from "./causes/encoding_mistakes.ts";
import type { FilesCause } from "./causes/files_cause.ts";
import { candidateWidths } from "./causes/guess_numbers.ts";
import { findWidthCorrections, type WidthCorrection } from "./causes/width_correction.ts";
import { type KeyedDifferences, keyedDifferences } from "./keyed_differences.ts";
import { compareFields } from "./layout_diff.ts";
import type { LayoutDifferences } from "./layout_differences.ts";
import { explainReorderings, type ReorderedList } from "./layout_orders.ts";

export interface FilesExplanation {
  /** A single mistake that explains all compared bytes of the actual file. */
  readonly cause: FilesCause | null;
  /**
   * The differing elements of keyed lists; null if there are none, or if a cause other than their
   * order explains them.
   */
  readonly keyed: KeyedDifferences | null;
  readonly moved: ReorderedList | null;
  /** Numbers that the actual file writes in a different width, and the remaining differences. */
  readonly widths: DifferentWidths | null;
}

export interface DifferentWidths extends WidthCorrection {
  readonly differences: LayoutDifferences;
}

const NO_EXPLANATION: FilesExplanation = {
  cause: null,
  keyed: null,
  moved: null,
  widths: null,
};

/**
 * Finds the number width that leaves the fewest differing fields. Rejects a width if fields are
 * still missing, added or moved.
 */
function* findWidths({
  expected,
  actual,
  fields,
}: LayoutDifferences): Work<DifferentWidths | null> {
  let best: DifferentWidths | null = null;
  for (const correction of yield* findWidthCorrections(expected, actual)) {
    if (!appliesToAllNumbers(correction, actual.dump.length)) continue;
    const differences = yield* compareFields(expected, correction.corrected);
    const { total, stored, moved } = differences;
    const areValues = total === stored.length && stored.every(({ what }) => what === "different");
    if (
      areValues &&
      moved.length === 0 &&
      differences.fields < (best?.differences.fields ?? fields)
    ) {
      best = { ...correction, differences };
    }
  }
  return best;
}

/**
 * Whether the new width applies to every number with that path and type. Switch cases may share a
 * path while only one of them changed.
 */
function appliesToAllNumbers(
  { fields, expected, actual, corrected }: WidthCorrection,
  size: number,
): boolean {
  const count = corrected.kinds.all
    .filter(({ path, leaf }) => leaf?.label === expected && fields.includes(path))
    .reduce((sum, kind) => sum + corrected.count(kind), 0);
  const bytesOf = (type: string) => Number(type.charAt(1));
  return corrected.dump.length + count * (bytesOf(actual) - bytesOf(expected)) === size;
}

/**
 * Whether a padded struct is inside a structure with a declared size. Such a guess is unrealistic:
 * it keeps that size, which a real program would change.
 */
function isPaddingInSubstream({ kind, fields }: FilesCause, { kinds }: ParsedDump): boolean {
  const isInSubstream = (at: FieldKind | null): boolean =>
    at !== null &&
    ((at.field?.type.kind === "own" && at.field.type.extent !== null) || isInSubstream(at.outer));
  return (
    kind === "padding" &&
    kinds.all.some(
      (candidate) =>
        "fields" in candidate.type &&
        fields.includes(candidate.type.name) &&
        isInSubstream(candidate),
    )
  );
}

/**
 * Whether the differences suggest a cause that can only be confirmed by reading the skipped fields
 * too.
 */
export function* needsAllFields(differences: LayoutDifferences): Work<boolean> {
  const { expected, actual, moved } = differences;
  const more = actual.dump.length - expected.dump.length;
  return (
    moved.length > 0 ||
    mayBeMiscounted(differences) ||
    (more === 0
      ? (yield* findByteOrder(expected, actual.dump)) !== null
      : candidateWidths(countTypes(expected), more).length > 0)
  );
}

/**
 * Looks for the mistake behind the differences: byte order, string lengths, NULs, padding, number
 * widths or element order.
 */
export function* explainFiles(
  differences: LayoutDifferences,
  isFit: boolean,
): Work<FilesExplanation> {
  const { expected: expectedFields, actual: actualFields, total, moved } = differences;
  if (isFit && total + moved.length === 0) return NO_EXPLANATION;
  const actual = isFit ? actualFields.dump : actualFields.written;
  const reversed = yield* findByteOrder(expectedFields, actual);
  if (reversed !== null)
    return { ...NO_EXPLANATION, cause: { kind: "byte-order", fields: reversed } };
  // A NUL-terminated string can hide a wrong length prefix, so even a file that parses may have
  // miscounted lengths.
  const mayBeCounted = !isFit || mayBeMiscounted(differences);
  const cause =
    expectedFields.dump.length === actualFields.dump.length
      ? mayBeCounted
        ? yield* findCharacterCountCause(expectedFields, actual)
        : null
      : // Use the original bytes: if fields are shifted, blanked leftovers may be real data.
        yield* findEncodingMistake(expectedFields, actualFields.written);
  if (cause !== null && !isPaddingInSubstream(cause, expectedFields))
    return { ...NO_EXPLANATION, cause };
  const widths = yield* findWidths(differences);
  if (widths !== null) return { ...NO_EXPLANATION, widths };
  if (!isFit) return NO_EXPLANATION;
  return {
    ...NO_EXPLANATION,
    ...(yield* explainReorderings(differences)),
    keyed: keyedDifferences(differences),
  };
}
