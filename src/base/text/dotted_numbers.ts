/** Compares numbers such as 4 or 2.1, part by part. Negative if `a` is lower. */
export function compareDottedNumbers(a: string, b: string): number {
  const others = b.split(".").map(Number);
  for (const [i, part] of a.split(".").map(Number).entries()) {
    const difference = part - (others[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}
