export function printRow(name: string, columns: readonly string[]): void {
  console.log((`${name} `.padEnd(18) + columns.map((text) => text.padEnd(10)).join("")).trimEnd());
}

/** Formats a pass count as `3/4`, or as `ok` or `FAILED` for a single check. */
export function formatScore(passed: number, total: number): string {
  if (total === 1) return passed === 1 ? "ok" : "FAILED";
  return `${passed}/${total}`;
}

/** Seconds since `start`, a value of performance.now(). */
export function secondsSince(start: number): string {
  return ((performance.now() - start) / 1000).toFixed(1);
}

/** Prints the line for a bug that was planted on purpose. `finding` is null if Assay missed it. */
export function printPlanted(where: string, finding: string | null): void {
  console.log(`planted bug in ${where}: ${finding === null ? "NOT FOUND" : `found, ${finding}`}`);
}
