import type { Report } from "../../src/report/schema.ts";
import { kindPath } from "./applied_cause.ts";
import type { StatementChecker, TwoFiles } from "./assay_output.ts";
import type { CorrectAnswer } from "./correct_answer.ts";
import type { Leaf, ParseResult } from "./read_values.ts";
import { isShownAs } from "./shown_value.ts";

/**
 * Checks the report's list of differing fields. The reported values must be in the files, missing
 * and added fields must account for the number of fields of each kind, and no differing field may
 * be omitted.
 */
export function checkDifferences(
  { differences, verdict, files: about }: Report,
  { expected, actual }: CorrectAnswer,
  files: TwoFiles,
  checker: StatementChecker,
): void {
  // Skip files with unnamed bytes, which the report splits into several entries.
  const areRead = [expected, actual].every(
    ({ leaves, failedPath }) => failedPath === null && leaves.every(({ kind }) => kind !== null),
  );
  if (differences === null || verdict !== "mismatch" || !areRead) return;
  const { fields, listed_fields, groups } = differences;
  const total = groups.reduce((sum, { count }) => sum + count, 0);
  checker.check("number of differing fields", total === fields, { fields, total });
  if (listed_fields < fields) return;
  // An extra wrong constant shows that the file was misread, so compare at the expected offsets.
  const isInPlace =
    /^(length|byte-order)$/.test(about?.cause?.kind ?? "") && files[0].length === files[1].length;
  if (isInPlace && wrongConstants(actual) > wrongConstants(expected)) {
    const paths = groups.flatMap((group) => group.fields.map(({ field }) => field)).sort();
    const expectedPaths = differingInPlace(expected, files).sort();
    checker.check(
      "differing fields of a misread file",
      String(paths) === String(expectedPaths),
      paths,
    );
    return;
  }
  const [inExpected, inActual] = [expected, actual].map(fieldsByKind) as [
    LeavesByKind,
    LeavesByKind,
  ];
  const listed = new Map(groups.map((group) => [group.kind, group.fields]));
  const hasUnmatched = [...listed.values()].flat().some((entry) => entry.actual_value === null);
  for (const kind of new Set([...inExpected.keys(), ...inActual.keys(), ...listed.keys()])) {
    const [expectedLeaves, actualLeaves] = [inExpected.get(kind) ?? [], inActual.get(kind) ?? []];
    const listedFields = listed.get(kind) ?? [];
    const lost = listedFields.filter(({ actual_value }) => actual_value === null).length;
    const added = listedFields.filter(({ expected_value }) => expected_value === null).length;
    const reported = { kind, listedFields };
    // Unused bits are never missing or added.
    const isUnused = [...expectedLeaves, ...actualLeaves].some((leaf) => leaf.isUnused);
    const areAll = isUnused
      ? lost + added === 0
      : expectedLeaves.length - lost + added === actualLeaves.length;
    checker.check("fields of a kind", areAll, reported);
    const areThere = listedFields.every(
      ({ expected_value, actual_value }) =>
        hasValue(expectedLeaves, expected_value) && hasValue(actualLeaves, actual_value),
    );
    checker.check("values of differing fields", areThere, reported);
    const widthsOf = (leaves: readonly Leaf[]) => String(leaves.map(({ raw }) => raw.length));
    if (isUnused && (hasUnmatched || widthsOf(expectedLeaves) !== widthsOf(actualLeaves))) continue;
    checker.check(
      "differences left out",
      countUnmatched(expectedLeaves, actualLeaves) <= listedFields.length,
      reported,
    );
  }
}

export function wrongConstants({ leaves }: ParseResult): number {
  return leaves.filter(
    ({ kind, raw }) => kind?.is === "constant" && raw !== Buffer.from(kind.bytes).toString("hex"),
  ).length;
}

/** The paths of the expected fields at whose places the files have different bytes. */
function differingInPlace(
  { leaves }: ParseResult,
  [expected, actual]: TwoFiles,
): (string | null)[] {
  const differs = ({ start, end }: Leaf) =>
    expected.subarray(start, end).some((byte, i) => byte !== actual[start + i]);
  // Skip bit fields: neither cause changes one, but an ignored one may differ in the same byte.
  return leaves
    .filter((leaf) => leaf.ignored === null && leaf.kind?.is !== "bits" && differs(leaf))
    .map(({ path }) => path);
}

type LeavesByKind = ReadonlyMap<string, readonly Leaf[]>;

function fieldsByKind({ leaves }: ParseResult): LeavesByKind {
  return Map.groupBy(
    leaves.filter(({ ignored }) => ignored === null),
    kindPath,
  );
}

function hasValue(leaves: readonly Leaf[], value: unknown): boolean {
  return value === null || leaves.some((leaf) => isShownAs(leaf, value));
}

/** How many expected values the actual file lacks, regardless of order. */
function countUnmatched(expected: readonly Leaf[], actual: readonly Leaf[]): number {
  const left = actual.map(({ raw }) => raw);
  return expected.filter(({ raw }) => {
    const at = left.indexOf(raw);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  }).length;
}
