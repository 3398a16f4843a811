import type { Report } from "./schema.ts";

export const MASKED_WORDS =
  "*** also masks words that may be a copy of a value that isn't compared; assay diff shows the files as they are";
export const HIDDEN_VALUES =
  "some values are hidden, because they may contain a field that isn't compared";

/** Whether a report may hide the wrong value. If so, only equal dumps are known to be equally wrong. */
export function mayHideWrongValue({ files }: Report): boolean {
  return [MASKED_WORDS, HIDDEN_VALUES].some((note) => files?.notes.includes(note));
}

/**
 * A known-failing list is matched against unmasked paths. They travel under a symbol, which a copy of
 * an object keeps, but its JSON doesn't.
 */
const UNMASKED = Symbol("unmasked");

export function withUnmasked<T extends object>(masked: T, unmasked: T): T {
  return { ...masked, [UNMASKED]: unmasked };
}

/** Never print the result. */
export function unmaskedOf<T extends object | null | undefined>(value: T): T {
  return (value as { [UNMASKED]?: T } | null)?.[UNMASKED] ?? value;
}
