const MAX_SUGGESTIONS = 3;

/** Finds up to three names that contain `text` or differ from it by few letters, nearest first. */
function nearNames(text: string, names: readonly string[]): string[] {
  const wanted = text.toLowerCase();
  if (wanted === "") return [];
  return names
    .map((name) => {
      const known = name.toLowerCase();
      return { name, distance: known.includes(wanted) ? 0 : editDistance(wanted, known) };
    })
    .filter(({ name, distance }) => distance <= Math.max(wanted.length, name.length) / 3)
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, MAX_SUGGESTIONS)
    .map(({ name }) => name);
}

/**
 * Returns `did you mean A or B?`, or `otherwise` if no name is similar. Each name gets `prefix`.
 */
export function didYouMean(
  text: string,
  names: readonly string[],
  otherwise: string,
  prefix = "",
): string {
  const near = nearNames(text, [...new Set(names)]).map((name) => prefix + name);
  return near.length > 0 ? `did you mean ${near.join(" or ")}?` : otherwise;
}

/**
 * Counts the insertions, deletions, substitutions and adjacent swaps that turn `from` into `to`.
 */
export function editDistance(from: string, to: string): number {
  let before: number[] = [];
  let row = Array.from({ length: to.length + 1 }, (_, i) => i);
  for (const [i, letter] of [...from].entries()) {
    const next = [i + 1];
    for (const [j, other] of [...to].entries()) {
      const replaced = (row[j] as number) + (letter === other ? 0 : 1);
      const isSwapped = i > 0 && j > 0 && letter === to[j - 1] && other === from[i - 1];
      const swapped = isSwapped ? (before[j - 1] as number) + 1 : replaced;
      next.push(Math.min(replaced, swapped, (row[j + 1] as number) + 1, (next[j] as number) + 1));
    }
    [before, row] = [row, next];
  }
  return row[to.length] as number;
}
