import { areEqual } from "../../../base/bytes.ts";
import { finished, type Work } from "../../../base/work.ts";
import { isSpecificElement } from "../../../trees/path.ts";
import type { Span } from "../../../trees/tree.ts";
import { FieldKinds } from "../../formats/kaitai/layout/field_kinds.ts";
import type { LayoutFile } from "../../formats/kaitai/layout/read_layout.ts";
import { readDumpInSlices } from "../../formats/kaitai/read_dump.ts";
import { ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";
import { haveSameUnread } from "../../formats/kaitai/walk/same_fields.ts";
import type { TwoFiles } from "../files_findings.ts";
import { findEqualRanges } from "./equal_ranges.ts";
import { needsAllFields } from "./explain_files.ts";
import { type FirstDifference, findFirstDifference } from "./first_wrong_field.ts";
import { compareByIndex, compareByRules, compareFields } from "./layout_diff.ts";
import type { LayoutDifferences } from "./layout_differences.ts";

interface ComparisonPass {
  /** The first difference; null if the dumps match. */
  readonly difference: FirstDifference | null;
  readonly differences: LayoutDifferences;
  /** Whether the layout fits both dumps; see {@link layoutFitsBoth}. */
  readonly isFit: boolean;
}

/**
 * Reads and compares two dumps. The first try skips list elements in equal blocks of `blockBytes`.
 * If the findings may depend on those, it starts over and reads everything.
 */
export function* readAndCompare(
  kinds: FieldKinds,
  files: TwoFiles,
  blockBytes: number,
): Work<ComparisonPass> {
  // Don't skip on a server, whose step limit doesn't allow for a second parse.
  const isServed = kinds.layout.max_steps !== undefined;
  // Don't skip if `--only` names an element, which might be among the skipped ones.
  const isChosen = kinds.selection.only.some(({ path }) => path?.some(isSpecificElement));
  const none: [Span[], Span[]] = [[], []];
  for (
    let equal = isServed || isChosen ? none : findEqualRanges(files, blockBytes);
    ;
    equal = none
  ) {
    const expected = (yield* readDumpInSlices(kinds, files[0], {
      ranges: equal[0],
    })).withoutLeftovers();
    const same = { ranges: equal[1], runs: expected.skipped.map(({ run }) => run) };
    const actual = (yield* readDumpInSlices(kinds, files[1], same)).withoutLeftovers();
    const isWhole = expected.skipped.length === 0;
    const isFit = layoutFitsBoth(expected, actual);
    if (isWhole || (isFit && expected.skipped.length === actual.skipped.length)) {
      let inOrder = yield* compareByIndex(expected, actual);
      let difference = findFirstDifference(inOrder);
      let paired = difference && (yield* compareFields(expected, actual));
      if (isFit && paired !== null && kinds.selection.root.namesElements) {
        const byRules = yield* compareByRules(expected, actual);
        inOrder = yield* compareByIndex(expected, actual, byRules.excused);
        if (findFirstDifference(inOrder)) {
          // Report a mismatch with the best-guess pairing, unless that would turn it into a match.
          const guessed = yield* compareByIndex(expected, actual, paired.excused);
          if (findFirstDifference(guessed)) inOrder = guessed;
          else paired = byRules;
        }
        difference = findFirstDifference(inOrder);
      }
      const differences = (difference && paired) ?? inOrder;
      const isEnough =
        isWhole ||
        (areSkippedRunsAligned(inOrder, difference) &&
          !differences.hasSkipped &&
          !(yield* needsAllFields(differences)));
      if (isEnough) return { difference, differences, isFit };
    }
    for (const fields of [expected, actual]) fields.release();
  }
}

/**
 * Whether the runs skipped before the first difference are at the same rows and indexes in both
 * dumps, and don't contain that difference.
 */
function areSkippedRunsAligned(
  { expected, actual, first }: LayoutDifferences,
  named: FirstDifference | null,
): boolean {
  return expected.skipped.every(({ row }, i) => {
    const other = actual.skipped[i]?.row as number;
    if (row === named?.expected || other === named?.actual) return false;
    const isAfter = first !== null && row > first.expected[0] && other > first.actual[0];
    return isAfter || (row === other && expected.index(row) === actual.index(other));
  });
}

/** Whether the layout fits both dumps. If not, bytes may have been inserted or lost. */
function layoutFitsBoth(expected: ParsedDump, actual: ParsedDump): boolean {
  // If both dumps have the same size and fail at the same row, assume that nothing shifted.
  const areCut = expected.parseError !== null && actual.parseError !== null;
  if (areCut)
    return expected.dump.length === actual.dump.length && expected.unread === actual.unread;
  if (expected.parseError !== null || actual.parseError !== null) return false;
  if (actual.violations.length > expected.violations.length) return false;
  const [end, other] = [expected, actual].map(({ dump, unnamed_end }) =>
    dump.subarray(dump.length - unnamed_end),
  ) as [Uint8Array, Uint8Array];
  return areEqual(end, other);
}

/** Whether two dumps are equal, apart from what the layout lets differ. */
export function haveSameValues(
  layout: LayoutFile,
  expectedDump: Uint8Array,
  actualDump: Uint8Array,
): boolean {
  const kinds = new FieldKinds(layout);
  const read = (dump: Uint8Array) => finished(ParsedDump.of(kinds, dump)).withoutLeftovers();
  const [expected, actual] = [read(expectedDump), read(actualDump)];
  if (expected.wrongConstants.length + actual.wrongConstants.length > 0)
    return areEqual(expectedDump, actualDump);
  return (
    finished(compareByIndex(expected, actual)).first === null && haveSameUnread(expected, actual)
  );
}
