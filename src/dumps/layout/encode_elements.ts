import type { Field, NumberField, Sequence } from "./layout.ts";
import { type Column, columnOf } from "./number_columns.ts";
import { digitCount, isLengthOf, numberedTextOf, writeCharacters } from "./numbered_text.ts";
import { type NumberShape, shapeOfNumber } from "./numbers.ts";
import { writeNumber } from "./write_number.ts";
import type { Writer } from "./writer.ts";

/** Elements with ids, and where they are written. */
export interface Elements<T> {
  readonly items: Sequence<T>;
  readonly ids: Int32Array;
  /** Where the first element begins. */
  readonly start: number;
  /** Where each element begins, and where the last one ends: bytes from `start`. */
  readonly offsets: Uint32Array;
}

/**
 * Writes the elements `from` .. `until` - 1, {@link MAX_BATCH_ELEMENTS} at most, and records where each ends. Returns false and
 * writes nothing if the numbers in their texts aren't in a column.
 */
export type EncodeElements<T> = (
  writer: Writer,
  elements: Elements<T>,
  from: number,
  until: number,
) => boolean;

/** Few enough elements that their bytes stay in the L1 cache from one field to the next. */
export const MAX_BATCH_ELEMENTS = 512;

/** A number that each element has. */
interface NumberPart<T> {
  readonly shape: NumberShape;
  readonly value: NumberField<T>["value"];
  /** Bytes of the element before this number. */
  readonly before: number;
  readonly column: Column<T> | null;
  /** Whether it is the length of the text. */
  readonly isLength: boolean;
}

/** The text at the end of each element. */
interface TextPart<T> {
  readonly before: number;
  readonly column: Column<T>;
  readonly prefix: string;
  readonly value: (of: T) => string;
}

/** The current field's number for each element. One shared array is enough, because the work never pauses while using it. */
const numbers = new Int32Array(MAX_BATCH_ELEMENTS);

/**
 * Compiles a function that writes elements field by field, in short loops over columns. That avoids several function calls
 * per element. Returns null unless the elements are numbers followed by one text whose number may be in a column.
 */
export function compileElements<T>(
  fields: readonly Exclude<Field<T>, { kind: "group" }>[],
): EncodeElements<T> | null {
  const last = fields.at(-1);
  const others = fields.slice(0, -1);
  if (last?.kind !== "text" || last.type !== "bytes" || !others.every(isNumber)) return null;
  const { value } = last;
  const form = numberedTextOf(value);
  const column = form === null ? null : columnOf(form.number);
  if (form === null || column === null || form.prefix.length < WORD) return null;

  let before = 0;
  const parts = others.map((field): NumberPart<T> => {
    const part = {
      shape: shapeOfNumber(field.type),
      value: field.value,
      before,
      column: columnOf(field.value),
      isLength: isLengthOf(field.value, value),
    };
    before += part.shape.bytes;
    return part;
  });
  const text: TextPart<T> = { before, column, prefix: form.prefix, value };
  return (writer, elements, from, until) => {
    if (!readColumn(column, elements, from, until)) return false;
    placeElements(writer, text, elements, from, until);
    writeTexts(writer, text, elements, from, until);
    for (const part of parts) writeNumbers(writer.view, part, before, elements, from, until);
    return true;
  };
}

function isNumber<T>(field: Field<T>): field is NumberField<T> {
  return field.kind === "integer" || field.kind === "float";
}

/** Fills {@link numbers} from a column. Returns false if there is none. */
function readColumn<T>(
  { values, rows }: Column<T>,
  { items, ids }: Elements<T>,
  from: number,
  until: number,
): boolean {
  const any = items.at(from) as T;
  const column = values(any);
  if (column === null) return false;
  const table = rows(any);
  for (let i = from; i < until; i++) {
    const id = ids[i] as number;
    numbers[i - from] = column[table === null ? id : (table[id] as number)] as number;
  }
  return true;
}

/** Records where each element ends, and grows the buffer to fit. {@link numbers} must hold the texts' numeric suffixes. */
function placeElements<T>(
  writer: Writer,
  { before, prefix, value }: TextPart<T>,
  { items, start, offsets }: Elements<T>,
  from: number,
  until: number,
): void {
  const size = before + prefix.length;
  const first = offsets[from] as number;
  let offset = first;
  for (let i = from; i < until; i++) {
    const number = numbers[i - from] as number;
    offset += number < 0 ? before + value(items.at(i) as T).length : size + digitCount(number);
    offsets[i + 1] = offset;
  }
  writer.ensureCapacity(start + first, offset - first);
}

/** Bytes that the view writes at once. */
const WORD = 4;
/** Maps 0 to 9999 to four ASCII digits, the first digit in the lowest byte. */
const DIGITS = new Uint32Array(10_000);
for (let number = 0; number < DIGITS.length; number++) {
  DIGITS[number] = (pairOf(number % 100) << 16) | pairOf(Math.floor(number / 100));
}

function pairOf(number: number): number {
  return 0x3030 | ((number % 10) << 8) | Math.floor(number / 10);
}

/** Four characters as a little-endian word. */
function wordOf(text: string): number {
  return [3, 2, 1, 0].reduce((word, i) => 256 * word + text.charCodeAt(i), 0);
}

/** Writes the texts. {@link numbers} must hold their numeric suffixes. */
function writeTexts<T>(
  { bytes, view }: Writer,
  { before, prefix, value }: TextPart<T>,
  { items, start, offsets }: Elements<T>,
  from: number,
  until: number,
): void {
  const { length } = DIGITS;
  // Consecutive numbers mostly differ only in their last four digits; `upper` is the number without those.
  let [upper, round, word] = [0, 0, 0];
  for (let i = from; i < until; i++) {
    const number = numbers[i - from] as number;
    const end = start + (offsets[i + 1] as number);
    if (number < 0) {
      writeCharacters(bytes, start + (offsets[i] as number) + before, value(items.at(i) as T));
      continue;
    }
    let rest = number - round;
    if (rest < 0 || rest >= length) {
      upper = Math.floor(number / length);
      word = DIGITS[upper % length] as number;
      round = upper * length;
      rest = number - round;
    }
    // Leading zeros land where the prefix is written afterwards.
    view.setUint32(end - WORD, DIGITS[rest] as number, true);
    if (upper > 0) view.setUint32(end - 2 * WORD, word, true);
    if (upper >= length) {
      view.setUint32(end - 3 * WORD, DIGITS[Math.floor(upper / length)] as number, true);
    }
  }
  for (let at = 0; at < prefix.length; at += WORD) {
    // The last word ends with the prefix, so it may overlap the one before.
    const place = Math.min(at, prefix.length - WORD);
    const word = wordOf(prefix.slice(place));
    for (let i = from; i < until; i++) {
      if ((numbers[i - from] as number) < 0) continue;
      view.setUint32(start + (offsets[i] as number) + before + place, word, true);
    }
  }
}

/** Writes one number field of each element. The elements' offsets must be known. */
function writeNumbers<T>(
  view: DataView,
  { shape, value, before, column, isLength }: NumberPart<T>,
  /** Bytes of an element before its text. */
  beforeText: number,
  elements: Elements<T>,
  from: number,
  until: number,
): void {
  const { items, start, offsets } = elements;
  if (isLength) {
    for (let i = from; i < until; i++) {
      numbers[i - from] = (offsets[i + 1] as number) - (offsets[i] as number) - beforeText;
    }
  } else if (column === null || !readColumn(column, elements, from, until)) {
    for (let i = from; i < until; i++) {
      writeNumber(view, start + (offsets[i] as number) + before, shape, value(items.at(i) as T));
    }
    return;
  }
  // Most 64-bit numbers fit into the lower word; the upper one is still zero, because nobody has written to it.
  const isWord = shape.bytes >= 4 && shape.isLittleEndian && !shape.isFloat;
  for (let i = from; i < until; i++) {
    const offset = start + (offsets[i] as number) + before;
    const number = numbers[i - from] as number;
    if (isWord && number >= 0) view.setUint32(offset, number, true);
    else writeNumber(view, offset, shape, number);
  }
}
