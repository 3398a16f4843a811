/** Two half-open ranges: `from`..`until` in expected, and `start`..`end` in actual. */
export interface Gap {
  readonly from: number;
  readonly until: number;
  readonly start: number;
  readonly end: number;
}

/** The search budget, in comparisons per item of the sequences. */
const MAX_STEPS_PER_ITEM = 8;

/** Shrinks a gap by its common prefix and suffix. */
export function trimEqualEnds(expected: Int32Array, actual: Int32Array, gap: Gap): Gap {
  let { from, until, start, end } = gap;
  while (from < until && start < end && expected[from] === actual[start]) {
    from++;
    start++;
  }
  while (from < until && start < end && expected[until - 1] === actual[end - 1]) {
    until--;
    end--;
  }
  return { from, until, start, end };
}

/**
 * Finds the fewest insertions and removals with Myers's greedy algorithm, and returns them as gaps.
 * Returns null if it needs more than `limit` edits or too many steps.
 */
export function searchEdits(
  expected: Int32Array,
  actual: Int32Array,
  { from, until, start, end }: Gap,
  limit: number,
): Gap[] | null {
  const [size, otherSize] = [until - from, end - start];
  const max = Math.min(limit, size + otherSize);
  if (Math.max(size - otherSize, otherSize - size) > max) return null;
  /**
   * A snapshot of `reach` (the furthest expected index on each diagonal) per edit count, for
   * backtracking.
   */
  const trail: Int32Array[] = [];
  const reach = new Int32Array(2 * max + 3);
  const middle = max + 1;
  let steps = MAX_STEPS_PER_ITEM * (size + otherSize) + limit * limit;
  for (let edits = 0; edits <= max; edits++) {
    trail.push(reach.slice(middle - edits - 1, middle + edits + 2));
    for (let diagonal = -edits; diagonal <= edits; diagonal += 2) {
      const first = nextOnDiagonal(reach, middle, diagonal, edits);
      let i = first;
      while (
        i < size &&
        i - diagonal < otherSize &&
        expected[from + i] === actual[start + i - diagonal]
      ) {
        i++;
      }
      reach[middle + diagonal] = i;
      if (i >= size && i - diagonal >= otherSize) {
        return gapsOf(trail, size, otherSize).map((gap) => ({
          from: from + gap.from,
          until: from + gap.until,
          start: start + gap.start,
          end: start + gap.end,
        }));
      }
      steps -= 1 + i - first;
    }
    if (steps < 0) return null;
  }
  return null;
}

/** The furthest expected index on a diagonal after one more insertion or removal. */
function nextOnDiagonal(
  reach: Int32Array,
  middle: number,
  diagonal: number,
  edits: number,
): number {
  if (edits === 0) return 0;
  const [below, above] = [reach[middle + diagonal - 1], reach[middle + diagonal + 1]];
  return isInsertion(reach, middle, diagonal, edits) ? (above as number) : (below as number) + 1;
}

function isInsertion(reach: Int32Array, middle: number, diagonal: number, edits: number): boolean {
  const [below, above] = [reach[middle + diagonal - 1], reach[middle + diagonal + 1]] as [
    number,
    number,
  ];
  return diagonal === -edits || (diagonal !== edits && below < above);
}

/** Backtracks through `trail` to list the edits, merging adjacent ones into one gap. */
function gapsOf(trail: readonly Int32Array[], size: number, otherSize: number): Gap[] {
  const gaps: Gap[] = [];
  let [i, j] = [size, otherSize];
  for (let edits = trail.length - 1; edits > 0; edits--) {
    const reach = trail[edits] as Int32Array;
    const diagonal = i - j;
    const middle = edits + 1;
    const first = nextOnDiagonal(reach, middle, diagonal, edits);
    const isInserted = isInsertion(reach, middle, diagonal, edits);
    const [until, end] = [first, first - diagonal];
    const [from, start] = isInserted ? [until, end - 1] : [until - 1, end];
    const after = gaps.at(-1);
    if (after !== undefined && after.from === until && after.start === end) {
      gaps[gaps.length - 1] = { ...after, from, start };
    } else gaps.push({ from, until, start, end });
    [i, j] = [from, start];
  }
  return gaps.reverse();
}
