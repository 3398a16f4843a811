/** `npm run bench -- --short` runs every part with little work. That shows that the bench runs; its figures mean nothing. */
const IS_SHORT = process.argv.includes("--short");

/** An amount of work: `full` for a measurement, `short` for a short run. */
export function fullOrShort<T>(full: T, short: T): T {
  return IS_SHORT ? short : full;
}

/** All entries for a measurement, and only the first for a short run. */
export function sample<T>(entries: readonly T[]): readonly T[] {
  return fullOrShort(entries, entries.slice(0, 1));
}
