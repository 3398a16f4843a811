/** The units in which a program may count a string's length by mistake. Layouts count bytes. */
export type CountedUnit = "characters" | "UTF-16 units";

export const COUNTED_UNITS: readonly CountedUnit[] = ["characters", "UTF-16 units"];

export function unitsIn(text: string, unit: CountedUnit): number {
  return unit === "characters" ? [...text].length : text.length;
}

/**
 * The byte size of `count` units of text starting at `from`. `encoding` comes from `encodingNamed`.
 */
export function bytesOfUnits(
  dump: Uint8Array,
  from: number,
  count: number,
  unit: CountedUnit,
  encoding: string,
): number {
  const isWide = encoding.startsWith("UTF-16");
  const high = encoding === "UTF-16LE" ? 1 : 0;
  let [at, left] = [from, count];
  while (left > 0 && at < dump.length) {
    const first = dump[at + high] as number;
    const isPair = isWide ? first >= 0xd8 && first < 0xdc : first >= 0xf0;
    if (isWide) at += isPair ? 4 : 2;
    else at += first < 0xc0 ? 1 : first < 0xe0 ? 2 : isPair ? 4 : 3;
    left -= isPair && unit === "UTF-16 units" ? 2 : 1;
  }
  // Each unit beyond the end of the dump needs at least one byte.
  return at - from + Math.max(0, left);
}
