/** Limits of the search: how many branches it tries, and how many covers it returns. */
export interface CoverBounds {
  readonly branches: number;
  readonly covers: number;
}

/**
 * Finds the smallest set covers of `everything`, as lists of indices into `sets`, which are bit
 * masks. Returns as many as `bounds` allows, possibly with duplicates, or none if more than `max`
 * sets are needed.
 */
export function smallestCovers(
  sets: readonly bigint[],
  everything: bigint,
  max: number,
  bounds: CoverBounds,
): number[][] {
  for (let size = 0; size <= max; size++) {
    const covers = coversOf(sets, everything, size, bounds);
    if (covers.length > 0) return covers;
  }
  return [];
}

/**
 * Finds covers of at most `size` sets by backtracking. Each step branches on the uncovered member
 * that is in the fewest sets.
 */
function coversOf(
  sets: readonly bigint[],
  everything: bigint,
  size: number,
  bounds: CoverBounds,
): number[][] {
  const setsByMember = new Map<bigint, readonly number[]>();
  for (let bit = 1n; bit <= everything; bit <<= 1n) {
    if ((everything & bit) === 0n) continue;
    setsByMember.set(
      bit,
      sets.flatMap((set, index) => ((set & bit) !== 0n ? [index] : [])),
    );
  }
  const rarestFirst = [...setsByMember].sort(([, a], [, b]) => a.length - b.length);
  const covers: number[][] = [];
  let branches = 0;
  const extend = (chosen: readonly number[], covered: bigint): void => {
    const open = rarestFirst.find(([bit]) => (covered & bit) === 0n);
    if (open === undefined) covers.push([...chosen]);
    else if (chosen.length < size) {
      for (const index of open[1]) {
        if (++branches > bounds.branches || covers.length >= bounds.covers) return;
        extend([...chosen, index], covered | (sets[index] as bigint));
      }
    }
  };
  extend([], 0n);
  return covers;
}
