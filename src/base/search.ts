/**
 * Finds the first index below `count` where `holds` is true, or else `count`. Once true, `holds`
 * must stay true.
 */
export function binarySearch(count: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
