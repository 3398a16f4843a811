/**
 * ASCII text that ends in a decimal number, for example zab-7. If the numbers are in a column, the
 * encoder writes long sequences of them without making a string for each (encode_elements.ts).
 */
export interface NumberedText<T> {
  readonly prefix: string;
  /**
   * The numeric suffix, from 0 to 2^31 - 1. Negative if the string has another form, so that the
   * field's getter must be called.
   */
  readonly number: (of: T) => number;
}

/** Maps a text field's getter to its prefix and number. */
const numberedByGetter = new WeakMap<object, NumberedText<never>>();

/**
 * Registers that the getter `value` returns `prefix` followed by `number`, whenever `number` isn't
 * negative.
 */
export function numberedText<T>(
  prefix: string,
  number: (of: T) => number,
  value: (of: T) => string,
): (of: T) => string {
  numberedByGetter.set(value, { prefix, number });
  return value;
}

export function numberedTextOf<T>(value: (of: T) => string): NumberedText<T> | null {
  return (numberedByGetter.get(value) as NumberedText<T> | undefined) ?? null;
}

/** Maps a length field's getter to the getter of its string. */
const texts = new WeakMap<object, object>();

/** Creates the getter for the length field of a numbered string. */
export function lengthOfNumbered<T>(value: (of: T) => string): (of: T) => number {
  const length = (of: T): number => value(of).length;
  texts.set(length, value);
  return length;
}

/** Whether `length` was made by {@link lengthOfNumbered} from `value`. */
export function isLengthOf(length: object, value: object): boolean {
  return texts.get(length) === value;
}

/** How many decimal digits a whole number from 0 to 2^31 - 1 has. */
export function digitCount(number: number): number {
  if (number < 10_000) return number < 100 ? (number < 10 ? 1 : 2) : number < 1_000 ? 3 : 4;
  let digits = 4;
  for (let rest = (number / 10_000) | 0; rest > 0; rest = (rest / 10) | 0) digits++;
  return digits;
}

/** Writes ASCII. Other characters lose all but their lower eight bits. */
export function writeCharacters(bytes: Uint8Array, offset: number, text: string): void {
  for (let i = 0; i < text.length; i++) bytes[offset + i] = text.charCodeAt(i);
}
