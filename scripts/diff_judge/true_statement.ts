import {
  type CorrectAnswer,
  haveSameBytes,
  IGNORED_BY_OPTION,
  isWithin,
} from "./correct_answer.ts";
import type { Statement } from "./first_line.ts";
import {
  countOf,
  elementsOf,
  isCompared,
  leafNamed,
  listOf,
  resolvePath,
} from "./named_elements.ts";
import type { Leaf } from "./read_values.ts";
import { haveSameValue, isShownAs } from "./shown_value.ts";

/** Whether a statement is true and describes the first difference. */
export function isStatementTrue(
  statement: Statement,
  answer: CorrectAnswer,
  files: readonly [Uint8Array, Uint8Array],
): boolean {
  const { first, expected, actual } = answer;
  if (first === null) return statement.what === "nothing";
  const { path } = first;
  const place = path ?? "";
  if (first.isUnnamed && "path" in statement && statement.path.startsWith("@")) return true;
  switch (statement.what) {
    case "nothing":
      return false;
    case "value": {
      const [expectedLeaf, actualLeaf] = [
        leafNamed(expected, statement.path),
        leafNamed(actual, statement.path),
      ];
      // The field, or a structure around it, doesn't parse.
      const isCut = first.actual?.kind === null && isWithin(statement.path, place);
      if (isCut && statement.actual === "incomplete")
        return isQuoted(expectedLeaf, statement.expected);
      return (
        isWithin(place, listOf(statement.path) ?? statement.path) &&
        !haveSameBytes(expectedLeaf, actualLeaf) &&
        (haveSameValue(expectedLeaf, actualLeaf) ||
          (isQuoted(expectedLeaf, statement.expected) && isQuoted(actualLeaf, statement.actual))) &&
        statement.expected !== statement.actual
      );
    }
    case "missing":
    case "added": {
      const [has, lacks] = statement.what === "missing" ? [expected, actual] : [actual, expected];
      // Fields of different types are different fields: one is missing, and the other is added.
      const isOther = first.expected?.holder !== first.actual?.holder;
      if (path !== null && resolvePath(has, statement.path).includes(path) && isOther) return true;
      const isMore = countOf(has, statement.path) > countOf(lacks, statement.path);
      return isMore || first.actual?.kind === null;
    }
    case "width":
      return hasWidths(statement, answer, files);
    case "moved":
      return (
        isWithin(place, statement.path) && isElsewhere(leafNamed(expected, statement.path), files)
      );
    case "order":
      return (
        isWithin(place, statement.path) && isReordered(answer, statement.path, statement.isSame)
      );
    case "short":
      return isDivergenceOffset(files[1].length, answer, files[1]);
    case "long":
      return isLonger(answer, files[0]);
    default:
      return true;
  }
}

/** Whether a number has the stated widths, and the same bytes apart from zeros and sign bits. */
function hasWidths(
  statement: { readonly path: string; readonly expected: string; readonly actual: string },
  { expected, actual }: CorrectAnswer,
  files: readonly [Uint8Array, Uint8Array],
): boolean {
  const leaf = leafNamed(expected, statement.path);
  if (leaf === null || leaf.end - leaf.start !== Number(statement.expected)) return false;
  const { start } = leafNamed(actual, statement.path) ?? leaf;
  const [inExpected, inActual] = [
    files[0].subarray(leaf.start, leaf.end),
    files[1].subarray(start, start + Number(statement.actual)),
  ].map((bytes) => String(bytes.filter((byte) => byte !== 0 && byte !== 0xff)));
  return statement.actual !== statement.expected && (!isCompared(leaf) || inExpected === inActual);
}

/** Whether the actual file has an expected field at another offset. An ignored one may differ. */
function isElsewhere(leaf: Leaf | null, files: readonly [Uint8Array, Uint8Array]): boolean {
  if (leaf === null) return false;
  const bytes = files[0].subarray(leaf.start, leaf.end);
  const isAt = (offset: number) => bytes.every((byte, i) => files[1][offset + i] === byte);
  return !isCompared(leaf) || files[1].some((_, offset) => offset !== leaf.start && isAt(offset));
}

function isQuoted(leaf: Leaf | null, text: string): boolean {
  const isText = leaf?.kind?.is === "text";
  return (
    text.includes("...") ||
    isShownAs(leaf, isText ? text.replace(/^"(.*)"$/s, "$1") : text.replaceAll('"', ""))
  );
}

function isReordered({ expected, actual }: CorrectAnswer, list: string, isSame: boolean): boolean {
  // Try several views of the fields, because after a move `--ignore list[0].hp` applies to a
  // different element in each file.
  const views = [
    () => true,
    isCompared,
    (leaf: Leaf) => isCompared(leaf) || leaf.ignored === IGNORED_BY_OPTION,
  ];
  return views.some((isShown) => {
    const [inExpected, inActual] = [expected, actual].map((all) => elementsOf(all, list, isShown));
    const areSame = String(inExpected?.toSorted()) === String(inActual?.toSorted());
    return isSame
      ? areSame && String(inExpected) !== String(inActual)
      : (inExpected?.length ?? 0) > 1;
  });
}

/**
 * Whether `offset` locates the first difference. Accepts any byte of a bit field. For a field that
 * doesn't parse, accepts any of its bytes and the end of the file.
 */
export function isDivergenceOffset(
  offset: number,
  { first, actual: { leaves } }: CorrectAnswer,
  file: Uint8Array,
): boolean {
  if (first === null) return false;
  const { offset: correctOffset, actual, expected } = first;
  // If the types differ, the expected field counts as missing, and belongs after the last compared
  // field.
  const isOther = expected !== null && actual !== null && expected.holder !== actual.holder;
  const before = leaves.findLast(
    (leaf) => leaf.ignored === null && leaf.end <= (actual?.start ?? correctOffset),
  );
  const from = isOther ? (before?.end ?? 0) : first.from;
  // An extra element at the end may be reported from its leading ignored fields and unused bits.
  const skipped = leaves.filter(
    ({ start, end }) => offset <= start && start < Math.min(end, correctOffset),
  );
  const isWhole =
    skipped[0]?.start === offset &&
    skipped.every(({ ignored, isUnused }) => ignored !== null || isUnused);
  if (expected === null && isWhole) return true;
  if (actual?.kind?.is === "bits") return actual.start <= offset && offset < actual.end;
  const isUnreadable = actual?.kind === null && actual.path !== null;
  // A bit field that can't be read begins in the byte of the one before it.
  const isShared = leaves.at(-2)?.kind?.is === "bits";
  return isUnreadable
    ? actual.start - Number(isShared) <= offset && offset <= file.length
    : from <= offset && offset <= correctOffset;
}

/** Whether the expected file ends, and the actual one goes on. */
export function isLonger({ first }: CorrectAnswer, expected: Uint8Array): boolean {
  if (first === null) return false;
  const { raw = "", end = expected.length } = first.expected ?? {};
  return end === expected.length && (first.actual?.raw.startsWith(raw) ?? false);
}
