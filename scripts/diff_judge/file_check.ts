import type { Alignment } from "../../src/dumps/align/align.ts";
import type { FilesFindings } from "../../src/files/diff/files_findings.ts";
import type { KeyedDifference } from "../../src/files/diff/layout/keyed_differences.ts";
import type { LayoutFile } from "../../src/files/formats/kaitai/layout/read_layout.ts";
import { readLayout } from "../../src/files/formats/kaitai/layout/read_layout.ts";
import { leadingDifference } from "../../src/report/files/files_summary.ts";
import type { Report } from "../../src/report/schema.ts";
import { isCausedBy, matchesPattern } from "./applied_cause.ts";
import { type FalseStatement, runAssay, StatementChecker, type TwoFiles } from "./assay_output.ts";
import { withType } from "./change_values.ts";
import {
  type CorrectAnswer,
  findCorrectAnswer,
  isWithin,
  type WrongField,
} from "./correct_answer.ts";
import { checkDifferences } from "./difference_check.ts";
import type { DumpPair } from "./dump_pair.ts";
import { isAtSite } from "./edit_check.ts";
import { readFirstLine } from "./first_line.ts";
import { type Layout, layoutText } from "./model.ts";
import {
  countAcrossElements,
  countOf,
  elementsOf,
  leafNamed,
  shapeDiffers,
  unnamedIn,
} from "./named_elements.ts";
import {
  AFTER_TERMINATOR,
  type Leaf,
  type ParseResult,
  readValues,
  withoutLeftovers,
} from "./read_values.ts";
import { haveSameValue, isShownAs } from "./shown_value.ts";
import { isDivergenceOffset, isLonger, isStatementTrue } from "./true_statement.ts";

let cachedLayout: { readonly text: string; readonly layout: LayoutFile } | null = null;

export function layoutFile(layout: Layout): LayoutFile {
  const text = layoutText(layout);
  if (cachedLayout?.text !== text)
    cachedLayout = { text, layout: readLayout("t.ksy", text, () => null) };
  return cachedLayout.layout;
}

/** Compares two files, and checks the report against their values. Returns the false statements. */
export async function checkFiles(pair: DumpPair): Promise<FalseStatement[]> {
  const { layout, files, ignored } = pair;
  const answer = findCorrectAnswer(layout, files, ignored);
  const { findings, report, line } = await runAssay(files, layoutFile(layout), ignored);
  // Accept a match if only ignored bytes differ, even in a list's count: either verdict is
  // defensible.
  if (report.verdict === "match" && answer.isSameElsewhere) return [];
  const checker = new StatementChecker(line, describeAnswer(answer));
  const { first } = answer;
  checker.check("verdict", (first === null) === (report.verdict === "match"));
  const listed = report.files?.ignored.map(({ field }) => field) ?? [];
  checker.check("ignored fields", areIgnored(listed, answer), listed);
  checkFindings(findings, answer, pair, checker);
  // An ignored path with an index may cover an element in one file but not in the other.
  const areNamed = !ignored.some((name) => /\[\d/.test(name));
  // Skip the list of differences if a resized field shifted the others, which are then misread.
  const { widths, resized } = findings.layout ?? {};
  const areInPlace = !widths && !resized;
  if (areNamed && areInPlace) checkDifferences(report, answer, files, checker);
  const reported = report.first_divergence;
  if (first === null || reported === null) return checker.wrong;
  const isAt = (offset: number | null | undefined) =>
    isDivergenceOffset(offset ?? -1, answer, files[1]);
  checker.check("offset of the first wrong field", isAt(reported.offset), reported.offset);
  if (!(report.verdict === "trailing-bytes" && isLonger(answer, files[0]))) {
    checkField(reported, answer, files[1], checker);
  }
  const lead = leadingDifference(report.files);
  if (lead !== null) {
    checkLead(report, lead, answer, checker);
    checker.check("byte in the first line", line.includes(`, byte ${lead.actual_offset}: `));
    return checker.wrong;
  }
  if (resized) {
    const { path, sizes } = resized;
    const { start = 0, end = 0 } = leafNamed(answer.expected, path) ?? {};
    const rests = files.map((file, i) => String(file.subarray(start + (sizes[i] as number))));
    // The ignored bytes after a terminator are a leaf of their own.
    const rest = answer.expected.leaves.find(
      (leaf) => leaf.start === end && leaf.ignored === AFTER_TERMINATOR,
    );
    const isCorrect = path === first.path && (rest?.end ?? end) - start === sizes[0];
    checker.check("resized field", isCorrect && rests[0] === rests[1], line);
    checker.check("fields that only moved", report.differences?.groups.length === 1, line);
    return checker.wrong;
  }
  const read = readFirstLine(line);
  checker.check("form of the first line", read !== null);
  if (read === null) return checker.wrong;
  checker.check("byte in the first line", isAt(read.byte));
  checker.check(`first line: ${read.said.what}`, isStatementTrue(read.said, answer, files));
  return checker.wrong;
}

/**
 * Checks a first line that names a later difference. The first wrong field, such as a size, must be
 * reported too.
 */
function checkLead(
  { files, first_divergence }: Report,
  lead: NonNullable<ReturnType<typeof leadingDifference>>,
  { expected, actual, first }: CorrectAnswer,
  checker: StatementChecker,
): void {
  const at = ({ leaves }: ParseResult, offset: number) =>
    leaves.filter(({ start }) => start === offset);
  const [inExpected, inActual] = [
    at(expected, lead.expected_offset),
    at(actual, lead.actual_offset),
  ];
  const isTrue =
    lead.what === "changed"
      ? inExpected.some((leaf) => inActual.some((other) => leaf.raw !== other.raw))
      : (lead.what === "missing" ? inExpected : inActual).length > 0;
  checker.check(`leading difference: ${lead.what}`, isTrue, lead);
  const isReported = files?.differences?.some(
    (difference) => difference.actual_offset === first?.actual?.start,
  );
  checker.check("size after its cause", isReported === true, first_divergence?.field);
}

function checkField(
  reported: NonNullable<Report["first_divergence"]>,
  answer: CorrectAnswer,
  file: Uint8Array,
  checker: StatementChecker,
): void {
  const { path, expected, actual, isUnnamed } = answer.first as WrongField;
  const { field, expected_value, actual_value } = reported;
  // If a structure doesn't parse, the report may name any of its fields.
  const isWhole = expected === null && actual?.kind === null && path !== null;
  if (isWhole && isWithin(field, path)) return;
  // If only one file has a structure, the report may name the whole structure.
  if (path !== null && (expected === null || actual === null) && isWithin(path, field)) return;
  if (expected?.holder !== actual?.holder) return;
  if (isUnnamed && field.startsWith("@")) return;
  const isNamed = field === path;
  checker.check("first wrong field", isNamed, field);
  if (!isNamed) return;
  const values = [expected_value, actual_value];
  // Only bytes outside the value differ, such as those after its terminator.
  if (haveSameValue(expected, actual)) {
    checker.check("the same value twice", expected_value !== actual_value, values);
    return;
  }
  checker.check(
    "expected value of the first wrong field",
    isShownAs(expected, expected_value),
    values,
  );
  const isCut = isAtEndOfFile(actual, file);
  checker.check(
    "actual value of the first wrong field",
    isCut || isShownAs(actual, actual_value),
    values,
  );
}

/** Applies the findings to the expected file, which must give the actual file. */
function checkFindings(
  { alignment, layout, comparison }: FilesFindings,
  { expected, actual }: CorrectAnswer,
  pair: DumpPair,
  checker: StatementChecker,
): void {
  const { cause = null, keyed, widths = null } = layout ?? {};
  // Don't check these causes with `--ignore`, which may hide padding or moved elements.
  const areHidden = pair.ignored.length > 0 && /^(padding|element-order)$/.test(cause?.kind ?? "");
  if (cause !== null && !areHidden) {
    checker.check(`cause: ${cause.kind}`, isCausedBy(cause, pair, [expected, actual]), cause);
  }
  if ("changes" in alignment && alignment.changes !== null) {
    const files = [
      withoutLeftovers(expected, pair.files[0]),
      withoutLeftovers(actual, pair.files[1]),
    ] as const;
    const { changes } = alignment;
    const areCorrect = changesGiveActual(changes, files) || changesGiveActual(changes, pair.files);
    checker.check("changes", areCorrect, changes);
  }
  if (widths !== null) {
    const { fields, expected: old, actual: type } = widths;
    const other = readValues(withType(pair.layout, fields, old, type), pair.files[1]);
    const areCorrect = comparison.groups
      .flatMap(({ fields }) => fields)
      .every(
        ({ path, expected_value, actual_value }) =>
          isShownAs(leafNamed(expected, path), expected_value) &&
          isShownAs(leafNamed(other, path), actual_value),
      );
    checker.check("widths", other.failedPath === null && areCorrect, comparison.groups);
  }
  const edits = "edits" in alignment ? alignment.edits : [];
  for (const edit of edits) {
    checker.check(`edit: ${edit.detail.what}`, isAtSite(edit, expected, edits), edit);
  }
  for (const difference of keyed?.differences ?? []) {
    const { what, path } = difference;
    if (/\.@0x[0-9a-f]+$/.test(path)) {
      const isCorrect = isTrueOfUnnamed(difference, expected, actual);
      checker.check(`unnamed bytes of an element: ${what}`, isCorrect, difference);
      continue;
    }
    const isThere = [countOf, countAcrossElements].some((count) => {
      const [expectedCount, actualCount] = [count(expected, path), count(actual, path)];
      return what === "missing"
        ? expectedCount > actualCount
        : what === "added"
          ? expectedCount < actualCount
          : expectedCount > 0;
    });
    // Fields of different types are different fields.
    const [expectedLeaf, actualLeaf] = [leafNamed(expected, path), leafNamed(actual, path)];
    const [has, lacks] = what === "added" ? [actual, expected] : [expected, actual];
    const isOther =
      (expectedLeaf !== null && actualLeaf !== null && expectedLeaf.holder !== actualLeaf.holder) ||
      (what !== "different" && shapeDiffers(path, has, lacks)) ||
      outerElementDiffers(path, [expected, actual]) ||
      keyed?.differences.some((candidate) => candidate.path === path && candidate.what !== what) ||
      isExchanged(difference, keyed?.differences ?? [], has);
    checker.check(`element: ${what}`, isThere || isOther === true, difference);
  }
}

/**
 * Whether a list gained one element and lost another, and so kept its length. The reported element
 * must be in `has`.
 */
function isExchanged(
  reported: KeyedDifference,
  all: readonly KeyedDifference[],
  has: ParseResult,
): boolean {
  const list = ({ path }: KeyedDifference) => /^(.*)\[\d+\]$/s.exec(path)?.[1];
  const opposite = { added: "missing", missing: "added", different: null }[reported.what];
  return (
    list(reported) !== undefined &&
    all.some((difference) => difference.what === opposite && list(difference) === list(reported)) &&
    isShownAs(leafNamed(has, reported.path), reported.actual ?? reported.expected)
  );
}

/**
 * Checks a difference in unnamed bytes. `ships[id=7].body.@0x0c` means the bytes after the last
 * field of `body`, at their offset in the first file that has them.
 */
function isTrueOfUnnamed(
  reported: KeyedDifference,
  expected: ParseResult,
  actual: ParseResult,
): boolean {
  const [structure = "", offset] = reported.path.split(".@");
  const [expectedLeaf, actualLeaf] = [unnamedIn(expected, structure), unnamedIn(actual, structure)];
  const isShown = (leaf: Leaf | null, value: string | null) =>
    leaf === null || value === null ? leaf === value : isShownAs(leaf, value);
  return (
    (expectedLeaf ?? actualLeaf)?.start === Number(offset) &&
    reported.what ===
      (expectedLeaf === null ? "added" : actualLeaf === null ? "missing" : "different") &&
    expectedLeaf?.raw !== actualLeaf?.raw &&
    isShown(expectedLeaf, reported.expected) &&
    isShown(actualLeaf, reported.actual)
  );
}

/**
 * Whether the outer element of a path such as `fleets[1].ships[id=7]` differs between the files,
 * for example after an insertion.
 */
function outerElementDiffers(path: string, parsedFiles: readonly ParseResult[]): boolean {
  const [, list = "", index] = /^([^[]*)\[(\d+)\]./.exec(path) ?? [];
  if (index === undefined) return false;
  const [expectedElement, actualElement] = parsedFiles.map(
    (parsed) => elementsOf(parsed, list)[Number(index)],
  );
  return expectedElement !== actualElement;
}

/** Whether the expected file with all changes is the actual one. */
function changesGiveActual(
  changes: NonNullable<Alignment["changes"]>,
  [expected, actual]: TwoFiles,
): boolean {
  const written: number[] = [];
  let done = 0;
  for (const { expected_offset, expected_size, actual_offset, actual_size } of changes) {
    written.push(...expected.subarray(done, expected_offset));
    written.push(...actual.subarray(actual_offset, actual_offset + actual_size));
    done = expected_offset + expected_size;
  }
  return matchesPattern([...written, ...expected.subarray(done)], actual);
}

function isAtEndOfFile(leaf: Leaf | null, file: Uint8Array): boolean {
  return leaf === null || leaf.start === file.length;
}

function describeAnswer({ first, ignored }: CorrectAnswer): string {
  const more = ignored.all.length === 0 ? "" : `; ignored: ${ignored.all.join(", ")}`;
  if (first === null) return `match${more}`;
  const { expected, actual, offset } = first;
  const path = first.path ?? "the rest of the file";
  return `byte ${offset}: ${path} is ${formatLeaf(actual)}, expected ${formatLeaf(expected)}${more}`;
}

function formatLeaf(leaf: Leaf | null): string {
  if (leaf === null) return "missing";
  const { value } = leaf;
  if (value instanceof Uint8Array) return `bytes ${leaf.raw}`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

function withoutIndexes(path: string | null): string {
  return (path ?? "").replaceAll(/\[\d+\]/g, "");
}

/**
 * Checks the report's ignored fields: each must be ignored and differ, and none before the first
 * wrong field may be omitted. A structure or list covers all its fields. Indexes don't matter,
 * because elements may be paired differently.
 */
function areIgnored(
  listed: readonly string[],
  { ignored, expected, actual }: CorrectAnswer,
): boolean {
  const leaves = [...expected.leaves, ...actual.leaves];
  const vary = (path: string) =>
    new Set(leaves.flatMap((leaf) => (isWithin(withoutIndexes(leaf.path), path) ? leaf.raw : [])))
      .size > 1;
  const [reported, all, before] = [listed, ignored.all, ignored.before].map((paths) =>
    paths.map(withoutIndexes),
  ) as [string[], string[], string[]];
  return (
    reported.every((path) => all.some((field) => isWithin(field, path)) || vary(path)) &&
    before.every((field) => reported.some((path) => isWithin(field, path)))
  );
}
