/** How many integers per node `hasChanged` compares to detect a changed dump. */
export const STATE_VALUES_PER_NODE = 5;

/** Stores `value` at `numbers[at]`. Returns 0 if that value was already there. */
export function storeAndDiff(numbers: Int32Array, at: number, value: number): number {
  const before = numbers[at] as number;
  numbers[at] = value;
  return before ^ value;
}
