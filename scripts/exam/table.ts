/** Prints a row: a name, and a text for each column. */
export function row(name: string, columns: readonly string[]): void {
  console.log((name.padEnd(18) + columns.map((text) => text.padEnd(10)).join("")).trimEnd());
}

/** Formats a pass count as `3/4`, or as `ok` or `FAILED` for a single check. */
export function mark(right: number, all: number): string {
  if (all === 1) return right === 1 ? "ok" : "FAILED";
  return `${right}/${all}`;
}

/** Seconds since `start`, a value of performance.now(). */
export function secondsSince(start: number): string {
  return ((performance.now() - start) / 1000).toFixed(1);
}
