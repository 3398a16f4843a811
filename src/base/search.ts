/** Binary search: the first of 0 .. `count` - 1 for which `holds` is true; `count` if there is none. */
export function binarySearch(count: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
