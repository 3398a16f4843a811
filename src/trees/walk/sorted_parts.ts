import { byCodePoints } from "../../base/text/code_points.ts";
import { memberOf } from "../selection.ts";
import { NO_NODE, type Tree } from "../tree.ts";

/** Whether key `a` may precede key `b`. */
type SortRule = (a: string, b: string) => boolean;

/** How many parts are read on each side of the first moved one. */
const MAX_NEIGHBOURS = 100;
/** The fewest keys for trying ALL_RULES. Fewer often fit a rare order by chance. */
const MIN_KEYS_FOR_RARE_RULES = 5;

/** The primary sort key of glibc's locales, which ignores case, accents and punctuation. */
function lettersOf(text: string): string {
  return text
    .normalize("NFD")
    .replace(/[^\p{L}\p{N}]/gu, "")
    .toLowerCase();
}

const COMMON_RULES: readonly SortRule[] = [
  (a, b) => a <= b,
  (a, b) => byCodePoints(a, b) <= 0,
  (a, b) => Number(a) <= Number(b),
  (a, b) => a.toLowerCase() <= b.toLowerCase(),
  (a, b) => a.toUpperCase() <= b.toUpperCase(),
  (a, b) => lettersOf(a) <= lettersOf(b),
  (a, b) => a.localeCompare(b, "en") <= 0,
  (a, b) => a.localeCompare(b, "en", { numeric: true }) <= 0,
];

const ALL_RULES: readonly SortRule[] = [
  ...COMMON_RULES,
  (a, b) => (a.length - b.length || byCodePoints(a, b)) <= 0,
  ...COMMON_RULES.map(
    (rule): SortRule =>
      (a, b) =>
        rule(b, a),
  ),
];

/**
 * Whether the parts around index `moved` are in a common sort order: members by name, elements by
 * `key` or by their text.
 */
export function looksSorted(
  tree: Tree,
  whole: number,
  parts: ArrayLike<number>,
  moved: number,
  key: string | null,
): boolean {
  const isRecord = tree.shape(whole) === "record";
  // Two elements prove nothing, because almost any two fit some rule.
  if (!isRecord && parts.length <= 2) return false;
  const keyOf = (part: number): string => {
    if (isRecord) return tree.name(part);
    const member = key === null ? NO_NODE : memberOf(tree, part, key);
    return tree.show(member === NO_NODE ? part : member).replace(/^"|"$/g, "");
  };
  const mayHaveHeader = !isRecord && moved > 0 && parts.length > MIN_KEYS_FOR_RARE_RULES;
  const from = Math.max(mayHaveHeader ? 1 : 0, moved - MAX_NEIGHBOURS);
  const length = Math.min(parts.length, moved + MAX_NEIGHBOURS) - from;
  const keys = Array.from({ length }, (_, i) => keyOf(parts[from + i] as number));
  const rules = length < MIN_KEYS_FOR_RARE_RULES ? COMMON_RULES : ALL_RULES;
  return rules.some((rule) =>
    keys.every((current, i) => i === 0 || rule(keys[i - 1] as string, current)),
  );
}
