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
  /** The offset of the first element. */
  readonly start: number;
  /** Each element's start, and then the last one's end, relative to `start`. */
  readonly offsets: Uint32Array;
}

/**
 * Writes the elements [from, until), at most {@link MAX_BATCH_ELEMENTS}, and records where each
 * ends. Returns false and writes nothing if their strings' numeric suffixes aren't stored in a
 * column.
 */
export type EncodeElements<T> = (
  writer: Writer,
  elements: Elements<T>,
  from: number,
  until: number,
) => boolean;

/** Few enough elements that their bytes stay in the L1 cache from one field to the next. */
export const MAX_BATCH_ELEMENTS = 512;

/** A numeric field of each element. */
interface NumberPart<T> {
  readonly shape: NumberShape;
  readonly value: NumberField<T>["value"];
  /** The field's offset within the element. */
  readonly before: number;
  readonly column: Column<T> | null;
  /** Whether the field holds the length of the element's string. */
  readonly isLength: boolean;
}

/** The string at the end of each element. */
interface TextPart<T> {
  readonly before: number;
  readonly prefix: string;
  readonly value: (of: T) => string;
}

/** Scratch space for one field's values in a batch. Safe to share, because batches never pause. */
const numbers = new Int32Array(MAX_BATCH_ELEMENTS);

/**
 * Compiles a function that writes a batch of elements one field at a time, in tight loops over
 * columns. That avoids several function calls per element. Returns null unless each element is some
 * numbers followed by a numbered string (numbered_text.ts).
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
  const text: TextPart<T> = { before, prefix: form.prefix, value };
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

/** Fills {@link numbers} from a column. Returns false if this sequence has no such column. */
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

/**
 * Records where each element ends, and grows the buffer to fit. {@link numbers} must hold the
 * strings' numeric suffixes.
 */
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

/** The number of bytes written at once. */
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

/** Writes each element's string. {@link numbers} must hold their numeric suffixes. */
function writeTexts<T>(
  { bytes, view }: Writer,
  { before, prefix, value }: TextPart<T>,
  { items, start, offsets }: Elements<T>,
  from: number,
  until: number,
): void {
  const { length } = DIGITS;
  // Cache `upper`, the number without its last four digits, which rarely changes between elements.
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
    // Leading zeros spill into the prefix, which is written over them below.
    view.setUint32(end - WORD, DIGITS[rest] as number, true);
    if (upper > 0) view.setUint32(end - 2 * WORD, word, true);
    if (upper >= length) {
      view.setUint32(end - 3 * WORD, DIGITS[Math.floor(upper / length)] as number, true);
    }
  }
  for (let at = 0; at < prefix.length; at += WORD) {
    // Align the last word with the prefix's end, even if it overlaps the previous word.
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
  /** The string's offset within an element. */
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
  // Write only the low word of a non-negative 64-bit number. The high word is already zero.
  const isWord = shape.bytes >= 4 && shape.isLittleEndian && !shape.isFloat;
  for (let i = from; i < until; i++) {
    const offset = start + (offsets[i] as number) + before;
    const number = numbers[i - from] as number;
    if (isWord && number >= 0) view.setUint32(offset, number, true);
    else writeNumber(view, offset, shape, number);
  }
}
