/** The number of integers for each node that determine a dump. */
export const STATE_VALUES_PER_NODE = 5;

/** Stores an integer that affects the dump. Returns 0 if it hasn't changed. */
export function storeAndDiff(numbers: Int32Array, at: number, value: number): number {
  const before = numbers[at] as number;
  numbers[at] = value;
  return before ^ value;
}
