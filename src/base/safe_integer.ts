/** Converts to a number if the value is a safe integer. */
export function toNumberIfSafe(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
