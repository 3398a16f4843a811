import type { Layout } from "./model.ts";
import { type Leaf, type ParseResult, readValues } from "./read_values.ts";

/** The result of the naive comparison, against which reports are checked. */
export interface CorrectAnswer {
  readonly expected: ParseResult;
  readonly actual: ParseResult;
  /** The first field that differs; null if only ignored fields do. */
  readonly first: WrongField | null;
  /** The paths of ignored fields that differ: those in front of the first wrong field, and all. */
  readonly ignored: { readonly before: readonly string[]; readonly all: readonly string[] };
  /** Whether the files have the same length, and the same bytes wherever the expected file has a compared field. */
  readonly isSameElsewhere: boolean;
}

export interface WrongField {
  /** The field that comes first in the layout, if the files have different ones; null for bytes without a name. */
  readonly path: string | null;
  /** The field in each file; null where the file doesn't have it. */
  readonly expected: Leaf | null;
  readonly actual: Leaf | null;
  /** A missing field belongs in the range `from`..`offset` of the actual file. Otherwise both are the first byte that differs. */
  readonly from: number;
  readonly offset: number;
  /** Whether one of the files has bytes without a name there. */
  readonly isUnnamed: boolean;
}

/** Parses both files with the layout, drops ignored fields, and compares the rest field by field. */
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
    isUnused && parsedFiles.some((one) => leafAt(one, path ?? "")?.raw.length !== raw.length);
  const [inExpected, inActual] = parsedFiles.map(({ leaves }) =>
    leaves.filter((leaf) => !mayDiffer(leaf) && !isUnmatched(leaf)),
  ) as [Leaf[], Leaf[]];
  let at = 0;
  while (at < inExpected.length && isSame(inExpected[at], inActual[at])) at++;
  const [one = null, other = null] = [inExpected[at], inActual[at]];
  const first =
    one === null && other === null
      ? null
      : wrongField(parsedFiles, [expected, actual], [one, other]);
  // Elements of a list may be paired in another way than by index.
  const list = first?.path?.replace(/[.[].*/s, "") ?? null;
  const before = parsedFiles.map(({ leaves }, i) =>
    leaves.filter(
      (leaf) =>
        mayDiffer(leaf) &&
        leaf.start < ([one, other][i]?.start ?? Infinity) &&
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

/** `next` are the first fields that differ. */
function wrongField(
  parsedFiles: readonly [ParseResult, ParseResult],
  files: readonly [Uint8Array, Uint8Array],
  next: readonly [Leaf | null, Leaf | null],
): WrongField {
  const [one, other] = next;
  const isFirst = other === null || (one !== null && isBefore(one, other));
  const { path } = (isFirst ? one : other) as Leaf;
  const [expected, actual] =
    path === null
      ? next
      : [
          counterpartAt(parsedFiles[0], path, next, one),
          counterpartAt(parsedFiles[1], path, next, other),
        ];
  // A whole structure may be unreadable.
  const inside = parsedFiles[0].leaves.find(
    (leaf) => leaf.path !== path && isWithin(leaf.path ?? "", path ?? "?"),
  );
  const whole = inside && actual?.kind === null ? { ...inside, end: files[0].length } : null;
  const [inExpected, inActual] = [expected ?? whole, actual ?? other];
  // If only one file has the field, use the offset where it is or would be in the actual file.
  const isInBoth = inExpected != null && actual !== null;
  const offset = isInBoth
    ? offsetOf([files[0], withSize(inExpected)], [files[1], withSize(actual)])
    : inActual?.start;
  const isUnnamed = one?.path === null || other?.path === null;
  const correctOffset = offset ?? files[1].length;
  // Ignored fields may follow the place where a missing field would stand.
  const following = parsedFiles[1].leaves.find((leaf) =>
    isBefore((isFirst ? one : other) as Leaf, leaf),
  );
  const isBeforeIgnored = path !== null && actual === null && following?.ignored != null;
  const place = isUnnamed && !isBeforeIgnored ? other : following;
  const start = isUnnamed || actual === null ? place?.start : correctOffset;
  const from = Math.min(correctOffset, start ?? correctOffset);
  return { path, expected, actual, from, offset: correctOffset, isUnnamed };
}

/**
 * The file's field at the path; null if it isn't the counterpart of the other file's field. That happens if an ignored switch gives
 * the files different types, or only one file ignores the field. `own`, the next field to compare, always counts.
 */
function counterpartAt(
  parsed: ParseResult,
  path: string,
  next: readonly (Leaf | null)[],
  own: Leaf | null,
): Leaf | null {
  if (own?.path === path) return own;
  const found = leafAt(parsed, path);
  const isOther = next.some((leaf) => leaf?.path === path && leaf.holder !== found?.holder);
  return isOther || found?.ignored != null ? null : found;
}

/** Whether a field comes before another in the layout, or is the same. */
function isBefore({ order: one }: Leaf, { order: other }: Leaf): boolean {
  const at = one.findIndex((place, i) => place !== other[i]);
  return at < 0 || (one[at] as number) < (other[at] ?? -1);
}

export function leafAt({ leaves }: ParseResult, path: string): Leaf | null {
  return leaves.find((leaf) => leaf.path === path) ?? null;
}

/** Whether a path is `outer`, or belongs to it. */
export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`);
}

function areEqual(one: Uint8Array, other: Uint8Array, start: number, end: number): boolean {
  return one.subarray(start, end).every((byte, i) => byte === other[start + i]);
}

function isSame(one: Leaf | undefined, other: Leaf | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  // A field that can't be read isn't an empty one.
  const areRead = (one.kind === null) === (other.kind === null);
  return one.path === other.path && haveSameBytes(one, other) && areRead;
}

/** The bytes after a terminator may be ignored, but the fixed size of their text still counts. */
export function haveSameBytes(one: Leaf | null, other: Leaf | null): boolean {
  const ignoredBytes = (leaf: Leaf | null) => leaf && withSize(leaf).end - leaf.end;
  return one?.raw === other?.raw && ignoredBytes(one) === ignoredBytes(other);
}

/** The paths of fields with other bytes, and if `areInBoth` is false, of fields that only one file has. */
function differingPaths(
  [expected = [], actual = []]: readonly Leaf[][],
  areInBoth: boolean,
): string[] {
  const [known, found] = [expected, actual].map(
    (all) => new Map(all.map((leaf) => [nameOf(leaf), leaf.raw])),
  );
  const paths = new Set([...expected, ...actual].map(nameOf));
  return [...paths].flatMap((path) => {
    const isInBoth = known?.has(path) === true && found?.has(path) === true;
    return known?.get(path) === found?.get(path) || (areInBoth && !isInBoth) ? [] : path;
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

/** Whether `names` has the field, a structure or a list around it, with or without indexes. */
function isNamed(path: string, names: readonly string[]): boolean {
  return [path, path.replaceAll(/\[\d+\]/g, "[]")].some((one) =>
    names.some((name) => one === name || one.startsWith(`${name}.`) || one.startsWith(`${name}[`)),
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
  [expected, one]: readonly [Uint8Array, Leaf],
  [actual, other]: readonly [Uint8Array, Leaf],
): number {
  const [inExpected, inActual] = [
    expected.subarray(one.start),
    actual.subarray(other.start, other.end),
  ];
  const same = inActual.findIndex((byte, i) => byte !== inExpected[i]);
  const size = same < 0 ? inActual.length : same;
  return other.start + (one.kind === null ? size : Math.min(size, one.end - one.start));
}
