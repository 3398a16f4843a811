/** A short run does little work in each benchmark. It shows only that the code still runs. */
const IS_SHORT = process.argv.includes("--short");

export function fullOrShort<T>(full: T, short: T): T {
  return IS_SHORT ? short : full;
}

/** All entries for a measurement, and only the first for a short run. */
export function sample<T>(entries: readonly T[]): readonly T[] {
  return fullOrShort(entries, entries.slice(0, 1));
}
