import { isWithin, leafAt } from "./correct_answer.ts";
import type { Leaf, ParseResult } from "./read_values.ts";
import { isShownAs } from "./shown_value.ts";

/** The list in a keyed path: `ships` for `ships[id=7].hp`; null if the path has no key. */
export function listOf(path: string): string | null {
  return /^(.*?)\[[^\]]*=.*$/.exec(path)?.[1] ?? null;
}

/**
 * Resolves a keyed path to indexed paths, such as `ships[id=7]` to `ships[3]`: one for each
 * matching element in the file.
 */
export function resolvePath({ leaves, failedPath }: ParseResult, path: string): string[] {
  const [, list, key, quoted, plain, rest = ""] =
    /^(.*?)\[(\w+)=(?:=("(?:[^"\\]|\\.)*")|([^\]]*))\](.*)$/.exec(path) ?? [];
  const value: string | undefined = quoted === undefined ? plain : JSON.parse(quoted);
  const elements =
    list === undefined
      ? [path]
      : leaves.flatMap((leaf) => {
          const element = leaf.path?.slice(0, -`.${key}`.length) ?? "";
          const isOfList = element.startsWith(list) && /^\[\d+\]$/.test(element.slice(list.length));
          const isKey = isOfList && leaf.path === `${element}.${key}`;
          return isKey && isShownAs(leaf, value) && !isOtherValue(leaf, value ?? "")
            ? resolvePath({ leaves, failedPath }, element + rest)
            : [];
        });
  return elements.filter((place) => leaves.some((leaf) => isWithin(leaf.path ?? "", place)));
}

/**
 * Whether a key's value differs from `shown`, even if its hex digits match. Skips strings that may
 * be shown with escapes.
 */
function isOtherValue({ value }: Leaf, shown: string): boolean {
  if (typeof value === "bigint") return String(value) !== shown;
  return typeof value === "string" && /^[ -[\]-~é日ü]*$/.test(shown) && value !== shown;
}

/**
 * Sums {@link countOf} over all elements of the outermost list, because a missing element shifts
 * the later indexes.
 */
export function countAcrossElements(parsed: ParseResult, path: string): number {
  const [, list, rest = ""] = /^([^[]*)\[\d+\](.+)$/s.exec(path) ?? [];
  if (list === undefined) return countOf(parsed, path);
  return elementsOf(parsed, list).reduce(
    (sum, _, i) => sum + countOf(parsed, `${list}[${i}]${rest}`),
    0,
  );
}

/**
 * The number of elements that match a keyed path, or the length of the list if the path ends in an
 * index.
 */
export function countOf(parsed: ParseResult, path: string): number {
  const list = /^(.*)\[\d+\]$/s.exec(path)?.[1];
  const [place] = list === undefined ? [] : resolvePath(parsed, list);
  return place === undefined ? resolvePath(parsed, path).length : elementsOf(parsed, place).length;
}

export function leafNamed(parsed: ParseResult, path: string): Leaf | null {
  const [place] = resolvePath(parsed, path);
  return place === undefined ? null : leafAt(parsed, place);
}

/** The unnamed bytes at the end of a structure. */
export function unnamedIn(parsed: ParseResult, structure: string): Leaf | null {
  const [place] = resolvePath(parsed, structure);
  return parsed.leaves.find(({ around }) => place !== undefined && around === place) ?? null;
}

export function isCompared({ ignored }: Leaf): boolean {
  return ignored === null;
}

/** Serialises each element of a list, with only the fields that pass `isShown`. */
export function elementsOf({ leaves }: ParseResult, list: string, isShown = isCompared): string[] {
  const elements = new Map<string, string>();
  for (const leaf of leaves) {
    const { path, raw } = leaf;
    if (path === null || !path.startsWith(`${list}[`)) continue;
    const [, index = "", rest = ""] = /^(\d+)\](.*)$/.exec(path.slice(list.length + 1)) ?? [];
    const field = isShown(leaf) ? `${rest}=${raw} ` : "";
    elements.set(index, (elements.get(index) ?? "") + field);
  }
  return [...elements.values()];
}

/**
 * Whether the path has a different shape (field, structure or list) in each file, as the cases of a
 * switch can.
 */
export function shapeDiffers(path: string, has: ParseResult, lacks: ParseResult): boolean {
  const [shape, otherShape] = [has, lacks].map((parsed) => {
    const [place] = resolvePath(parsed, path);
    if (place === undefined) return null;
    // The character after the path gives the shape: none for a field, a dot for a structure, a
    // bracket for a list.
    return parsed.leaves
      .find((leaf) => isWithin(leaf.path ?? "", place))
      ?.path?.charAt(place.length);
  });
  return shape !== null && otherShape !== null && shape !== otherShape;
}
