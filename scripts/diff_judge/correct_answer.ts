import type { Layout } from "./model.ts";
import { type Leaf, type ParseResult, readValues } from "./read_values.ts";

/** The result of the naive comparison, against which reports are checked. */
export interface CorrectAnswer {
  readonly expected: ParseResult;
  readonly actual: ParseResult;
  /** The first field that differs; null if only ignored fields do. */
  readonly first: WrongField | null;
  /** The paths of differing ignored fields: those before the first wrong field, and all of them. */
  readonly ignored: { readonly before: readonly string[]; readonly all: readonly string[] };
  /**
   * Whether the files have the same length, and the same bytes wherever the expected file has a
   * compared field.
   */
  readonly isSameElsewhere: boolean;
}

export interface WrongField {
  /**
   * The field's path. If the files have different fields here, the earlier in the layout. Null for
   * unnamed bytes.
   */
  readonly path: string | null;
  /** The field in each file; null where the file doesn't have it. */
  readonly expected: Leaf | null;
  readonly actual: Leaf | null;
  /**
   * A missing field belongs somewhere in `from`..`offset` of the actual file. Otherwise both are
   * the first differing byte.
   */
  readonly from: number;
  readonly offset: number;
  /** Whether either file has unnamed bytes here. */
  readonly isUnnamed: boolean;
}

/** Parses both files with the layout, and compares all fields that aren't ignored. */
export function findCorrectAnswer(
  layout: Layout,
  [expected, actual]: readonly [Uint8Array, Uint8Array],
  names: readonly string[] = [],
): CorrectAnswer {
  const parsedFiles = [expected, actual].map((file) =>
    markIgnored(readValues(layout, file), names),
  ) as [ParseResult, ParseResult];
  const mayDiffer = (leaf: Leaf) => leaf.ignored !== null;
  // Unused bits are only compared if both files have the same number of them at that path.
  const isUnmatched = ({ isUnused, path, raw }: Leaf) =>
    isUnused && parsedFiles.some((parsed) => leafAt(parsed, path ?? "")?.raw.length !== raw.length);
  const [inExpected, inActual] = parsedFiles.map(({ leaves }) =>
    leaves.filter((leaf) => !mayDiffer(leaf) && !isUnmatched(leaf)),
  ) as [Leaf[], Leaf[]];
  let at = 0;
  while (at < inExpected.length && isSame(inExpected[at], inActual[at])) at++;
  const [nextExpected = null, nextActual = null] = [inExpected[at], inActual[at]];
  const first =
    nextExpected === null && nextActual === null
      ? null
      : wrongField(parsedFiles, [expected, actual], [nextExpected, nextActual]);
  // Leave the first wrong field's list out of `before`: Assay may not pair it by index.
  const list = first?.path?.replace(/[.[].*/s, "") ?? null;
  const before = parsedFiles.map(({ leaves }, i) =>
    leaves.filter(
      (leaf) =>
        mayDiffer(leaf) &&
        leaf.start < ([nextExpected, nextActual][i]?.start ?? Infinity) &&
        !(list !== null && isWithin(leaf.path ?? "", list)),
    ),
  );
  const all = parsedFiles.map(({ leaves }) => leaves.filter(mayDiffer));
  return {
    expected: parsedFiles[0],
    actual: parsedFiles[1],
    first,
    ignored: { before: differingPaths(before, true), all: differingPaths(all, false) },
    isSameElsewhere:
      expected.length === actual.length &&
      inExpected.every(({ start, end }) => areEqual(expected, actual, start, end)),
  };
}

/** Describes the first difference. `next` holds each file's first differing leaf. */
function wrongField(
  parsedFiles: readonly [ParseResult, ParseResult],
  files: readonly [Uint8Array, Uint8Array],
  next: readonly [Leaf | null, Leaf | null],
): WrongField {
  const [nextExpected, nextActual] = next;
  const isFirst =
    nextActual === null || (nextExpected !== null && isBefore(nextExpected, nextActual));
  const { path } = (isFirst ? nextExpected : nextActual) as Leaf;
  const [expected, actual] =
    path === null
      ? next
      : [
          counterpartAt(parsedFiles[0], path, next, nextExpected),
          counterpartAt(parsedFiles[1], path, next, nextActual),
        ];
  // If the actual file fails to parse at a structure, compare from the expected structure's first
  // field.
  const inside = parsedFiles[0].leaves.find(
    (leaf) => leaf.path !== path && isWithin(leaf.path ?? "", path ?? "?"),
  );
  const whole = inside && actual?.kind === null ? { ...inside, end: files[0].length } : null;
  const [inExpected, inActual] = [expected ?? whole, actual ?? nextActual];
  // If only one file has the field, use the offset where it is or would be in the actual file.
  const isInBoth = inExpected != null && actual !== null;
  const offset = isInBoth
    ? offsetOf([files[0], withSize(inExpected)], [files[1], withSize(actual)])
    : inActual?.start;
  const isUnnamed = nextExpected?.path === null || nextActual?.path === null;
  const correctOffset = offset ?? files[1].length;
  // A missing field may belong before some ignored fields, so find the first leaf after it in the
  // layout.
  const following = parsedFiles[1].leaves.find((leaf) =>
    isBefore((isFirst ? nextExpected : nextActual) as Leaf, leaf),
  );
  const isBeforeIgnored = path !== null && actual === null && following?.ignored != null;
  const place = isUnnamed && !isBeforeIgnored ? nextActual : following;
  const start = isUnnamed || actual === null ? place?.start : correctOffset;
  const from = Math.min(correctOffset, start ?? correctOffset);
  return { path, expected, actual, from, offset: correctOffset, isUnnamed };
}

/**
 * The file's field at the path; null if it isn't the counterpart of the other file's field. That
 * happens if an ignored switch gives the files different types, or only one file ignores the field.
 * `own`, the next field to compare, always counts.
 */
function counterpartAt(
  parsed: ParseResult,
  path: string,
  next: readonly (Leaf | null)[],
  own: Leaf | null,
): Leaf | null {
  if (own?.path === path) return own;
  const counterpart = leafAt(parsed, path);
  const isOther = next.some((leaf) => leaf?.path === path && leaf.holder !== counterpart?.holder);
  return isOther || counterpart?.ignored != null ? null : counterpart;
}

/** Whether a field comes before another in the layout, or is the same. */
function isBefore({ order }: Leaf, { order: otherOrder }: Leaf): boolean {
  const at = order.findIndex((place, i) => place !== otherOrder[i]);
  return at < 0 || (order[at] as number) < (otherOrder[at] ?? -1);
}

export function leafAt({ leaves }: ParseResult, path: string): Leaf | null {
  return leaves.find((leaf) => leaf.path === path) ?? null;
}

export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
}

function areEqual(expected: Uint8Array, actual: Uint8Array, start: number, end: number): boolean {
  return expected.subarray(start, end).every((byte, i) => byte === actual[start + i]);
}

function isSame(expected: Leaf | undefined, actual: Leaf | undefined): boolean {
  if (expected === undefined || actual === undefined) return false;
  // A field that can't be read isn't an empty one.
  const areRead = (expected.kind === null) === (actual.kind === null);
  return expected.path === actual.path && haveSameBytes(expected, actual) && areRead;
}

/** The bytes after a terminator may be ignored, but the fixed size of their text still counts. */
export function haveSameBytes(expected: Leaf | null, actual: Leaf | null): boolean {
  const ignoredBytes = (leaf: Leaf | null) => leaf && withSize(leaf).end - leaf.end;
  return expected?.raw === actual?.raw && ignoredBytes(expected) === ignoredBytes(actual);
}

/** Lists the paths whose bytes differ, and unless `areInBoth`, those that only one file has. */
function differingPaths(
  [expected = [], actual = []]: readonly Leaf[][],
  areInBoth: boolean,
): string[] {
  const [expectedBytes, actualBytes] = [expected, actual].map(
    (all) => new Map(all.map((leaf) => [nameOf(leaf), leaf.raw])),
  );
  const paths = new Set([...expected, ...actual].map(nameOf));
  return [...paths].flatMap((path) => {
    const isInBoth = expectedBytes?.has(path) === true && actualBytes?.has(path) === true;
    return expectedBytes?.get(path) === actualBytes?.get(path) || (areInBoth && !isInBoth)
      ? []
      : path;
  });
}

/** Unnamed bytes take the path of their enclosing structure. */
function nameOf({ path, around }: Leaf): string {
  return path ?? around ?? "";
}

/** The ignore reason for a field that only `--ignore` covers. */
export const IGNORED_BY_OPTION = "--ignore";

/** Marks the fields in `names` as ignored. A field that doesn't parse is never ignored. */
function markIgnored({ leaves, failedPath }: ParseResult, names: readonly string[]): ParseResult {
  const isFree = (leaf: Leaf, i: number) =>
    isNamed(leaf.path ?? leaf.around ?? "", names) &&
    !(failedPath !== null && i === leaves.length - 1);
  const marked = leaves.map((leaf, i) =>
    isFree(leaf, i) ? { ...leaf, ignored: leaf.ignored ?? IGNORED_BY_OPTION } : leaf,
  );
  return { leaves: marked, failedPath };
}

/** Whether `names` has the field or an enclosing structure or list, with or without indexes. */
function isNamed(path: string, names: readonly string[]): boolean {
  return [path, path.replaceAll(/\[\d+\]/g, "[]")].some((variant) =>
    names.some(
      (name) =>
        variant === name || variant.startsWith(`${name}.`) || variant.startsWith(`${name}[`),
    ),
  );
}

/** Extends a fixed-size string past its terminator to its full size. */
function withSize(leaf: Leaf): Leaf {
  const { kind, start } = leaf;
  const isSized = kind?.is === "text" && kind.extent.by === "size";
  return isSized ? { ...leaf, end: start + kind.extent.size } : leaf;
}

/** The first byte that differs between two fields, or the end of the shorter one. */
function offsetOf(
  [expected, expectedLeaf]: readonly [Uint8Array, Leaf],
  [actual, actualLeaf]: readonly [Uint8Array, Leaf],
): number {
  const [inExpected, inActual] = [
    expected.subarray(expectedLeaf.start),
    actual.subarray(actualLeaf.start, actualLeaf.end),
  ];
  const same = inActual.findIndex((byte, i) => byte !== inExpected[i]);
  const size = same < 0 ? inActual.length : same;
  return (
    actualLeaf.start +
    (expectedLeaf.kind === null ? size : Math.min(size, expectedLeaf.end - expectedLeaf.start))
  );
}
