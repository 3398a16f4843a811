/** All differences lie in the `size` bytes at `offset`, or a multiple of `distance` later. */
export interface RecurringBytes {
  readonly offset: number;
  readonly size: number;
  readonly distance: number;
  /** How many of these positions differ, and whether they are consecutive. */
  readonly places: number;
  readonly isUnbroken: boolean;
}

/** The size of the widest number type. */
const MAX_FIELD_BYTES = 8;
/** The distance must occur this often, to rule out chance. */
const MIN_REPEATS = 3;
/** How many differences are looked at to choose the distance. */
const SAMPLE_SIZE = 200;

/**
 * Checks whether two files of equal size differ only at a fixed stride, as when one field of
 * fixed-size records is wrong.
 */
export function findRecurringBytes(
  expected: Uint8Array,
  actual: Uint8Array,
  { prefix, suffix }: { readonly prefix: number; readonly suffix: number },
): RecurringBytes | null {
  if (expected.length !== actual.length) return null;
  const end = expected.length - suffix;
  const next = (from: number): number => {
    let at = from;
    while (at < end && expected[at] === actual[at]) at++;
    return at;
  };
  const counts = new Map<number, number>();
  for (
    let [at, start, sampled] = [prefix, prefix, 0];
    at < end && sampled < SAMPLE_SIZE;
    sampled++
  ) {
    const following = next(at + 1);
    if (following < end && following > at + 1) {
      counts.set(following - start, (counts.get(following - start) ?? 0) + 1);
      start = following;
    }
    at = following;
  }
  const [[distance, repeats] = [0, 0]] = [...counts].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  if (repeats < MIN_REPEATS) return null;
  const widest = Math.min(MAX_FIELD_BYTES, distance >>> 1);
  // The field may start before the first differing byte, so measure from its earliest possible
  // start.
  const base = prefix - widest + 1;
  let [low, high, places, last] = [distance, 0, 0, -1];
  for (let at = prefix; at < end; at = next(at + 1)) {
    const [record, within] = [Math.floor((at - base) / distance), (at - base) % distance];
    low = Math.min(low, within);
    high = Math.max(high, within);
    if (high - low >= widest) return null;
    if (record !== last) places++;
    last = record;
  }
  const [offset, size] = [base + low, high - low + 1];
  return offset < 0 ? null : { offset, size, distance, places, isUnbroken: places === last + 1 };
}
