/**
 * Binary-searches for the last index at which `isBefore` is true, or returns -1. `isBefore` must
 * also be true at every earlier index.
 */
export function lastWhere(count: number, isBefore: (index: number) => boolean): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
